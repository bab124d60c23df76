/** The dialog in which a clerk asks for a decision about one owner's account, or about many (OWE-6). */

import { useQuery } from '@tanstack/react-query';
import { Alert, Flex, Radio } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { amount, moneyText, sumOf } from '../../../src/domain/money.ts';
import { besideReason, totalOf } from '../../../src/domain/owed/balances.ts';
import { DECISION_KINDS, type DecisionKind, type OwedReason } from '../../../src/domain/owed/owed-words.ts';
import { DECIDED_REASONS } from '../../../src/domain/owed/plan-decision.ts';
import { type DecisionOption, requestOwnerDecisions, showStationAccountsOptions } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { SelectField, TextField } from '../parts/field.tsx';
import { MonthField } from '../parts/filter-fields.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { useTexts } from '../texts/language.ts';
import { AT_ONCE_MAX, hintOf, useOutcomes } from './decisions/outcomes.tsx';
import { isSettlement, useDecisions } from './decisions/use-decisions.ts';
import { OwnerWarnings } from './warnings.tsx';

const AMOUNT = /^\d{1,16}(\.\d{1,2})?$/;

interface Account {
  readonly platformStationId: string;
  /** Null: the owner of the bill in `month`. */
  readonly ownerId: string | null;
  /** Names the account if it is refused. */
  readonly householdName?: string | null;
}

interface DecideProps {
  readonly accounts: readonly Account[];
  /** Only the open items with this reason. */
  readonly reason: OwedReason | null;
  /** Only cutting or dividing the bill of this month. */
  readonly month?: string;
  readonly label?: string;
  readonly size?: 'small' | 'middle';
  readonly onSaved?: () => void;
}

/** For many accounts, a choice has no amount and no effects. */
type Choice = Pick<DecisionOption, 'kind' | 'partReason' | 'month'> &
  Partial<DecisionOption & { readonly ownerId: string }>;

const keyOf = ({ kind, partReason, month }: Choice) => [kind, partReason, month].join();

/** A bill is cut if it asks for too much, which blocks its rent, or to recover a debt. */
function fits(kind: DecisionKind, reason: OwedReason | null): boolean {
  if (reason === null) return true;
  return kind === 'CUT' || kind === 'DIVIDE'
    ? reason === 'BLOCKED' || (kind === 'CUT' && reason === 'PAID_TOO_MUCH')
    : DECIDED_REASONS[kind].includes(reason);
}

export function DecideButton({ accounts, reason, month, label, size = 'middle', onSaved }: DecideProps) {
  const { decisions: words } = useTexts();
  const formats = useFormats();
  const report = useOutcomes();
  // The list may reload behind the dialog. The request is for the accounts with which the dialog was opened.
  const [shown, setShown] = useState(accounts);
  const [choice, setChoice] = useState<Choice | null>(null);
  // Null until the clerk types: the field then shows the highest possible amount.
  const [typed, setTyped] = useState<string | null>(null);
  const [untilMonth, setUntilMonth] = useState<string | null>(null);
  const limit = choice?.kind === 'WAIT' ? undefined : choice?.amount;
  const asked = typed ?? limit ?? '';
  const isValid =
    limit === undefined ||
    (AMOUNT.test(asked) && !amount(asked).isZero() && !amount(asked).greaterThan(limit));
  const choose = (chosen: Choice | null) => {
    setChoice(chosen);
    setTyped(null);
  };
  const save = async (why: string) => {
    const { kind, partReason, month: billMonth, ownerId: ownerOfChoice } = choice!;
    const body = {
      kind,
      reason: why,
      ...(partReason !== null && { partReason }),
      ...(kind === 'WAIT' && { untilMonth: untilMonth! }),
      accounts: shown.map(({ platformStationId, ownerId }) => ({
        platformStationId,
        ownerId: ownerId ?? ownerOfChoice!,
        ...(limit !== undefined && { amount: asked }),
        ...(billMonth !== null && { month: billMonth }),
      })),
    };
    const { data } = await requestOwnerDecisions({ body, throwOnError: true });
    const sum = formats.money(moneyText(sumOf(data.items.map(({ decision }) => decision?.amount))));
    report(data, shown, kind === 'WAIT' ? words.saved : words.requestedSum(sum));
    onSaved?.();
  };
  const ofMany = DECISION_KINDS.filter((kind) => fits(kind, reason)).map((kind) => ({
    kind,
    partReason: DECIDED_REASONS[kind].length === 0 ? null : reason,
    month: null,
  }));
  const fields = (
    <Flex vertical gap={12}>
      {shown.length > AT_ONCE_MAX ? <strong>{words.tooMany(formats.count(AT_ONCE_MAX))}</strong> : null}
      {shown.length > 1 ? <Alert type="info" showIcon title={words.manyAbout} /> : null}
      {shown.length === 1 ? (
        <ChoicesOfOne account={shown[0]!} reason={reason} month={month} value={choice} onChange={choose} />
      ) : (
        <Choices choices={ofMany} value={choice} onChange={choose} />
      )}
      {limit === undefined ? null : choice?.allowedAmounts ? (
        <SelectField<string>
          label={words.amount}
          hint={words.wholeMonths}
          value={asked}
          options={choice.allowedAmounts.map((value) => ({ value, label: formats.money(value) }))}
          onChange={setTyped}
        />
      ) : (
        <TextField
          label={words.amount}
          hint={words.atMost(formats.money(limit))}
          prefix="¥"
          inputMode="decimal"
          isWrong={!isValid}
          value={typed ?? limit}
          onChange={setTyped}
        />
      )}
      {choice?.kind === 'WAIT' ? (
        <MonthField label={words.untilMonth} value={untilMonth ?? undefined} onChange={setUntilMonth} />
      ) : null}
    </Flex>
  );
  const isComplete = choice !== null && isValid && (choice.kind !== 'WAIT' || untilMonth !== null);
  return (
    <ActionButton
      role="clerk"
      label={label ?? words.decide}
      confirmLabel={choice?.kind === 'WAIT' ? words.kinds.WAIT : words.request}
      title={shown.length === 1 ? words.oneTitle(shown[0]!.householdName) : words.manyTitle(shown.length)}
      about={fields}
      width={600}
      reason="required"
      ready={isComplete && shown.length <= AT_ONCE_MAX}
      button={{ size, disabled: accounts.length === 0 }}
      onOpen={() => {
        setShown(accounts);
        choose(null);
        setUntilMonth(null);
      }}
      run={save}
    />
  );
}

interface ChoiceProps {
  readonly value: Choice | null;
  readonly onChange: (choice: Choice) => void;
}

type OneProps = ChoiceProps & { account: Account; reason: OwedReason | null; month: string | undefined };

function ChoicesOfOne({ account, reason, month, ...chosen }: OneProps) {
  const { decisions: words } = useTexts();
  const formats = useFormats();
  const path = { id: account.platformStationId };
  const query = useQuery({ ...showStationAccountsOptions({ path }), staleTime: 0 });
  const decided =
    useDecisions({ platformStationId: path.id, status: 'APPROVED' }).data?.pages[0]?.items ?? [];
  const isOffered = (one: DecisionOption) =>
    fits(one.kind, reason) &&
    (reason ?? one.partReason) === (one.partReason ?? reason) &&
    one.month === (month ?? one.month);
  return (
    <Loaded query={query}>
      {({ accounts, isFilling }) => {
        const own = accounts.filter(({ ownerId }) => ownerId === (account.ownerId ?? ownerId));
        const choices = own.flatMap(({ ownerId, options }) =>
          options.filter(isOffered).map((one) => ({ ...one, ownerId })),
        );
        if (isFilling) return <Alert type="info" showIcon title={words.filling} />;
        const [owner] = own;
        const isWaiting = own.some((one) => one.hasPendingDecision);
        const entersBill = chosen.value?.kind === 'PAY' && chosen.value.partReason === 'NO_BILL';
        const advance = owner?.parts.find((item) => item.reason === 'ADVANCE');
        const writtenOff = decided.filter(
          (one) =>
            !isSettlement(one) &&
            one.kind === 'WRITTEN_OFF' &&
            one.ownerId === owner?.ownerId &&
            one.undoesDecisionId === null,
        );
        return (
          <>
            {isWaiting ? <Alert type="info" showIcon title={words.otherWaits} /> : null}
            {isWaiting && choices.length === 0 ? null : <Choices choices={choices} {...chosen} />}
            <OwnerWarnings
              warnings={
                choices.find((one) => chosen.value && keyOf(one) === keyOf(chosen.value))?.warnings ?? []
              }
            />
            {choices.length === 0 && month === undefined ? (
              <Link to={`/own-stations/${path.id}`}>{words.toHousehold}</Link>
            ) : null}
            {chosen.value?.kind === 'PAY' && writtenOff.length > 0 ? (
              <Alert
                type="warning"
                showIcon
                title={words.wasWrittenOff(formats.money(totalOf(writtenOff)))}
              />
            ) : null}
            {entersBill && advance ? (
              <Alert
                type="warning"
                showIcon
                title={words.openAdvance(formats.money(besideReason('ADVANCE', advance.amount)))}
              />
            ) : null}
          </>
        );
      }}
    </Loaded>
  );
}

function Choices({ choices, value, onChange }: ChoiceProps & { readonly choices: readonly Choice[] }) {
  const { decisions: words } = useTexts();
  const formats = useFormats();
  if (choices.length === 0) return <Alert type="info" showIcon title={words.nothingFits} />;
  const options = choices.map((one) => {
    const subject =
      one.partReason === null ? one.month && formats.month(one.month) : words.reasons[one.partReason];
    const label = (
      <>
        <strong>{words.kinds[one.kind]}</strong>
        {one.amount === undefined ? null : ` · ${subject} ${formats.money(one.amount)}`}
        <div className="soft">{hintOf(words, one)}</div>
        {one.bills?.length || (one.partReason === 'NO_BILL' && one.effects) ? (
          <div className="soft">{one.effects!.slice(-one.bills!.length).join(' · ')}</div>
        ) : null}
      </>
    );
    return { value: keyOf(one), label };
  });
  return (
    <Radio.Group
      vertical
      name="decision"
      aria-label={words.kind}
      value={value && keyOf(value)}
      onChange={(event) => onChange(choices.find((one) => keyOf(one) === event.target.value)!)}
      options={options}
    />
  );
}
