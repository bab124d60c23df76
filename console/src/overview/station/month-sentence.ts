/**
 * The sentence of a month says what became of its rent, entry by entry (ROF-5). The outcome of the month's own bill is
 * part of it if that bill asks for this rent alone. Otherwise the outcome has a line of its own, which is not copied.
 */
import { REASONS_OF_RENT } from '../../../../src/domain/owed/owed-words.ts';
import type { PassbookEntry, StationMonth } from '../../api/client.ts';
import { type Formats, useFormats } from '../../formats.ts';
import { useOpenOverpayment } from '../../payments/overpayments/overpayments.tsx';
import type { OutcomeParameters } from '../../texts/codes.ts';
import { useTexts } from '../../texts/language.ts';

type Kind = PassbookEntry['kind'];

export function isOwed(kind: Kind): kind is Kind & (typeof REASONS_OF_RENT)[number] {
  return REASONS_OF_RENT.some((reason) => reason === kind);
}

export function useMonthSentence(platformStationId: string | null, month: StationMonth) {
  const { station, passbook: words, outcomes, overpayments } = useTexts();
  const formats = useFormats();
  const { money } = formats;
  const overpaid = useOpenOverpayment(platformStationId, month.partnerBill?.id);
  const { outcome, passbook, partnerBill } = month;
  const { code } = outcome;
  const isOpening = code === 'NOT_EXPECTED' && passbook?.rent === '0.00' && passbook.opening !== '0.00';
  // Another month's bill has paid this rent before the partner took over (FLW-2).
  const isPaidByUs =
    code === 'NOT_PAID_BY_US' && passbook?.entries.every(({ kind }) => !isOwed(kind)) === true;
  const isDone = code === 'PAID' || code === 'NOTHING_DUE' || isOpening || isPaidByUs;
  const proposal = partnerBill?.paymentBasis === 'PROPOSAL' ? partnerBill.preRent : undefined;
  const isInOutcome = ({ kind, billMonth }: PassbookEntry) =>
    !isDone &&
    // An open transfer of ours must not read as paid by the partner (FLW-2).
    code !== 'NOT_PAID_BY_US' &&
    proposal === undefined &&
    isOwed(kind) &&
    !['FROZEN', 'PAID_TO_OTHER_OWNER'].includes(kind) &&
    (billMonth ?? month.month) === month.month;
  const entries = passbook?.entries ?? [];
  const tellsOutcome = passbook === null || code === 'RESULT_UNMATCHED' || entries.some(isInOutcome);
  const due =
    passbook === null || passbook.dueMonth === month.month ? '' : words.due(formats.month(passbook.dueMonth));

  const values = formatOutcome(month, formats);
  const outcomeWith = (given: OutcomeParameters) =>
    code === 'PARTIALLY_PAID' && passbook !== null
      ? outcomes.READY_FOR_PAYMENT({ amount: given.remaining! })
      : outcomes[code](given) +
        (proposal && code === 'WAITS_FOR_VERIFICATION' ? station.proposed(money(proposal)) : '');

  /** The household is told neither the name nor the card of another owner (ROF-3). */
  const clauseOf = (
    { kind, amount, billMonth, obstacles, payeeName, sent }: PassbookEntry,
    isForClerk: boolean,
  ) => {
    const namesPayee = kind === 'PAID' ? payeeName !== (passbook!.householdName ?? payeeName) : isForClerk;
    return words.entries[kind]({
      amount: money(amount),
      due,
      bill: billMonth === null ? null : formats.month(billMonth),
      obstacle: obstacles[0] ?? null,
      payee: namesPayee ? payeeName : null,
      day: sent?.time ? formats.day(sent.time) : null,
      isByRent: month.paymentBasis === 'RENT',
      isSent: sent !== null,
      lastFour: sent?.lastFour ?? null,
      whole: sent !== null && Number(sent.amount) > Number(amount) ? money(sent.amount) : null,
      transfers: sent?.transfers ?? 0,
    });
  };
  const sentenceOf = (isForClerk: boolean) => {
    // The reason of a rejection is internal (EVT-9), and so are an order's number and clerk.
    const { reason: _internal, ...withoutReason } = values;
    const plain = { NOT_SENT: words.notSent, IN_PAYMENT: words.beingPaid(values.amount) }[code as string];
    const own =
      (!isForClerk && plain) || outcomeWith(isForClerk || code !== 'UNQUALIFIED' ? values : withoutReason);
    const clauses = [
      ...entries.filter((entry) => !isInOutcome(entry)).map((entry) => clauseOf(entry, isForClerk)),
      ...(tellsOutcome ? [own + (entries.some(isInOutcome) && code !== 'BILL_NOT_DUE' ? due : '')] : []),
    ];
    const nothing = deduction === null ? words.noRent : outcomes.NOTHING_DUE(values);
    return [
      clauses.join(words.separator) || nothing,
      ...month.settlements.map(({ amount, offsetMonth }) => {
        if (offsetMonth === null) return overpayments.refunded(money(amount));
        return offsetMonth === month.month
          ? ''
          : overpayments.offsetInto(money(amount), formats.month(offsetMonth));
      }),
      overpaid === null ? '' : overpayments.ofMonth(money(overpaid)),
    ].join('');
  };
  const deduction = Number(passbook?.deduction) > 0 ? money(passbook!.deduction) : null;
  // A frozen amount that has been paid since explains nothing.
  const frozen = entries.some(({ kind }) => kind === 'FROZEN') ? money(passbook!.frozen) : null;
  const isLess = deduction !== null || frozen !== null;
  const { billedDays = null, ourAmount = null } = passbook ?? {};
  const isCut = ourAmount !== null && Number(ourAmount.billed) > Number(passbook!.rent);
  const ourRent = month.platformBill?.rent;
  const isBelowOurs =
    proposal === undefined &&
    month.verification?.status === 'VERIFIED' &&
    Number(ourRent) > Number(passbook?.rent);
  const whyRent = [
    billedDays && words.brokenMonth(billedDays.days, billedDays.of),
    isCut && words.ourAmount(money(ourAmount.billed), ourAmount.reason),
    isBelowOurs && words.theirAmount(money(ourRent!)),
  ]
    .filter(Boolean)
    .join(words.separator);
  const whyLess =
    !isOpening && (isLess || whyRent !== '' || entries.length > 1)
      ? words.whyLess(
          money(passbook!.rent),
          whyRent,
          deduction,
          frozen,
          isLess ? passbook!.partnerReason : null,
        )
      : '';
  return {
    forClerk: sentenceOf(true),
    whyRent,
    forHousehold: whyLess + sentenceOf(false),
    ofBill: tellsOutcome || isDone ? null : outcomeWith(values),
    tellsOutcome,
    isOpening,
  };
}

/** Formats the values of an outcome for its sentence. A difference is shown without its sign, and only if rents differ. */
function formatOutcome(month: StationMonth, formats: Formats): OutcomeParameters {
  const { difference, ...parameters } = month.outcome.parameters;
  return {
    ...parameters,
    paymentBasis: month.paymentBasis,
    ...(parameters.at === undefined ? {} : { at: formats.day(parameters.at) }),
    ...(parameters.month === undefined ? {} : { month: formats.month(parameters.month) }),
    ...(parameters.amount === undefined ? {} : { amount: formats.money(parameters.amount) }),
    ...(parameters.remaining === undefined ? {} : { remaining: formats.money(parameters.remaining) }),
    ...(difference === undefined || Number(difference) === 0
      ? {}
      : { difference: formats.money(difference.replace('-', '')) }),
  };
}
