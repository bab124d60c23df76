/** Verifies or rejects one bill or the ticked bills, in a dialog that shows both sides (VER-2). */

import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Alert, type ButtonProps, Flex, Radio, Table } from 'antd';
import { useState } from 'react';
import { SIDES, type Side } from '../../../src/domain/ledger/difference.ts';
import { causeOfDifference } from '../../../src/domain/ledger/difference-cause.ts';
import { hasLargeExcess, paysPartnersAmount } from '../../../src/domain/ledger/large-excess.ts';
import { VERDICTS, type Verdict } from '../../../src/domain/ledger/verification.ts';
import { type PartnerBill, showRentPlanOptions, verifyBills } from '../api/client.ts';
import { optionalPartnerReason, PartnerReasonField } from '../events/partner-reason-field.tsx';
import { useFormats } from '../formats.ts';
import { BillWarnings, codesOfWarnings, verdictWarningsOf } from '../owed/warnings.tsx';
import { ActionButton } from '../parts/action-button.tsx';
import { Amount } from '../parts/amount.tsx';
import { useLanguage, useTexts } from '../texts/language.ts';
import { BillFacts, Proposal, PushChanges, VerdictMarks } from './bill-facts.tsx';
import { BillStateTag } from './bill-state.tsx';
import { DifferingAmounts } from './both-sides.tsx';
import { ExcessQuestion, NO_ANSWER, useUnbilledRequest } from './excess-question.tsx';

const DIALOG_WIDTH = 860;

/** A verdict does not take a bill out of a payment order, so the order's audit decides on a bill that it holds. */
export function takesVerdict(bill: PartnerBill): boolean {
  return bill.comparison !== null && bill.heldBy === null && bill.paymentStatus !== 'NOT_APPLICABLE';
}

export function householdOf(bill: PartnerBill): string {
  return bill.householdName ?? bill.partnerStationNo ?? '–';
}

function isPlain(bill: PartnerBill): boolean {
  return bill.comparison?.status === 'MATCHED' && bill.rejectedBefore === null && !bill.askedAgain;
}

/** A paid proposal that has lost its verification, but still has its accepted deduction (OWE-16). */
function mayKeepDeduction(bill: PartnerBill): boolean {
  const isUnchanged = bill.paymentStatus === 'PAID' && bill.lostVerification !== null && !bill.askedAgain;
  return isUnchanged && proposesDeduction(bill);
}

function proposesDeduction(bill: PartnerBill): boolean {
  return bill.paymentBasis === 'PROPOSAL' && (bill.deductionAmount ?? '0.00') !== '0.00';
}

/** VERIFIED names no side. */
type Choice = Verdict | Side;

/** The sides of a RENT bill are offered if they differ, or if ours was chosen. */
function choicesFor(bills: readonly PartnerBill[]): Choice[] {
  const hasSides = (bill: PartnerBill) => bill.ourAmounts !== null || bill.comparison?.status !== 'MATCHED';
  if (bills.some(({ paymentBasis }) => paymentBasis !== 'RENT') || !bills.some(hasSides))
    return [...VERDICTS];
  const lacksOurs = bills.some(
    (bill) => bill.comparison?.status === 'PARTNER_ONLY' && bill.paidAmount === '0.00',
  );
  return lacksOurs ? ['PARTNER', 'UNQUALIFIED'] : [...SIDES, 'UNQUALIFIED'];
}

/** Whether this verdict would accept a rent that is far above ours, so that the clerk must say why (VER-33). */
function acceptsLargeExcess(bill: PartnerBill, verdict: Choice | null): boolean {
  if (verdict === null || verdict === 'UNQUALIFIED' || bill.comparison === null) return false;
  const { status: diffStatus, platformRent } = bill.comparison;
  return (
    hasLargeExcess({ ...bill, diffStatus, platformRent }) &&
    paysPartnersAmount(verdict === 'VERIFIED' ? undefined : verdict, bill.ourAmounts !== null)
  );
}

interface VerdictProps {
  readonly bills: readonly PartnerBill[];
  readonly label: string;
  readonly button: Pick<ButtonProps, 'size' | 'type'>;
  readonly onSaved?: () => void;
}

export function VerdictButton({ bills, label, button, onSaved }: VerdictProps) {
  const { verifying: words, filters: labels } = useTexts();
  const formats = useFormats();
  const queries = useQueryClient();
  // The list may reload behind the dialog. The verdict is for the figures with which the dialog was opened.
  const [shown, setShown] = useState(bills);
  const [verdict, setVerdict] = useState<Choice | null>(null);
  const [partnerReason, setPartnerReason] = useState('');
  const warnings = useQuery(verdictWarningsOf(shown));
  const only = shown.length === 1 ? shown[0]! : null;
  const [excess, setExcess] = useState(NO_ANSWER);
  const requestUnbilled = useUnbilledRequest();
  const askedIds = shown.filter((bill) => acceptsLargeExcess(bill, verdict)).map(({ id }) => id);
  const excesses =
    warnings.data?.largeExcesses.bills.filter((one) => askedIds.includes(one.partnerBillId)) ?? [];
  const sideOfExcess: Side = excess.meaning === 'OTHER_MONTHS' ? 'PLATFORM' : 'PARTNER';
  const save = async (reason: string) => {
    const verifications = shown.map(({ id, acceptNo, comparison }) => ({
      partnerBillId: id,
      acceptNo,
      shown: comparison!.shown,
      partnerQueryStatus: verdict === 'UNQUALIFIED' ? verdict : ('VERIFIED' as const),
      ...((verdict === 'PARTNER' || verdict === 'PLATFORM') && { side: verdict }),
      ...(askedIds.includes(id) && { side: sideOfExcess }),
      acceptedWarnings: codesOfWarnings(warnings.data?.bills.filter((one) => one.partnerBillId === id)),
      reason: reason === '' ? null : reason,
      ...(verdict === 'UNQUALIFIED' ? optionalPartnerReason(partnerReason) : {}),
    }));
    await verifyBills({ body: { verifications } });
    await requestUnbilled(excesses, excess, reason);
    onSaved?.();
  };
  return (
    <ActionButton
      role="clerk"
      label={label}
      confirmLabel={words.save}
      title={
        only === null
          ? words.manyTitle(formats.count(shown.length))
          : words.oneTitle(householdOf(only), formats.month(only.billYearMonth))
      }
      width={DIALOG_WIDTH}
      button={button}
      reason={verdict !== 'UNQUALIFIED' && shown.every(isPlain) ? 'optional' : 'required'}
      ready={verdict !== null && !warnings.isFetching && (askedIds.length === 0 || excess.meaning !== null)}
      successText={words.saved}
      onOpen={() => {
        setShown(bills);
        void queries.prefetchQuery(verdictWarningsOf(bills));
        setPartnerReason('');
        setExcess(NO_ANSWER);
        setVerdict(bills.every(isPlain) ? choicesFor(bills)[0]! : null);
      }}
      run={save}
      about={
        <Flex vertical gap={12}>
          {only === null ? <ManyBills bills={shown} /> : <OneBill bill={only} />}
          <BillWarnings query={warnings} isOfOne={only !== null} />
          <Radio.Group
            aria-label={labels.verification}
            value={verdict}
            onChange={({ target }) => {
              setVerdict(target.value as Choice);
              setExcess(NO_ANSWER);
            }}
            options={choicesFor(shown).map((value) => ({ value, label: words.choices[value] }))}
          />
          <ExcessQuestion bills={excesses} answer={excess} onChange={setExcess} />
          {only !== null && only.paidAmount !== '0.00' ? (
            <span>{words.paidSoFar(formats.money(only.paidAmount))}</span>
          ) : null}
          {verdict === 'UNQUALIFIED' && shown.some(mayKeepDeduction) ? (
            <span>{words.deductionStays}</span>
          ) : null}
          {only?.partnerQueryStatus === 'VERIFIED' && proposesDeduction(only) ? (
            <span>{words.deductionCounts}</span>
          ) : null}
          {verdict === 'PLATFORM' ? <span className="soft">{words.ourAmountAbout}</span> : null}
          {verdict === 'PLATFORM' ? <strong>{words.reasonIsShown}</strong> : null}
          {shown.some((bill) => bill.paymentBasis === 'PROPOSAL' && !isPlain(bill)) ? (
            <span className="soft">{words.oursCounts}</span>
          ) : null}
        </Flex>
      }
      // The first field takes the clerk's own reason, which the partner must not read.
      afterReason={
        verdict === 'UNQUALIFIED' ? (
          <PartnerReasonField value={partnerReason} onChange={setPartnerReason} />
        ) : null
      }
    />
  );
}

function OneBill({ bill }: { bill: PartnerBill }) {
  return (
    <>
      <Cause bill={bill} />
      <div>
        {bill.partnerName} · {bill.partnerStationNo} <BillStateTag state={bill.state} />
        <VerdictMarks bill={bill} />
      </div>
      <BillFacts bill={bill} />
    </>
  );
}

function Cause({ bill }: { bill: PartnerBill }) {
  const { language } = useLanguage();
  const { comparison, platformStationId } = bill;
  const { data: plan } = useQuery({
    ...showRentPlanOptions({ path: { id: platformStationId! } }),
    enabled: comparison?.status === 'MISMATCHED',
  });
  if (comparison === null || comparison.status === 'MATCHED') return null;
  return (
    <Alert
      type="warning"
      role="note"
      showIcon
      title={causeOfDifference({ ...bill, ...comparison }, plan?.rows)[language]}
    />
  );
}

function ManyBills({ bills }: { bills: readonly PartnerBill[] }) {
  const { differences: words, verifying, proposals } = useTexts();
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard
    <section aria-label={verifying.ticked} tabIndex={0} style={{ maxHeight: '45vh', overflow: 'auto' }}>
      <Table<PartnerBill>
        size="small"
        rowKey="id"
        pagination={false}
        dataSource={bills}
        expandable={{
          expandedRowRender: (bill) => <BillFacts bill={bill} />,
          columnTitle: verifying.details,
        }}
        columns={[
          { title: words.station, render: (_, bill) => householdOf(bill) },
          { title: words.month, dataIndex: 'billYearMonth' },
          { title: words.partnerRent, align: 'right', render: (_, { rent }) => <Amount value={rent} /> },
          { title: words.ourRent, align: 'right', render: (_, bill) => <OurRent bill={bill} /> },
          { title: words.difference, align: 'right', render: (_, bill) => <BillDifference bill={bill} /> },
          {
            title: proposals.proposal,
            hidden: bills.every(({ paymentBasis }) => paymentBasis === 'RENT'),
            align: 'right',
            render: (_, bill) => <Proposal bill={bill} />,
          },
          {
            title: verifying.explanation,
            render: (_, bill) => (
              <>
                {[bill.reason, bill.remark].filter(Boolean).join(' · ')}
                <PushChanges bill={bill} />
                <VerdictMarks bill={bill} />
              </>
            ),
          },
        ]}
      />
    </section>
  );
}

function OurRent({ bill: { comparison } }: { bill: PartnerBill }) {
  return <Amount value={comparison?.status === 'PARTNER_ONLY' ? null : (comparison?.platformRent ?? null)} />;
}

export function BillDifference({ bill }: { bill: PartnerBill }) {
  const { comparison } = bill;
  const { differenceStatuses } = useTexts();
  if (comparison === null) return '–';
  if (comparison.status !== 'MISMATCHED') return differenceStatuses[comparison.status];
  return <DifferingAmounts sides={comparison} bill={bill} />;
}
