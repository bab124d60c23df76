/** The system stores its own reasons as text, like a person's. This gives them in the reader's language. */
import type { Language, Text } from '../text.ts';

const SYSTEM_REASONS: readonly (readonly [stored: RegExp, shown: Text])[] = [
  [
    /^The cut-offs of (\d{4}-\d\d) apply$/,
    { en: 'A new month has begun ($1), so more rent is due', zh: '进入 $1，更新截止账期' },
  ],
  [
    /^Bills with a deduction have no current pre-rent check$/,
    { en: 'Bills with a deduction need a new advance check', zh: '有抵扣的账单须重新进行预付租金检查' },
  ],
  [
    /^银行结果中是另一个账户 \/ The bank names another account: (.+)$/,
    { en: 'The bank names another account: $1', zh: '银行结果中是另一个账户：$1' },
  ],
  [/^密钥已丢失 \/ The key is lost$/, { en: 'The key is lost', zh: '密钥已丢失' }],
  [/^密钥已找回 \/ The key is back$/, { en: 'The key is back', zh: '密钥已找回' }],
];

/** A reason that a person wrote is returned as it is. */
export function reasonInLanguage(reason: string, language: Language): string {
  return SYSTEM_REASONS.reduce((text, [stored, shown]) => text.replace(stored, shown[language]), reason);
}
