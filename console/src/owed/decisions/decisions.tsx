/** The decisions about owners' accounts. A second clerk approves or rejects them here, also many at once (OWE-6). */

import { Flex } from 'antd';
import { useState } from 'react';
import { moneyText, sumOf } from '../../../../src/domain/money.ts';
import { signedAmountOf } from '../../../../src/domain/owed/decision-amounts.ts';
import { isSamePerson } from '../../../../src/domain/users/user-name.ts';
import {
  approveOwnerDecisions,
  type OwnerDecision as Decision,
  rejectOwnerDecisions,
  undoOwnerDecision,
} from '../../api/client.ts';
import { optionalReason } from '../../api/optional-reason.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { Amount } from '../../parts/amount.tsx';
import { ExportButtons } from '../../parts/export-buttons.tsx';
import { ChoiceField, StationsFilter } from '../../parts/filter-fields.tsx';
import { Page } from '../../parts/page.tsx';
import { RecordTable, Totals } from '../../parts/record-table.tsx';
import { StateTag, type Tone } from '../../parts/state-tag.tsx';
import { StationCell } from '../../parts/station-cell.tsx';
import { SettlementActions, useKindText } from '../../payments/overpayments/settlements.tsx';
import { useTexts } from '../../texts/language.ts';
import { useHasRole, useMe } from '../../use-has-role.ts';
import { codesOfWarnings } from '../warnings.tsx';
import { AT_ONCE_MAX, DecisionWarnings, hintOf, useOutcomes } from './outcomes.tsx';
import { type DecisionFilters, type DecisionRow, isSettlement, useDecisions } from './use-decisions.ts';

const TONES: Readonly<Record<Decision['status'], Tone>> = {
  PENDING: 'warn',
  APPROVED: 'good',
  REJECTED: 'neutral',
  UNDONE: 'neutral',
};
const WRAPPED = { maxWidth: 240, whiteSpace: 'normal', overflowWrap: 'anywhere' } as const;

/** The two kinds have ids of their own. */
const keyOf = (row: DecisionRow) => (isSettlement(row) ? `settlement ${row.id}` : row.id);

export function DecisionsPage() {
  const { decisions: words, overpayments, filters: labels } = useTexts();
  const [filters, change] = useFilters(['stationSelection', 'status']);
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={
        <ExportButtons
          list="owner-decisions"
          filters={filters}
          also={[{ list: 'overpayment-settlements', filters, name: overpayments.settlements }]}
        />
      }
    >
      <div className="filters">
        <StationsFilter />
        <ChoiceField
          label={labels.state}
          choices={overpayments.statuses}
          value={filters.status}
          onChange={(status) => change({ status })}
        />
      </div>
      <Decisions filters={filters as DecisionFilters} />
    </Page>
  );
}

export function Decisions({ filters }: { filters: DecisionFilters }) {
  const { decisions: words, overpayments: common, filters: labels } = useTexts();
  const query = useDecisions(filters);
  const [tickedIds, setTickedIds] = useState<readonly string[]>([]);
  const rows = query.data?.pages[0]?.items ?? [];
  const pending = rows.flatMap((one) => (one.status === 'PENDING' && !isSettlement(one) ? one : []));
  const ticked = pending.filter(({ id }) => tickedIds.includes(id));
  const canTick = useHasRole('clerk') && pending.length > 1;
  return (
    <RecordTable<DecisionRow>
      query={query}
      label={words.title}
      emptyText={words.empty}
      rowKey={keyOf}
      totals={!query.hasNextPage && <DecisionTotals rows={rows} />}
      {...(canTick && {
        actions: <Verdicts decisions={ticked} isTicked />,
        rowSelection: {
          selectedRowKeys: ticked.map(({ id }) => id),
          onChange: (ids) => setTickedIds(ids.map(String)),
          getCheckboxProps: (one) => ({
            disabled: one.status !== 'PENDING' || isSettlement(one),
            'aria-label': words.tick(one.householdName ?? one.id),
          }),
        },
      })}
      columns={[
        { title: common.household, render: (_, one) => <StationCell {...one} partnerStationNo={null} /> },
        { title: words.kind, render: (_, one) => <Content row={one} /> },
        { title: words.amount, align: 'right', render: (_, one) => <Amount value={signedAmountOf(one)} /> },
        {
          title: common.requestedBy,
          render: (_, one) => (
            <Signature person={one.requestedBy} time={one.createTime} reason={one.reason} />
          ),
        },
        {
          title: words.decidedBy,
          render: (_, one) => (
            <Signature person={one.decidedBy} time={one.decidedTime} reason={one.decisionReason} />
          ),
        },
        {
          title: labels.state,
          render: (_, { status }) => <StateTag tone={TONES[status]}>{common.statuses[status]}</StateTag>,
        },
        {
          align: 'right',
          render: (_, one) => {
            if (isSettlement(one)) return <SettlementActions settlement={one} />;
            return one.status === 'PENDING' ? <Verdicts decisions={[one]} /> : <Undo decision={one} />;
          },
        },
      ]}
    />
  );
}

function DecisionTotals({ rows }: { rows: readonly DecisionRow[] }) {
  const { decisions: words, overpayments } = useTexts();
  const pending = rows.filter(({ status }) => status === 'PENDING').map(signedAmountOf);
  const inForce = { name: words.inForce, amount: moneyText(sumOf(rows.map((one) => one.amountInForce))) };
  const waiting = { name: overpayments.statuses.PENDING, amount: moneyText(sumOf(pending)) };
  return <Totals count={rows.length} sums={pending.length === 0 ? [inForce] : [inForce, waiting]} />;
}

function Content({ row }: { row: DecisionRow }) {
  const { decisions: words, overpayments } = useTexts();
  const formats = useFormats();
  const kindOf = useKindText();
  const lines = isSettlement(row)
    ? [
        `${row.billYearMonth} ${words.reasons.BILL_OVERPAID}`,
        ...row.warnings.map((one) => overpayments.warnings[one]),
      ]
    : [
        ...(row.untilMonth === null ? [] : [words.until(formats.month(row.untilMonth))]),
        ...row.effects,
        ...row.warnings.map(({ message }) => message),
      ];
  return (
    <div style={WRAPPED}>
      {isSettlement(row) ? kindOf(row) : <KindText decision={row} />}
      {lines.map((line) => (
        <div key={line} className="soft">
          {line}
        </div>
      ))}
    </div>
  );
}

function Signature({ person, time, reason }: Record<'person' | 'time' | 'reason', string | null>) {
  const formats = useFormats();
  if (time === null) return '–';
  return (
    <div style={WRAPPED}>
      {person} <span className="soft">{formats.time(time)}</span>
      <div className="soft">{reason}</div>
    </div>
  );
}

function KindText({ decision: { kind, undoesDecisionId } }: { decision: Decision }) {
  const { decisions: words, overpayments } = useTexts();
  return undoesDecisionId === null ? words.kinds[kind] : overpayments.undoing(words.kinds[kind]);
}

function Undo({
  decision: { id, kind, status, undoesDecisionId, hasPendingDecision },
}: {
  decision: Decision;
}) {
  const { decisions: words, overpayments: common } = useTexts();
  if (status !== 'APPROVED' || undoesDecisionId !== null) return null;
  const isAtOnce = kind === 'WAIT';
  if (hasPendingDecision && !isAtOnce) return null;
  return (
    <ActionButton
      role="clerk"
      label={common.undo}
      confirmLabel={isAtOnce ? common.undo : words.request}
      title={words.undoTitle}
      about={
        isAtOnce ? (
          words.undoWaitAbout
        ) : (
          <>
            <p>{words.undoLimit}</p>
            {words.undoAbout}
          </>
        )
      }
      reason="required"
      button={{ size: 'small' }}
      successText={isAtOnce ? words.saved : words.requested}
      run={(reason) => undoOwnerDecision({ path: { id }, body: { reason } })}
    />
  );
}

function Verdicts({ decisions, isTicked = false }: { decisions: readonly Decision[]; isTicked?: boolean }) {
  const { decisions: words, overpayments: common } = useTexts();
  const formats = useFormats();
  const report = useOutcomes();
  const me = useMe()?.name ?? '';
  const isOwn = !isTicked && isSamePerson(me, decisions[0]!.requestedBy);
  const ids = decisions.map(({ id }) => id);
  const about = (
    <Flex vertical gap={8}>
      {ids.length > AT_ONCE_MAX ? <strong>{words.tooMany(formats.count(AT_ONCE_MAX))}</strong> : null}
      {[...Map.groupBy(decisions, (one) => `${one.kind} ${one.undoesDecisionId === null}`)].map(
        ([key, same]) => (
          <div key={key}>
            <strong>
              <KindText decision={same[0]!} />
            </strong>
            {` · ${same.length === 1 ? (same[0]!.householdName ?? same[0]!.platformStationNo) : words.accounts(same.length)} · `}
            <Amount value={moneyText(sumOf(same.map(signedAmountOf)))} />
            <div className="soft">
              {same[0]!.undoesDecisionId === null ? hintOf(words, same[0]!) : words.undoAbout}
            </div>
          </div>
        ),
      )}
      <DecisionWarnings decisions={decisions} />
    </Flex>
  );
  const shared = { role: 'clerk', about, ready: ids.length <= AT_ONCE_MAX } as const;
  const button = { size: isTicked ? 'middle' : 'small', disabled: ids.length === 0 } as const;
  return (
    <Flex gap={8} justify="end" align="center" wrap>
      {isOwn ? (
        <span className="soft">{common.byOther}</span>
      ) : (
        <ActionButton
          {...shared}
          label={isTicked ? words.approveTicked(ids.length) : common.approve}
          confirmLabel={common.approve}
          title={words.approveTitle}
          reason="optional"
          button={{ ...button, type: 'primary' }}
          run={async (reason) => {
            const body = { ids, acceptedWarnings: codesOfWarnings(decisions), ...optionalReason(reason) };
            report((await approveOwnerDecisions({ body, throwOnError: true })).data, decisions, words.saved);
          }}
        />
      )}
      <ActionButton
        {...shared}
        label={isTicked ? words.rejectTicked(ids.length) : isOwn ? common.withdraw : common.reject}
        confirmLabel={isOwn ? common.withdraw : common.reject}
        title={common.rejectTitle}
        reason="required"
        button={button}
        run={async (reason) => {
          const body = { ids, reason };
          report((await rejectOwnerDecisions({ body, throwOnError: true })).data, decisions, words.saved);
        }}
      />
    </Flex>
  );
}
