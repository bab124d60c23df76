/** The questions that a person answers before the preview of a bulk verification is started (VER-33, OWE-18). */
import { needsReason } from '../../domain/bulk/bulk-action.ts';
import { findUnaccepted, type WarningCode } from '../../domain/owed/warning-words.ts';
import { joinSentences, type Text } from '../../domain/text.ts';
import { unconfirmed } from '../../errors/errors.ts';
import { findBulkAction } from '../../store/bulk/bulk-actions.ts';
import { listDoubtfulBills } from '../../store/bulk/doubtful-bills.ts';
import type { Db } from '../../store/db.ts';
import { listLargeExcesses, listWarnedBills, WARNED_BILLS_MAX } from '../ledger/verdict-warnings.ts';
import type { SideChoice } from './side-of-item.ts';

export interface PreviewAnswers {
  /** `OTHER_MONTHS` changes the amounts, so it needs a new preview. */
  readonly largeExcess?: 'EXTRA_RENT' | undefined;
  readonly acceptedWarnings?: readonly WarningCode[] | undefined;
}

/**
 * Needs no lock, because a bill whose figures have changed since the preview is not verified.
 * @throws RefusedError `LARGE_EXCESS`, `WARNINGS_NOT_ACCEPTED`
 */
export async function requirePreviewAnswers(
  db: Db,
  {
    actionId,
    reason,
    largeExcess,
    acceptedWarnings = [],
  }: PreviewAnswers & { readonly actionId: string; readonly reason: string | null },
): Promise<void> {
  const action = await findBulkAction(db, actionId);
  // The start itself answers these requests.
  if (action?.kind !== 'VERIFY' || action.startedBy !== null) return;
  const chosenBy = action.chosenBy as Readonly<Record<string, string>>;
  if (reason === null && needsReason({ kind: action.kind, chosenBy })) return;
  const choice = chosenBy as SideChoice;
  const billIds = await listDoubtfulBills(db, actionId);
  const isAnswered = (choice.largeExcess ?? largeExcess) !== undefined;
  const excesses = isAnswered ? 0 : (await listLargeExcesses(db, billIds, choice.side)).length;
  const warnings = (await listWarnedBills(db, billIds, WARNED_BILLS_MAX)).flatMap((one) => one.warnings);
  const unaccepted = findUnaccepted(warnings, acceptedWarnings);
  if (excesses === 0 && unaccepted === null) return;

  const detail = joinSentences([
    {
      en: 'Nothing was verified. Check the warnings of this preview.',
      zh: '未核对任何账单。请检查此预览的提醒。',
    },
    ...(excesses === 0 ? [] : [askAboutExcesses(excesses)]),
    ...(unaccepted === null ? [] : [unaccepted.text]),
  ]);
  const toConfirm = unaccepted?.answer ?? {};
  if (excesses === 0) throw unconfirmed('WARNINGS_NOT_ACCEPTED', detail, toConfirm);
  // Either answer can be the one that pays wrongly, so none is suggested.
  throw unconfirmed('LARGE_EXCESS', detail, toConfirm, {
    toChoose: { largeExcess: ['OTHER_MONTHS', 'EXTRA_RENT'] },
  });
}

function askAboutExcesses(bills: number): Text {
  return {
    en:
      `Bills whose rent exceeds ours by at least half: ${bills}. If they include other months, make a new preview ` +
      'with that answer, or these months can be paid twice. Otherwise confirm that the excess is extra rent.',
    zh: `有 ${bills} 笔账单的租金比我方高出一半以上。如其中含其他账期，请按此答复重新预览，否则这些账期可能重复付款。如不含，请确认多出部分是本期额外的租金。`,
  };
}
