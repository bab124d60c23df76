/**
 * The questions that a person answers before a bill is verified (VER-2, VER-33, VER-34, OWE-18). One refusal names all open
 * questions of a request, so that one repetition can answer them.
 */
import { SIDES } from '../../domain/ledger/difference.ts';
import { hasLargeExcess, paysPartnersAmount } from '../../domain/ledger/large-excess.ts';
import type { VerdictRequest } from '../../domain/ledger/verification.ts';
import { findUnaccepted, type Warning, type WarningCode } from '../../domain/owed/warning-words.ts';
import { andOthers, joinSentences, type Text } from '../../domain/text.ts';
import { unconfirmed } from '../../errors/errors.ts';
import { listDoubtfulAmong } from '../../store/bulk/doubtful-bills.ts';
import type { Db } from '../../store/db.ts';
import type { VerifiableBill } from '../../store/ledger/verifications.ts';
import { listWarnedBills } from './verdict-warnings.ts';

/** The first of these that a request leaves open is the code of its refusal. */
const CODES = ['LARGE_EXCESS', 'WARNINGS_NOT_ACCEPTED', 'BILL_NOT_SEEN'] as const;

export interface ConfirmedVerdict extends VerdictRequest {
  readonly acceptedWarnings?: readonly WarningCode[] | undefined;
}

interface Question {
  readonly code: (typeof CODES)[number];
  readonly bill: VerifiableBill;
  readonly text: Text;
  readonly answer: Partial<ConfirmedVerdict>;
}

export interface Verdicts {
  readonly verifications: readonly ConfirmedVerdict[];
  /** The request's body is the verdict itself, not a list. `toConfirm` has the same form. */
  readonly isSingle?: boolean;
}

/**
 * @param toVerify the bills that the request would verify, read under their guards
 * @throws RefusedError `LARGE_EXCESS`, `WARNINGS_NOT_ACCEPTED`, `BILL_NOT_SEEN`
 */
export async function requireAnswers(
  db: Db,
  { verifications, isSingle = false }: Verdicts,
  toVerify: readonly VerifiableBill[],
): Promise<void> {
  const idsOf = (isMismatched: boolean) =>
    toVerify.flatMap((bill) =>
      (bill.diffStatus === 'MISMATCHED') === isMismatched ? bill.partnerBillId : [],
    );
  const marked = toVerify.flatMap((bill) => (bill.ignoredMarks === null ? [] : bill.partnerBillId));
  const doubtful = [...new Set([...idsOf(true), ...(await listDoubtfulAmong(db, idsOf(false))), ...marked])];
  const warned = await listWarnedBills(db, doubtful, doubtful.length);
  const warningsOf = new Map(warned.map((one) => [one.partnerBillId, one.warnings]));
  const requestOf = new Map(verifications.map((one) => [one.partnerBillId, one]));
  const open = toVerify.flatMap((bill) =>
    listOpenQuestions(requestOf.get(bill.partnerBillId)!, bill, warningsOf.get(bill.partnerBillId) ?? []),
  );
  const kinds = CODES.map((code) => open.filter((one) => one.code === code)).filter(
    (same) => same.length > 0,
  );
  if (kinds.length === 0) return;

  const answersOf = ({ partnerBillId }: VerdictRequest): Partial<ConfirmedVerdict> =>
    Object.assign({}, ...open.flatMap((one) => (one.bill.partnerBillId === partnerBillId ? one.answer : [])));
  const toConfirm = isSingle
    ? answersOf(verifications[0]!)
    : { verifications: verifications.map((one) => ({ ...one, ...answersOf(one) })) };
  const detail = joinSentences([
    { en: 'Nothing was verified.', zh: '未核对任何账单。' },
    ...kinds.map(describe),
  ]);
  const faults = open.map(({ bill: { partnerBillId }, code }) => ({ partnerBillId, code }));
  const { code } = kinds[0]![0]!;
  throw unconfirmed(code, detail, toConfirm, {
    faults,
    ...(code === 'LARGE_EXCESS' && { toChoose: { side: SIDES } }),
  });
}

function listOpenQuestions(
  { side, shown, acceptedWarnings = [] }: ConfirmedVerdict,
  bill: VerifiableBill,
  warnings: readonly Warning[],
): Question[] {
  const open: Question[] = [];
  const paysPartners = paysPartnersAmount(side, bill.ourAmounts !== null);
  // Either side can be the one that pays wrongly, so none is suggested.
  if (side === undefined && paysPartners && hasLargeExcess(bill))
    open.push({ code: 'LARGE_EXCESS', bill, text: askAboutExcess(bill), answer: {} });
  // Our amount is what the warning of a correction recommends.
  const relevant = warnings.filter(({ code }) => paysPartners || code !== 'MAY_CORRECT_EARLIER_MONTH');
  const unaccepted = findUnaccepted(relevant, acceptedWarnings);
  if (unaccepted !== null) open.push({ code: 'WARNINGS_NOT_ACCEPTED', bill, ...unaccepted });
  const isPlain = bill.diffStatus === 'MATCHED' && bill.rejectedBy === null && Number(bill.wasAsked) === 0;
  if (shown === undefined && !isPlain)
    open.push({ code: 'BILL_NOT_SEEN', bill, text: NOT_SEEN, answer: { shown: bill.shown! } });
  return open;
}

function askAboutExcess({ rent, platformRent }: VerifiableBill): Text {
  return {
    en:
      `The partner’s rent is ${rent}, and ours is ${platformRent}. If the bill includes other months, choose our ` +
      'amount, or these months can be paid twice. If the excess is extra rent, choose the partner’s amount.',
    zh: `合作方租金为 ${rent} 元，我方为 ${platformRent} 元。如账单含其他账期，请按我方金额付款，否则这些账期可能重复付款。如多出部分是本期额外的租金，请按合作方金额付款。`,
  };
}

const NOT_SEEN: Text = {
  en: 'The bill differs from ours, was rejected before, or has changed since its verdict. Check both sides’ figures.',
  zh: '该账单与我方账单不一致、曾被判为不合格，或在核对后有变化。请检查双方的数据。',
};

/** Names the first bill, and counts the others with the same question. */
function describe(same: readonly Question[]): Text {
  const { bill, text } = same[0]!;
  const others = andOthers(same.length, 1, '笔');
  return {
    en: `The ${bill.billYearMonth} bill of station ${bill.partnerStationNo}${others.en}: ${text.en}`,
    zh: `电站 ${bill.partnerStationNo} 的 ${bill.billYearMonth} 账单${others.zh}：${text.zh}`,
  };
}
