/** The facts by which a clerk judges a bill: both sides, the partner's details, the last push, and earlier verdicts. */
import { Descriptions, Flex } from 'antd';
import { BILL_DETAILS, describePushChange, describeValue } from '../../../src/domain/ledger/push-changes.ts';
import { FIELD_WORDS } from '../../../src/domain/pushes/pushed-field-words.ts';
import type { PartnerBill, VerifiedDespite } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { Amount } from '../parts/amount.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { useLanguage, useTexts } from '../texts/language.ts';
import { BothSides, differsOnlyBesideRent, OtherAmounts } from './both-sides.tsx';
import { PlanOfOurBill } from './plan-of-bill.tsx';
import { ProposalSum } from './proposal-sum.tsx';

export function BillFacts({ bill }: { bill: PartnerBill }) {
  const { language, texts } = useLanguage();
  const { verifying: words } = texts;
  const formats = useFormats();
  return (
    <Flex gap={24} wrap align="flex-start">
      {bill.comparison === null ? (
        <span>{words.notCompared}</span>
      ) : (
        <BothSides sides={bill.comparison} bill={bill} lacksProposal={bill.preRent === null} />
      )}
      {bill.proposalCheck === null ? null : <ProposalSum check={bill.proposalCheck} />}
      <Flex vertical gap={8} style={{ flex: '1 1 320px', whiteSpace: 'normal' }}>
        <PlanOfOurBill bill={bill} />
        <Descriptions
          size="small"
          column={2}
          items={BILL_DETAILS.filter((name) => bill[name] !== null && bill[name] !== false).map((name) => ({
            key: name,
            label: FIELD_WORDS[name][language],
            span: name === 'reason' || name === 'remark' ? 'filled' : 1,
            children: describeValue(name, bill[name], language),
          }))}
        />
        <div>
          <span className="soft">{words.lastPush(formats.time(bill.lastPushTime))}</span>
          {bill.lastPushChanges?.length === 0 ? <div>{words.nothingChanged}</div> : null}
          <PushChanges bill={bill} />
        </div>
      </Flex>
    </Flex>
  );
}

/** The amount that the partner proposes to pay. With the basis RENT, `preRent` is an advance, and is not shown here. */
export function Proposal({ bill }: { bill: Pick<PartnerBill, 'paymentBasis' | 'preRent'> }) {
  const { proposals: words } = useTexts();
  if (bill.paymentBasis === 'RENT') return <Amount value={null} />;
  return bill.preRent === null ? words.none : <Amount value={bill.preRent} />;
}

export function PushChanges({ bill }: { bill: PartnerBill }) {
  const { language } = useLanguage();
  return bill.lastPushChanges?.map((change) => (
    <div key={change.field}>{describePushChange(change, language, bill.paymentBasis)}</div>
  ));
}

/** All that is known about a bill's verdict, beyond the verdict itself. */
export function VerdictMarks({ bill }: { bill: PartnerBill }) {
  const { verifying: words, bulk, partnerReason } = useTexts();
  const formats = useFormats();
  const { lostVerification: lost, rejectedBefore: rejected, preRentApproval: approval } = bill;
  const isRejected = bill.partnerQueryStatus === 'UNQUALIFIED';
  return (
    <div className="marks">
      {lost === null ? null : <div className="soft">{bulk.lostVerifications[lost]}</div>}
      {bill.verifiedByRule ? <div className="soft">{words.byRule}</div> : null}
      {isRejected ? <div className="soft">{bill.unqualifiedReason}</div> : null}
      {bill.partnerReason === null ? null : (
        <div className="soft">{partnerReason.given(bill.partnerReason)}</div>
      )}
      {rejected === null || isRejected ? null : (
        <div>
          <StateTag tone="bad">{words.rejectedBy[rejected.by]}</StateTag>
          <div className="soft">
            {[formats.day(rejected.at), rejected.reason].filter(Boolean).join(' · ')}
          </div>
        </div>
      )}
      {approval === null ? null : (
        <div className="soft">{words.deductionApproved(approval.by, approval.reason)}</div>
      )}
      {bill.askedAgain ? <div className="soft">{words.askedAgain}</div> : null}
      {bill.enteredByUs ? (
        <div>
          <StateTag tone="warn">{words.enteredByUs}</StateTag>
        </div>
      ) : null}
      {bill.ourAmounts === null ? (
        <DespiteDifference despite={bill.verifiedDespite} />
      ) : (
        <div>
          <StateTag tone="warn">{words.byOurRent(formats.money(bill.ourAmounts.rent))}</StateTag>
          <div className="soft">
            {[bill.verifiedDespite?.verifiedBy, bill.verifiedDespite?.reason].filter(Boolean).join(' · ')}
          </div>
        </div>
      )}
      <ProposalApproved approval={bill.proposalApproval} />
      {bill.cutTo === null ? null : (
        <div>
          <StateTag tone="warn">{words.cutTo(formats.money(bill.cutTo))}</StateTag>
        </div>
      )}
      {bill.raisedTo === null ? null : (
        <div>
          <StateTag tone="warn">{words.raisedTo(formats.money(bill.raisedTo))}</StateTag>
        </div>
      )}
    </div>
  );
}

export function ProposalApproved({ approval }: { approval: PartnerBill['proposalApproval'] }) {
  const { proposals: words } = useTexts();
  const formats = useFormats();
  if (approval === null) return null;
  const { by, at, reason, excess, keepsExcess } = approval;
  const isEarly = excess === '0.00';
  return (
    <div className="marks">
      <StateTag tone="warn">{isEarly ? words.approvedEarly : words.approvedExcess}</StateTag>
      {isEarly ? null : (
        <div>{(keepsExcess ? words.keptExcess : words.exceedsBy)(formats.money(excess))}</div>
      )}
      <div className="soft">{[by, formats.day(at), reason].join(' · ')}</div>
    </div>
  );
}

export function DespiteDifference({ despite }: { despite: VerifiedDespite | null }) {
  const { verifying: words, differences } = useTexts();
  const formats = useFormats();
  if (despite === null) return null;
  const { status, partnerRent, platformRent, verifiedBy, verifiedTime, reason } = despite;
  const theirs = formats.money(partnerRent);
  const rents =
    status === 'PARTNER_ONLY' ? words.onlyTheirs(theirs) : words.rents(theirs, formats.money(platformRent));
  return (
    <div className="marks">
      <StateTag tone="warn">{words.despite}</StateTag>
      <div>{differsOnlyBesideRent(despite) ? differences.sameRent : rents}</div>
      <OtherAmounts sides={despite} />
      <div className="soft">
        {[verifiedBy, verifiedTime && formats.day(verifiedTime), reason].filter(Boolean).join(' · ')}
      </div>
    </div>
  );
}
