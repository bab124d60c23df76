/** The audit of an order: its concerns, the results so far, and the auditor's decision (AUD-2 to AUD-4). */
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Alert, Card, Checkbox, Flex } from 'antd';
import { useState } from 'react';
import { isAmong } from '../../../../src/domain/payments/audit/approvers.ts';
import { isErrandOf } from '../../../../src/domain/payments/orders/order-step.ts';
import type { AuditDecision } from '../../../../src/domain/payments/orders/payment-submit.ts';
import { type ConcernReason, type PaymentOrderDetail, takeAuditResult } from '../../api/client.ts';
import { optionalReason } from '../../api/optional-reason.ts';
import { optionalPartnerReason, PartnerReasonField } from '../../events/partner-reason-field.tsx';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { ConfirmButton } from '../../parts/confirm-button.tsx';
import { TextField } from '../../parts/field.tsx';
import { StateTag } from '../../parts/state-tag.tsx';
import { useTexts } from '../../texts/language.ts';
import { useMe } from '../../use-has-role.ts';
import { isPreviewOfOtherOrder, LeftOutBills, listPreviewOptions } from '../lists/list-preview.tsx';
import { newEventId, type ResultsProps } from '../results/order-results.tsx';
import { AuditorNotice } from './auditor-notice.tsx';
import { ConcernList } from './concerns.tsx';

/** `isBrief`: the order's bills are not on this page. */
type AuditProps = ResultsProps & { readonly isBrief?: boolean };

export function AuditCard(props: ResultsProps) {
  const { auditing: words } = useTexts();
  const { order } = props;
  if (order.step !== 'AUDIT' && order.audits.length === 0 && !order.concerns?.leftOff.length)
    return <AuditorNotice order={order} />;
  return (
    <Card size="small" title={words.title}>
      <Audit {...props} />
    </Card>
  );
}

export function Audit(props: AuditProps) {
  const { auditing: words, listPreview } = useTexts();
  const formats = useFormats();
  const me = useMe();
  const { order, versionId, isBrief } = props;
  const { concerns, next, audits } = order;
  const isAuditor = next?.errand === 'AUDIT' && me?.roles.includes('clerk') && isErrandOf(next, me.name);
  const orderId = isBrief ? order.id : undefined;
  const proof = concerns?.provenUnpaid;
  const isPending = order.step === 'AUDIT';
  const isAhead = isPending || (next?.errand === 'MAKE_LIST' && order.paymentList === null);
  const preview = useQuery({ ...listPreviewOptions(order.id), enabled: isAhead });
  const { leftOut, newConcerns = [] } = (isAhead && preview.data) || {};
  const isPlain = !isAhead || (leftOut?.length === 0 && newConcerns.length === 0);
  return (
    <Flex vertical gap={12}>
      {concerns?.leftOff.length ? (
        <Alert
          type="warning"
          showIcon
          title={words.leftOff}
          description={<ConcernList sums={concerns.leftOff} orderId={orderId} />}
        />
      ) : null}
      <Results order={order} />
      <AuditorNotice order={order} />
      {concerns === null ? words.notGathered : null}
      {concerns?.reasons.length === 0 && concerns.leftOff.length === 0 && isPlain ? words.noConcerns : null}
      {isAhead ? (
        <LeftOutBills
          orderId={order.id}
          query={preview}
          ticked={isAuditor ? props.bills : []}
          advice={isPending ? listPreview.beforeApproval : listPreview.afterApproval}
        />
      ) : null}
      {isAuditor && newConcerns.length > 0 ? (
        <Alert
          type="warning"
          showIcon
          title={words.newConcerns(newConcerns.map((one) => words.reasons[one]))}
        />
      ) : null}
      {proof ? (
        <Alert
          type="info"
          showIcon
          title={words.provenUnpaid(formats.count(proof.bills), formats.day(`${proof.untilDay}T12:00+08:00`))}
        />
      ) : null}
      {isAuditor ? (
        <Decision key={`${versionId} ${audits.length}`} {...props} isChecking={preview.isPending} />
      ) : (
        <ConcernList sums={concerns?.reasons ?? []} terms={concerns?.changedTerms} orderId={orderId} />
      )}
    </Flex>
  );
}

function Results({ order: { audits, next } }: { order: PaymentOrderDetail }) {
  const { auditing: words } = useTexts();
  const formats = useFormats();
  return audits.map(({ actor, result, time, excluded }) => (
    <div key={actor + time}>
      <StateTag tone={result === 'APPROVED' ? 'good' : 'bad'}>{words.results[result]}</StateTag> {actor} ·{' '}
      {formats.time(time)}
      {excluded.length === 0 ? null : ` · ${words.excluded(formats.count(excluded.length))}`}
      {next?.errand === 'AUDIT' && isAmong(next.people, actor) ? ` · ${words.lapsed}` : null}
    </div>
  ));
}

/** With an approval, the ticked bills are unqualified and leave the order. */
function Decision({
  order,
  versionId,
  bills,
  onSaved,
  isBrief,
  isChecking,
}: AuditProps & { isChecking: boolean }) {
  const { auditing: words } = useTexts();
  const formats = useFormats();
  const queries = useQueryClient();
  const { factCount = 0, reasons: sums = [] } = order.concerns ?? {};
  // A tick counts only for the facts that were shown at that time.
  const [ticks, setTicks] = useState({ factCount, reasons: [] as ConcernReason[] });
  const reasons = ticks.factCount === factCount ? ticks.reasons : [];
  const [why, setWhy] = useState('');
  const [partnerReason, setPartnerReason] = useState('');
  const [eventId] = useState(newEventId);
  const decide = async (result: AuditDecision, reason: string) => {
    const unqualifiedBills = (result === 'APPROVED' ? bills : []).map(({ orderBillId }) => ({
      orderBillId,
      reason: why.trim(),
      ...optionalPartnerReason(partnerReason),
    }));
    const body = {
      eventId,
      paymentOrderVersionId: versionId,
      result,
      unqualifiedBills,
      confirmed: { factCount, reasons },
      ...optionalReason(reason),
    };
    await takeAuditResult({ path: { id: order.id }, body }).catch((error: unknown) => {
      void queries.invalidateQueries();
      throw error;
    });
    onSaved();
  };
  const boxOf = (reason: ConcernReason) => (
    <Checkbox
      aria-label={`${words.confirmed}: ${words.reasons[reason]}`}
      checked={reasons.includes(reason)}
      onChange={({ target }) =>
        setTicks({
          factCount,
          reasons: target.checked ? [...reasons, reason] : reasons.filter((one) => one !== reason),
        })
      }
    >
      {words.confirmed}
    </Checkbox>
  );
  const isConfirmed = sums.every(({ reason }) => reasons.includes(reason));
  const exclusion = (
    <>
      <TextField
        label={words.unqualified(formats.count(bills.length))}
        hint={words.unqualifiedReason}
        maxLength={255}
        value={why}
        onChange={setWhy}
      />
      <PartnerReasonField value={partnerReason} onChange={setPartnerReason} />
    </>
  );
  return (
    <>
      <ConcernList
        sums={sums}
        terms={order.concerns?.changedTerms}
        boxOf={boxOf}
        orderId={isBrief ? order.id : undefined}
      />
      <ConfirmButton
        role="clerk"
        label={words.approve}
        about={
          bills.length > 0 ? (
            exclusion
          ) : (
            <span className="soft">
              {isConfirmed ? null : words.confirmEach}
              {isBrief ? null : words.unqualifiedHint}
            </span>
          )
        }
        reason="none"
        disabled={isChecking || !isConfirmed || (bills.length > 0 && why.trim() === '')}
        run={(reason) => decide('APPROVED', reason)}
        keeps={(query) => isPreviewOfOtherOrder(query, order.id)}
      >
        <ActionButton
          role="clerk"
          label={words.reject}
          title={words.rejectTitle}
          about={words.rejectAbout}
          reason="required"
          danger
          run={(reason) => decide('REJECTED', reason)}
        />
      </ConfirmButton>
    </>
  );
}
