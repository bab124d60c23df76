/** The idempotency key of a request: the header `Idempotency-Key`, or `X-Request-Id` instead (ING-2). */
import type { Text } from '../text.ts';

const KEY_PATTERN = /^[\x21-\x7e]{1,200}$/;

export type IdentityReading =
  | { readonly key: string }
  | {
      readonly fault: 'IDENTITY_MISSING' | 'IDENTITY_CONFLICT' | 'IDENTITY_MALFORMED';
      readonly detail: Text;
    };

/** Takes the values of both headers; undefined if a header was not sent. */
export function readIdentity(
  idempotencyKey: string | undefined,
  requestId: string | undefined,
): IdentityReading {
  const given = [idempotencyKey, requestId]
    .map((header) => header?.trim())
    .filter((header) => header !== undefined && header !== '') as string[];
  const [first, second] = given;
  if (first === undefined) {
    return {
      fault: 'IDENTITY_MISSING',
      detail: {
        en: 'The header Idempotency-Key is missing. Choose a unique value for this push, and use the same value when you send it again.',
        zh: '缺少请求头 Idempotency-Key。请为本次报送设定唯一的值，重新发送时使用同一个值。',
      },
    };
  }
  if (second !== undefined && second !== first) {
    return {
      fault: 'IDENTITY_CONFLICT',
      detail: {
        en: 'Idempotency-Key and X-Request-Id differ. Send only one of them, or both with the same value.',
        zh: 'Idempotency-Key 与 X-Request-Id 不一致。请只发送其中一个，或使用相同的值。',
      },
    };
  }
  if (!KEY_PATTERN.test(first)) {
    return {
      fault: 'IDENTITY_MALFORMED',
      detail: {
        en: 'Send an Idempotency-Key of 1 to 200 printable ASCII characters without spaces.',
        zh: 'Idempotency-Key 应为 1 至 200 个可见 ASCII 字符，不含空格。',
      },
    };
  }
  return { key: first };
}

/** The identity as it is shown to people. The pair of partner and key is unique (DEC-16). */
export function shownIdentity(orgCode: string, key: string): string {
  return `${orgCode}_${key}`;
}
