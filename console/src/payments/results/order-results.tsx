/**
 * Dialogs to enter results of a payment order by hand: its audit result, and the payments of the selected bills. An
 * `ActionButton` opens a dialog that shows `about`. Once it is `ready`, the user can confirm it, which calls `run`.
 */

import { Checkbox, DatePicker, Flex, Input, Radio } from 'antd';
import { useState } from 'react';
import { AMOUNT_PATTERN } from '../../../../src/domain/decimal-text.ts';
import type { AuditDecision } from '../../../../src/domain/payments/orders/payment-submit.ts';
import type { PaymentOutcome } from '../../../../src/domain/payments/results/payment-result.ts';
import { isSamePerson } from '../../../../src/domain/users/user-name.ts';
import {
  type PaymentOrderBill,
  type PaymentOrderDetail,
  takeAuditResult,
  takePaymentResults,
} from '../../api/client.ts';
import { optionalReason } from '../../api/optional-reason.ts';
import { optionalPartnerReason, PartnerReasonField } from '../../events/partner-reason-field.tsx';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { Field } from '../../parts/field.tsx';
import { instantOf, nowInShanghai } from '../../shanghai-time.ts';
import { useTexts } from '../../texts/language.ts';
import { useMe } from '../../use-has-role.ts';
import { ChangedInRevision } from '../accounts/kept-accounts.tsx';
import { DifferingInAudit } from '../differing-bills.tsx';
import { ApprovedInAudit } from '../orders/approved-bills.tsx';
import { DoubtfulBillsHint } from '../orders/order-doubts.tsx';

interface ResultsProps {
  readonly order: PaymentOrderDetail;
  /** The id of the published version. Results belong to this version. */
  readonly versionId: string;
  /** The bills that the user has ticked. */
  readonly bills: readonly PaymentOrderBill[];
  readonly onSaved: () => void;
}

/** A result gets its id when the dialog opens. So the server counts it once, even if the user confirms it twice. */
export const newEventId = () => `console-${crypto.getRandomValues(new Uint32Array(4)).join('-')}`;

/** Approves or rejects the whole order. With an approval, the ticked bills are unqualified and leave the order. */
export function AuditResult({ order, versionId, bills, onSaved }: ResultsProps) {
  const { payments } = useTexts();
  const { order: words } = payments;
  const formats = useFormats();
  // No result is preselected: the auditor must decide.
  const [result, setResult] = useState<AuditDecision | null>(null);
  const [unqualifiedReason, setUnqualifiedReason] = useState('');
  const [partnerReason, setPartnerReason] = useState('');
  const [eventId, setEventId] = useState('');
  const hasSubmitted = useHasSubmitted(order);
  if (order.auditStatus !== 'PENDING') return null;
  const unqualified = result === 'APPROVED' ? bills : [];
  return (
    <ActionButton
      role="clerk"
      label={words.audit}
      title={words.auditTitle}
      reason={result === 'REJECTED' ? 'required' : 'none'}
      button={{ type: 'primary', disabled: hasSubmitted }}
      ready={result !== null && (unqualified.length === 0 || unqualifiedReason.trim() !== '')}
      onOpen={() => {
        setResult(null);
        setUnqualifiedReason('');
        setPartnerReason('');
        setEventId(newEventId());
      }}
      run={async (reason) => {
        const unqualifiedBills = unqualified.map(({ orderBillId }) => ({
          orderBillId,
          reason: unqualifiedReason.trim(),
          ...optionalPartnerReason(partnerReason),
        }));
        const body = {
          eventId,
          paymentOrderVersionId: versionId,
          result: result!,
          unqualifiedBills,
          ...optionalReason(reason),
        };
        await takeAuditResult({ path: { id: order.id }, body });
        onSaved();
      }}
      about={
        <Flex vertical gap={12}>
          {words.auditAbout(formats.count(order.billCount ?? 0), formats.money(order.amount ?? '0.00'))}
          <DifferingInAudit order={order} />
          <ApprovedInAudit order={order} />
          <ChangedInRevision order={order} inAudit />
          <DoubtfulBillsHint paymentOrderId={order.id} />
          <Radio.Group
            aria-label={words.auditTitle}
            value={result}
            onChange={({ target }) => setResult(target.value as AuditDecision)}
            options={Object.entries(words.auditChoices).map(([value, label]) => ({ value, label }))}
          />
          {result !== 'APPROVED' ? null : unqualified.length === 0 ? (
            <span className="soft">{words.unqualifiedHint}</span>
          ) : (
            <Field
              label={words.unqualified(formats.count(unqualified.length))}
              hint={words.unqualifiedReason}
            >
              {(attributes) => (
                <Input
                  {...attributes}
                  maxLength={255}
                  value={unqualifiedReason}
                  onChange={(event) => setUnqualifiedReason(event.target.value)}
                />
              )}
            </Field>
          )}
          {unqualified.length === 0 ? null : (
            <PartnerReasonField value={partnerReason} onChange={setPartnerReason} />
          )}
        </Flex>
      }
    />
  );
}

/** True if the user has submitted the order. Another person must then audit it; the server refuses anything else. */
export function useHasSubmitted({ submittedBy }: PaymentOrderDetail): boolean {
  const me = useMe();
  return me !== undefined && submittedBy.some((name) => isSamePerson(name, me.name));
}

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
          <Field label={words.paidDate}>
            {(attributes) => (
              <DatePicker
                {...attributes}
                allowClear={false}
                maxDate={nowInShanghai()}
                value={date}
                onChange={(chosen) => setDate(chosen ?? nowInShanghai())}
              />
            )}
          </Field>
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
                    onChange={(event) => change(bill, { amount: event.target.value.trim() })}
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
