/** The certificate with which a process serves HTTPS itself (RUN-52). */
import { createPrivateKey, X509Certificate } from 'node:crypto';

interface HttpsSettings {
  readonly ROOFTALLY_TLS_CERT_FILE?: string | undefined;
  readonly ROOFTALLY_TLS_KEY_FILE?: string | undefined;
  readonly ROOFTALLY_PUBLIC_URL?: string | undefined;
}

/** The contents of both files, or undefined for plain HTTP. */
export function httpsOf({ ROOFTALLY_TLS_CERT_FILE: cert, ROOFTALLY_TLS_KEY_FILE: key }: HttpsSettings) {
  return cert === undefined || key === undefined ? undefined : { cert, key };
}

export function httpsFaults(env: HttpsSettings): string[] {
  if ((env.ROOFTALLY_TLS_CERT_FILE ?? env.ROOFTALLY_TLS_KEY_FILE) === undefined) return [];
  const tls = httpsOf(env);
  if (tls === undefined) return ['ROOFTALLY_TLS_CERT_FILE and ROOFTALLY_TLS_KEY_FILE must be set together'];
  if (!new X509Certificate(tls.cert).checkPrivateKey(createPrivateKey(tls.key)))
    return ['ROOFTALLY_TLS_KEY_FILE is not the key of the first certificate in ROOFTALLY_TLS_CERT_FILE'];
  return env.ROOFTALLY_PUBLIC_URL?.startsWith('http:')
    ? ['ROOFTALLY_PUBLIC_URL must begin with https:// while ROOFTALLY_TLS_CERT_FILE is set']
    : [];
}
