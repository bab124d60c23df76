/** The state of a bill in the list, with its order, and the approval that it needs if it is held or not due. */

import type { PartnerBill } from '../api/client.ts';
import { DecideButton } from '../owed/decide-dialog.tsx';
import { HolderText } from '../payments/locks/holder-text.tsx';
import { useTexts } from '../texts/language.ts';
import { ApproveDeduction } from './approve-deduction.tsx';
import { ApproveProposals, approvalNeededBy, type StoppedBill } from './approve-proposals.tsx';
import { StateAndReasons } from './bill-state.tsx';
import { ProposalResult } from './proposal-sum.tsx';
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
  const { decisions, deductions, proposals, orders } = useTexts();
  const [stopped] = stoppedBillsOf([bill]);
  // Such a bill does not wait for an approval (AMT-10).
  const crossesPeriods = bill.state === 'BLOCKED' && stopped?.check.crossesPeriods;
  // "Nothing to pay" would say that its rent is not owed.
  const isPostponed =
    bill.obstacles[0] === 'SETTLED' &&
    bill.paymentBasis === 'PROPOSAL' &&
    bill.preRent === '0.00' &&
    bill.rent !== '0.00';
  return (
    <>
      <StateAndReasons {...bill} obstacles={crossesPeriods || isPostponed ? [] : bill.obstacles} />
      {isPostponed ? <div className="soft">{proposals.inOtherBill}</div> : null}
      {crossesPeriods ? <div className="soft">{proposals.untilDivided}</div> : null}
      {bill.heldBy === null ? null : <HolderText heldBy={bill.heldBy} />}
      {bill.paymentFailed && bill.heldBy === null ? <div className="soft">{orders.failed}</div> : null}
      {approvalNeededBy(bill) === 'DEDUCTION' ? (
        <>
          <div className="soft marks">{deductions.exceedPreRent}</div>
          <ApproveDeduction partnerBillId={bill.id} />
        </>
      ) : null}
      {stopped === undefined ? null : (
        <>
          <div className="soft marks">
            <ProposalResult check={stopped.check} />
          </div>
          {stopped.check.crossesPeriods ? null : (
            <ApproveProposals bills={[stopped]} label={proposals.approve} button={{ size: 'small' }} />
          )}{' '}
          {stopped.check.excess === '0.00' || bill.platformStationId === null ? null : (
            <DecideButton
              accounts={[
                {
                  platformStationId: bill.platformStationId,
                  ownerId: null,
                  householdName: stopped.household,
                },
              ]}
              reason="BLOCKED"
              month={stopped.month}
              label={decisions.cutOrDivide}
              size="small"
            />
          )}
        </>
      )}
    </>
  );
}
