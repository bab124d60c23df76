/**
 * The idempotency key of a request: the header `Idempotency-Key`, or else `X-Request-Id` (ING-2). Proxies add an
 * `X-Request-Id` of their own, so it does not count beside the first header.
 */
import type { Text } from '../text.ts';

const KEY_PATTERN = /^[\x21-\x7e]{1,200}$/;

export type IdentityReading =
  | { readonly key: string }
  | {
      readonly fault: 'IDENTITY_MISSING' | 'IDENTITY_MALFORMED';
      readonly detail: Text;
    };

/** Takes the values of both headers; undefined if a header was not sent. */
export function readIdentity(
  idempotencyKey: string | undefined,
  requestId: string | undefined,
): IdentityReading {
  const key = idempotencyKey?.trim() || requestId?.trim();
  if (!key) {
    return {
      fault: 'IDENTITY_MISSING',
      detail: {
        en: 'The header Idempotency-Key is missing. Choose a unique value for this push, and use the same value when you send it again.',
        zh: '缺少请求头 Idempotency-Key。请为本次报送设定唯一的值，重新发送时使用同一个值。',
      },
    };
  }
  if (!KEY_PATTERN.test(key)) {
    return {
      fault: 'IDENTITY_MALFORMED',
      detail: {
        en: 'Send an Idempotency-Key of 1 to 200 printable ASCII characters without spaces.',
        zh: 'Idempotency-Key 应为 1 至 200 个可见 ASCII 字符，不含空格。',
      },
    };
  }
  return { key };
}

/** The identity as it is shown to people. The pair of partner and key is unique (DEC-16). */
export function shownIdentity(orgCode: string, key: string): string {
  return `${orgCode}_${key}`;
}
