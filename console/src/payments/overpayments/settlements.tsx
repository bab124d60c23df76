/** A settlement of an overpaid bill in the list of decisions. A second clerk approves or rejects it there. */

import { useQuery } from '@tanstack/react-query';
import { Flex } from 'antd';
import { useState } from 'react';
import { isSamePerson } from '../../../../src/domain/users/user-name.ts';
import {
  approveOverpaymentSettlement,
  rejectOverpaymentSettlement,
  type OverpaymentSettlement as Settlement,
  showOffsetMonthsOptions,
  undoOverpaymentSettlement,
} from '../../api/client.ts';
import { optionalReason } from '../../api/optional-reason.ts';
import { RefusedError } from '../../api/refused-error.ts';
import { useFormats } from '../../formats.ts';
import { OwnerWarnings } from '../../owed/warnings.tsx';
import { ActionButton } from '../../parts/action-button.tsx';
import { useTexts } from '../../texts/language.ts';
import { useMe } from '../../use-has-role.ts';
import { OffsetWarnings } from './settle-overpayment.tsx';

export function useKindText(): (settlement: Settlement) => string {
  const { overpayments: words } = useTexts();
  const formats = useFormats();
  return ({ kind, offsetMonth, undoesSettlementId }) => {
    const text = offsetMonth === null ? words.kinds[kind] : words.offsetAgainst(formats.month(offsetMonth));
    return undoesSettlementId === null ? text : words.undoing(text);
  };
}

export function SettlementActions({ settlement }: { settlement: Settlement }) {
  const { overpayments: words } = useTexts();
  const formats = useFormats();
  const kindOf = useKindText();
  const { id, status, requestedBy } = settlement;
  const isOwn = isSamePerson(useMe()?.name ?? '', requestedBy);
  if (settlement.hasPendingUndo) return null;
  if (status === 'APPROVED' && settlement.undoesSettlementId === null)
    return (
      <ActionButton
        role="clerk"
        label={words.undo}
        confirmLabel={words.request}
        title={words.undoTitle}
        about={words.undoAbout}
        reason="required"
        button={{ size: 'small' }}
        successText={words.requested}
        run={(reason) => undoOverpaymentSettlement({ path: { id }, body: { reason } })}
      />
    );
  if (status !== 'PENDING') return null;
  const summary = words.summary(
    kindOf(settlement),
    formats.money(settlement.amount),
    requestedBy,
    settlement.reason,
  );
  return (
    <Flex gap={8} justify="end" align="center">
      {isOwn ? (
        <span className="soft">{words.byOther}</span>
      ) : (
        <Approve settlement={settlement} summary={summary} />
      )}
      <ActionButton
        role="clerk"
        label={isOwn ? words.withdraw : words.reject}
        title={words.rejectTitle}
        about={summary}
        reason="required"
        button={{ size: 'small' }}
        run={(reason) => rejectOverpaymentSettlement({ path: { id }, body: { reason } })}
      />
    </Flex>
  );
}

/** The month of an offset may have changed since the request, so its warnings are read when the dialog opens. */
function Approve({ settlement, summary }: { settlement: Settlement; summary: string }) {
  const { overpayments: words } = useTexts();
  const formats = useFormats();
  const { id, partnerBillId, offsetMonth, householdName, partnerStationNo } = settlement;
  const isOffset = offsetMonth !== null && settlement.undoesSettlementId === null;
  const months = useQuery({ ...showOffsetMonthsOptions({ path: { partnerBillId } }), enabled: false });
  const target = isOffset ? months.data?.months.find((one) => one.billYearMonth === offsetMonth) : undefined;
  const recovers = settlement.kind !== 'WRITTEN_OFF' && settlement.undoesSettlementId === null;
  const ofAccount = (recovers && months.data?.warnings) || [];
  // Only the approval itself finds some warnings that have come up since the request.
  const [refusedFor, setRefusedFor] = useState<Settlement['warnings']>([]);
  const ofLaterBills = ofAccount.flatMap(({ code }) => (code === 'MAY_BE_CORRECTED_LATER' ? code : []));
  const acceptedWarnings = [
    ...new Set([...(target?.warnings ?? settlement.warnings), ...ofLaterBills, ...refusedFor]),
  ];
  const warnings = acceptedWarnings.filter((one) => !ofAccount.some(({ code }) => code === one));
  const approve = async (reason: string) => {
    try {
      await approveOverpaymentSettlement({
        path: { id },
        body: { ...optionalReason(reason), acceptedWarnings },
      });
    } catch (error) {
      if (error instanceof RefusedError && error.code === 'NEW_WARNINGS')
        setRefusedFor(error.members.warnings as Settlement['warnings']);
      throw error;
    }
  };
  return (
    <ActionButton
      role="clerk"
      label={words.approve}
      title={words.approveTitle(
        householdName ?? partnerStationNo ?? '',
        formats.month(settlement.billYearMonth),
      )}
      about={
        <Flex vertical gap={12}>
          {summary}
          <OwnerWarnings warnings={ofAccount} />
          <OffsetWarnings warnings={warnings} />
        </Flex>
      }
      reason="optional"
      ready={!months.isFetching}
      button={{ size: 'small', type: 'primary' }}
      onOpen={() => recovers && months.refetch()}
      run={approve}
    />
  );
}
