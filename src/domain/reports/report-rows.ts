/** The order of the reports' rows, and the words that several reports share. */
import type { Text } from '../text.ts';

const COLLATOR = new Intl.Collator('zh', { numeric: true });

export function byName(
  one: { readonly projectCompanyName: string },
  other: { readonly projectCompanyName: string },
): number {
  return COLLATOR.compare(one.projectCompanyName, other.projectCompanyName);
}

export const TOTAL: Text = { en: 'Total', zh: '合计' };
export const ACCOUNT_TOTAL: Text = { en: 'Account total', zh: '账户小计' };
export const NO_ACCOUNT: Text = { en: 'No approved account', zh: '没有已批准的付款账户' };

export const IS_BEHIND: Text = {
  en: 'Recent changes are still being processed, so figures may be incomplete. Generate the report again in a moment.',
  zh: '最近的变动仍在处理中，数字可能不完整。请稍后重新生成。',
};

/** @param time as people in Shanghai write it */
export function madeText(time: string): Text {
  const minute = time.slice(0, 'YYYY-MM-DD hh:mm'.length);
  return { en: `Generated on ${minute} (Beijing time)`, zh: `制表时间：${minute}` };
}
