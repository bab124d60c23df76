/** The sentence of a month. It calls only that money paid which the bank has sent (ROF-4). */
import { useQuery } from '@tanstack/react-query';
import { listHouseholdAccountsOptions, type StationMonth } from '../../api/client.ts';
import { type Formats, useFormats } from '../../formats.ts';
import { useOpenOverpayment } from '../../payments/overpayments/overpayments.tsx';
import type { OutcomeParameters } from '../../texts/codes.ts';
import { useTexts } from '../../texts/language.ts';

export function useMonthSentence(
  stationId: string,
  month: StationMonth,
): { readonly forClerk: string; readonly forHousehold: string } {
  const { station: words, outcomes, overpayments } = useTexts();
  const formats = useFormats();
  const overpaid = useOpenOverpayment(stationId, month.month);
  const { outcome, partnerBill, settlements, transferred } = month;
  const { code } = outcome;
  const proposal = partnerBill?.paymentBasis === 'PROPOSAL' ? partnerBill.preRent : null;
  const namesPayment = code === 'PAID' || code === 'PARTIALLY_PAID';
  const wasSent = Number(transferred) > 0;
  const proposesNothing = proposal !== null && code === 'NOTHING_DUE';
  const accounts = useQuery({
    ...listHouseholdAccountsOptions({ query: { stationId } }),
    enabled: proposesNothing,
  });
  // A bill after a change of owner or company cannot pay this month (AMT-10). The accounts come newest first.
  const lastMonth = accounts.data?.items.find(({ fromMonth }) => (fromMonth ?? '') <= month.month)?.toMonth;

  const beginningOf = (values: OutcomeParameters) => {
    if (proposesNothing)
      return lastMonth == null ? words.nothingProposed : words.nothingProposedUntil(formats.month(lastMonth));
    if (!namesPayment) return outcomes[code](values);
    if (!wasSent)
      return code === 'PAID' ? words.settled : outcomes.READY_FOR_PAYMENT({ amount: values.remaining ?? '' });
    const payments = countPayments(month);
    return outcomes[code](values) + (payments > 1 ? words.inParts(payments) : '');
  };
  // A bill that was raised after its payment waits again, but not with its whole amount.
  const waitsAgain = partnerBill !== null && month.verification?.status !== 'VERIFIED';
  const rest = [
    proposal !== null && code === 'WAITS_FOR_VERIFICATION' ? words.proposed(formats.money(proposal)) : '',
    wasSent && !namesPayment && (waitsAgain || settlements.length > 0)
      ? words.paidBefore(formats.money(transferred))
      : '',
    ...settlements.map(({ amount, billYearMonth, offsetMonth }) => {
      if (offsetMonth === null) return overpayments.refunded(formats.money(amount));
      return offsetMonth === month.month
        ? overpayments.offsetOf(formats.money(amount), formats.month(billYearMonth))
        : overpayments.offsetInto(formats.money(amount), formats.month(offsetMonth));
    }),
    overpaid === null ? '' : overpayments.ofMonth(formats.money(overpaid)),
  ].join('');

  const values = formatOutcome(month, formats);
  // The reason of a rejection is internal (EVT-9).
  const { reason: _internal, ...withoutReason } = values;
  return {
    forClerk: beginningOf(values) + rest,
    forHousehold: beginningOf(code === 'UNQUALIFIED' ? withoutReason : values) + rest,
  };
}

/** A reversal or a return takes back one payment. */
function countPayments({ payments, earlierPayments }: StationMonth): number {
  const takenBack = payments.filter(({ reversedEventId }) => reversedEventId !== null).length;
  return payments.length - 2 * takenBack + earlierPayments.filter(({ status }) => status === 'VALID').length;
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
