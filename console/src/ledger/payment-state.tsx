/** The payment status of a bill in a list. A bill that is held or not due says why, and offers its approval. */

import type { PartnerBill } from '../api/client.ts';
import { StateTag } from '../parts/state-tag.tsx';
import { AccountRemedy } from '../payments/accounts/account-remedy.tsx';
import { useTexts } from '../texts/language.ts';
import { ApproveDeduction } from './approve-deduction.tsx';
import { ApproveProposals, approvalNeededBy, type StoppedBill } from './approve-proposals.tsx';
import { ProposalResult, usePaymentStatus } from './proposal-sum.tsx';
import { householdOf } from './verdict-button.tsx';

/** Those of the bills that the check of proposals holds, or that are not due. */
export function stoppedBillsOf(bills: readonly PartnerBill[]): StoppedBill[] {
  return bills
    .filter((bill) => approvalNeededBy(bill) === 'PROPOSAL')
    .map((bill) => ({
      id: bill.id,
      household: householdOf(bill),
      month: bill.billYearMonth,
      check: bill.proposalCheck!,
    }));
}

export function PaymentState({ bill }: { bill: PartnerBill }) {
  const { deductions, proposals, paying, orders, stops } = useTexts();
  const status = usePaymentStatus(bill);
  if (approvalNeededBy(bill) === 'DEDUCTION')
    return (
      <>
        <div>{deductions.exceedPreRent}</div>
        <ApproveDeduction partnerBillId={bill.id} />
      </>
    );
  const [stopped] = stoppedBillsOf([bill]);
  return (
    <>
      <div>{status}</div>
      {bill.paymentFailed && bill.heldBy === null ? <StateTag tone="bad">{orders.failed}</StateTag> : null}
      {bill.paymentStopped ? <StateTag tone="warn">{stops.stopped}</StateTag> : null}
      {bill.accountGap === null ? null : (
        <div className="marks">
          <StateTag tone="warn">{paying.notices[bill.accountGap]}</StateTag>
          <AccountRemedy reason={bill.accountGap} platformStationId={bill.platformStationId} />
        </div>
      )}
      {stopped === undefined ? null : (
        <>
          <div className="soft marks">
            <ProposalResult check={stopped.check} />
          </div>
          {stopped.check.crossesPeriods ? null : (
            <ApproveProposals bills={[stopped]} label={proposals.approve} button={{ size: 'small' }} />
          )}
        </>
      )}
    </>
  );
}
