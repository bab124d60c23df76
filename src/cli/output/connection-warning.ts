/** The warning of `rooftally start` if colleagues cannot connect safely (RUN-52). */
import { X509Certificate } from 'node:crypto';
import type { Config } from '../../../config/config.ts';
import type { Text } from '../../domain/text.ts';

const LOOPBACK = /^(localhost|::1|127(\.\d+){3})$/;

export function findConnectionWarning({ host, tls }: Config['http'], now = new Date()): Text | null {
  if (tls !== undefined) {
    if (new X509Certificate(tls.cert).validToDate > now) return null;
    return {
      en: 'Warning: the certificate in ROOFTALLY_TLS_CERT_FILE has expired, so browsers refuse it. Renew it, and start Rooftally again.',
      zh: '警告：ROOFTALLY_TLS_CERT_FILE 中的证书已过期，浏览器会拒绝连接。请更新证书后重新启动 Rooftally。',
    };
  }
  if (LOOPBACK.test(host)) return null;
  return {
    en: 'Warning: other machines can connect without encryption, so passwords and account numbers can be read on the network. Set ROOFTALLY_TLS_CERT_FILE and ROOFTALLY_TLS_KEY_FILE (docs/operations/unattended.md).',
    zh: '警告：其他机器的连接未加密，密码和账号可能在网络上被窃取。请设置 ROOFTALLY_TLS_CERT_FILE 和 ROOFTALLY_TLS_KEY_FILE（见 docs/operations/unattended.md）。',
  };
}
