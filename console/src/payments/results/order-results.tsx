/**
 * The dialog in which a clerk enters the payment results of the selected bills by hand. An
 * `ActionButton` opens a dialog that shows `about`. Once it is `ready`, the user can confirm it, which calls `run`.
 */

import { Checkbox, Flex, Input, Radio } from 'antd';
import { useState } from 'react';
import { AMOUNT_PATTERN } from '../../../../src/domain/decimal-text.ts';
import type { PaymentOutcome } from '../../../../src/domain/payments/results/payment-result.ts';
import { type PaymentOrderBill, type PaymentOrderDetail, takePaymentResults } from '../../api/client.ts';
import { optionalReason } from '../../api/optional-reason.ts';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { PastDayField } from '../../parts/field.tsx';
import { instantOf, nowInShanghai } from '../../shanghai-time.ts';
import { useTexts } from '../../texts/language.ts';
import { plainAmount } from '../../typed-values.ts';

export interface ResultsProps {
  readonly order: PaymentOrderDetail;
  /** The id of the published version. Results belong to this version. */
  readonly versionId: string;
  /** The bills that the user has ticked. */
  readonly bills: readonly PaymentOrderBill[];
  readonly onSaved: () => void;
}

/** A result gets its id when the dialog opens. So the server counts it once, even if the user confirms it twice. */
export const newEventId = () => `console-${crypto.getRandomValues(new Uint32Array(4)).join('-')}`;

/** The user's input for one bill. */
interface Entry {
  readonly eventId: string;
  readonly outcome: PaymentOutcome;
  readonly amount: string;
  /** The bank's reason for a failed payment. */
  readonly reason: string;
  readonly blamesAccount?: boolean;
}

/** Records for each ticked bill whether the bank has paid it. One date applies to all of them. */
export function PaymentResults({ order, versionId, bills, onSaved }: ResultsProps) {
  const { payments, paying } = useTexts();
  const { order: words } = payments;
  const formats = useFormats();
  const [date, setDate] = useState(nowInShanghai());
  const [entries, setEntries] = useState<Readonly<Record<string, Entry>>>({});
  // The default is used only before the dialog opens. Opening it creates an entry with an id for each bill.
  const entryOf = (bill: PaymentOrderBill): Entry =>
    entries[bill.orderBillId] ?? { eventId: '', outcome: 'PAID', amount: bill.amount, reason: '' };
  const change = (bill: PaymentOrderBill, changed: Partial<Entry>) =>
    setEntries((before) => ({ ...before, [bill.orderBillId]: { ...entryOf(bill), ...changed } }));
  const results = bills.map((bill) => {
    const { eventId, outcome, amount, reason, blamesAccount } = entryOf(bill);
    const { orderBillId } = bill;
    return outcome === 'FAILED'
      ? {
          eventId,
          outcome,
          orderBillId,
          failedTime: instantOf(date),
          ...optionalReason(reason.trim()),
          ...(blamesAccount ? { blamesAccount } : {}),
        }
      : { eventId, outcome, orderBillId, amount, paidTime: instantOf(date) };
  });
  return (
    <ActionButton
      role="clerk"
      label={words.results(formats.count(bills.length))}
      title={words.resultsTitle}
      reason="none"
      button={{ type: 'primary', disabled: bills.length === 0 }}
      ready={bills.every(
        (bill) => entryOf(bill).outcome === 'FAILED' || AMOUNT_PATTERN.test(entryOf(bill).amount),
      )}
      onOpen={() => {
        setDate(nowInShanghai());
        setEntries(
          Object.fromEntries(
            bills.map(({ orderBillId, amount }) => [
              orderBillId,
              { eventId: newEventId(), outcome: 'PAID', amount, reason: '' } satisfies Entry,
            ]),
          ),
        );
      }}
      run={async () => {
        await takePaymentResults({
          path: { id: order.id },
          body: { paymentOrderVersionId: versionId, results },
        });
        onSaved();
      }}
      about={
        <Flex vertical gap={12}>
          {words.resultsAbout}
          <PastDayField label={words.paidDate} value={date} onChange={setDate} />
          <Flex vertical gap={8} style={{ maxHeight: 320, overflowY: 'auto' }}>
            {bills.map((bill) => (
              <Flex key={bill.orderBillId} gap={8} align="center" wrap>
                <span style={{ minWidth: 130 }}>
                  {bill.householdName ?? bill.partnerStationNo} {bill.billYearMonth}
                </span>
                <Radio.Group
                  aria-label={words.resultsTitle}
                  value={entryOf(bill).outcome}
                  onChange={({ target }) => change(bill, { outcome: target.value as Entry['outcome'] })}
                  options={Object.entries(words.outcomes).map(([value, label]) => ({ value, label }))}
                />
                {entryOf(bill).outcome === 'FAILED' ? (
                  <Input
                    aria-label={words.failureReason(bill.householdName ?? bill.partnerStationNo ?? '')}
                    placeholder={words.failureReasonHint}
                    maxLength={255}
                    value={entryOf(bill).reason}
                    onChange={(event) => change(bill, { reason: event.target.value })}
                    style={{ width: 240 }}
                  />
                ) : (
                  <Input
                    aria-label={words.paidAmount(bill.householdName ?? bill.partnerStationNo ?? '')}
                    value={entryOf(bill).amount}
                    status={AMOUNT_PATTERN.test(entryOf(bill).amount) ? '' : 'error'}
                    onChange={(event) => change(bill, { amount: plainAmount(event.target.value) })}
                    style={{ width: 120 }}
                  />
                )}
                {entryOf(bill).outcome === 'FAILED' && bill.payee !== null ? (
                  <Checkbox
                    checked={entryOf(bill).blamesAccount === true}
                    onChange={({ target }) => change(bill, { blamesAccount: target.checked })}
                  >
                    {paying.blames}
                  </Checkbox>
                ) : null}
              </Flex>
            ))}
          </Flex>
        </Flex>
      }
    />
  );
}
