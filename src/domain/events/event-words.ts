/** Words for the types of events, and for the states and answers of their deliveries. */
import type { Words } from '../words.ts';
import type { DeliveryState } from './delivery.ts';
import type { EventType } from './event.ts';

export const EVENT_TYPE_WORDS: Words<EventType> = {
  'push.completed': { en: 'Push completed', zh: '报送处理完毕' },
  'bills.rejected': { en: 'Bills rejected', zh: '账单不合格' },
  'bills.paid': { en: 'Bills paid', zh: '账单已付款' },
  'bills.returned': { en: 'Payments returned', zh: '付款被退票' },
  'bills.withdrawn': { en: 'Bills withdrawn', zh: '账单已撤销' },
  'bills.reversed': { en: 'Payments reversed', zh: '付款已冲销' },
  'bills.payment_failed': { en: 'Payments failed', zh: '付款失败' },
  'bills.refunded': { en: 'Overpayments refunded', zh: '多付款已退回' },
  'bills.refund_undone': { en: 'Refunds undone', zh: '多付款退回已撤销' },
  'order.changed': { en: 'Payment order changed', zh: '付款单状态变更' },
  'order.awaiting_audit': { en: 'Payment order awaiting approval', zh: '付款单待审核' },
  'payment_list.ready': { en: 'Payment list ready', zh: '付款清单已生成' },
  'results.unmatched': { en: 'Bank results need a clerk’s decision', zh: '银行结果待人工处理' },
};

export const DELIVERY_STATE_WORDS: Words<DeliveryState> = {
  PENDING: { en: 'Waiting', zh: '待送达' },
  DELIVERED: { en: 'Delivered', zh: '已送达' },
  FAILED: { en: 'Delivery abandoned', zh: '已放弃' },
};

const UNTRUSTED = {
  en: 'The certificate is not signed by a trusted authority',
  zh: '证书不是由受信任的机构签发',
};

/** The frequent reasons why a callback got no response. Others are shown by their code. */
export const NO_RESPONSE_WORDS: Words = {
  ADDRESS_NOT_ALLOWED: { en: 'The settings do not allow this address', zh: '系统设置不允许该地址' },
  TIMEOUT: { en: 'No response in time', zh: '应答超时' },
  ECONNREFUSED: { en: 'Connection refused', zh: '连接被拒绝' },
  ENOTFOUND: { en: 'Unknown host name', zh: '域名无法解析' },
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: UNTRUSTED,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: UNTRUSTED,
  DEPTH_ZERO_SELF_SIGNED_CERT: UNTRUSTED,
  SELF_SIGNED_CERT_IN_CHAIN: UNTRUSTED,
  ERR_TLS_CERT_ALTNAME_INVALID: { en: 'The certificate is for another host name', zh: '证书与域名不符' },
  CERT_HAS_EXPIRED: { en: 'The certificate has expired', zh: '证书已过期' },
  SECRET_KEY_MISSING: {
    en: 'The key that encrypts the secret is not configured',
    zh: '未配置解密所需的密钥',
  },
};
