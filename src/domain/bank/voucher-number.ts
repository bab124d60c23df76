/**
 * Reads the number that a bank calls 凭证号. It is kept only for the search (TRL-1). It is no column of an import: some
 * banks repeat it on many rows, so it must not decide whether two rows are the same movement.
 */
import { maskCardNumbers, plainDigits } from '../masked.ts';

/** 企业自制凭证号 is our own reference. */
const HEADING = /^(银行|交易)?凭证(号码?|编号)$/;
/** Banks write zeros or a dash for a movement without a voucher. */
const SIGNIFICANT = /[1-9a-z]/i;
const LENGTH_MAX = 64;

/**
 * @param columns of the file; `name` is null for a column that the import does not read
 * @param accountNos the row's accounts. The voucher of a card payment may be the card, which must not be stored (SEC-2).
 */
export function findVoucherNo(
  columns: readonly { readonly name: string | null; readonly heading: string }[],
  written: readonly (string | null)[],
  accountNos: readonly (string | null)[],
): string | null {
  const at = columns.findIndex(
    ({ name, heading }) => name === null && HEADING.test(heading.replace(/\s/g, '')),
  );
  // A spreadsheet marks a long number as text with a leading apostrophe.
  const text = (written[at] ?? '').normalize('NFKC').trim().replace(/^'/, '');
  const isAccount = accountNos.some((one) => one !== null && plainDigits(one) === plainDigits(text));
  if (!SIGNIFICANT.test(text) || isAccount || maskCardNumbers(text) !== text) return null;
  return text.slice(-LENGTH_MAX).toWellFormed();
}
