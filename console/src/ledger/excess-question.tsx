/** Asks what a bill's large excess is, and offers a supplementary payment for due months without a bill (VER-33). */
import { Alert, Checkbox, Flex, Radio } from 'antd';
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import {
  EXCESS_ADVICE,
  EXCESS_MEANINGS,
  type ExcessAdvice,
  type ExcessMeaning,
} from '../../../src/domain/ledger/large-excess.ts';
import { moneyText, sumOf } from '../../../src/domain/money.ts';
import { type LargeExcess, requestOwnerDecisions } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { useOutcomes } from '../owed/decisions/outcomes.tsx';
import { useTexts } from '../texts/language.ts';

export interface ExcessAnswer {
  readonly meaning: ExcessMeaning | null;
  readonly paysUnbilled: boolean;
}

export const NO_ANSWER: ExcessAnswer = { meaning: null, paysUnbilled: false };

interface Props {
  readonly bills: readonly LargeExcess[];
  /** The number of all such bills, if only the first ones are listed. */
  readonly count?: number;
  readonly answer: ExcessAnswer;
  readonly disabled?: boolean;
  readonly onChange: (answer: ExcessAnswer) => void;
}

export function ExcessQuestion({
  bills,
  count = bills.length,
  answer,
  disabled = false,
  onChange,
}: Props): ReactNode {
  const { excess: words, reasonIsShown } = useTexts().verifying;
  const formats = useFormats();
  if (bills.length === 0) return null;
  const hasOtherMonths = answer.meaning === 'OTHER_MONTHS';
  const owners = listUnbilledOwners(bills);
  const title = count === 1 ? words.ofOne : words.ofMany(formats.count(count));
  const lineOf = ({ householdName, partnerStationNo, billYearMonth, ...bill }: LargeExcess) => (
    <div key={bill.partnerBillId}>
      <Link to={`/own-stations/${bill.platformStationId}`} style={{ textDecoration: 'underline' }}>
        {householdName ?? partnerStationNo}
      </Link>{' '}
      ·{' '}
      {words.rents(formats.month(billYearMonth), formats.money(bill.rent), formats.money(bill.platformRent))}
      {hasOtherMonths && bill.unbilled !== null
        ? ` · ${words.withoutBill(formats.months(bill.unbilled.months), formats.money(bill.unbilled.amount))}`
        : null}
    </div>
  );
  const adviceOf = (advice: ExcessAdvice) => {
    const names = bills
      .filter((one) => one.advice === advice)
      .map((one) => one.householdName ?? one.partnerStationNo);
    return names.length === 0 ? null : (
      <span key={advice}>
        {count > 1 ? `${[...new Set(names)].join(' · ')} — ` : null}
        {words.advice[advice]}
      </span>
    );
  };
  const details = (
    <Flex vertical gap={8}>
      <div style={{ maxHeight: '25vh', overflow: 'auto' }}>{bills.map(lineOf)}</div>
      {count > bills.length ? <span>{words.onlyFirst(formats.count(bills.length))}</span> : null}
      {count > 1 ? <span>{words.oneAnswer}</span> : null}
      <Radio.Group
        vertical
        name="excess"
        aria-label={title}
        disabled={disabled}
        value={answer.meaning}
        onChange={({ target }) => onChange({ ...NO_ANSWER, meaning: target.value })}
        options={EXCESS_MEANINGS.map((value) => ({
          value,
          label: (
            <>
              <strong>{words.meanings[value]}</strong>
              <div>{words.effects[value]}</div>
            </>
          ),
        }))}
      />
      {hasOtherMonths ? EXCESS_ADVICE.map(adviceOf) : null}
      {hasOtherMonths && owners.length > 0 ? (
        <Checkbox
          checked={answer.paysUnbilled}
          disabled={disabled}
          onChange={({ target }) => onChange({ ...answer, paysUnbilled: target.checked })}
        >
          {words.payUnbilled(formats.money(moneyText(sumOf(owners.map((one) => one.unbilled!.amount)))))}
        </Checkbox>
      ) : null}
      {hasOtherMonths ? <strong>{reasonIsShown}</strong> : null}
    </Flex>
  );
  return <Alert type="warning" role="note" title={<strong>{title}</strong>} description={details} />;
}

/** @returns a function that requests the supplementary payments, if the answer asks for them */
export function useUnbilledRequest(): (
  bills: readonly LargeExcess[],
  answer: ExcessAnswer,
  reason: string,
) => Promise<void> {
  const { decisions: words } = useTexts();
  const formats = useFormats();
  const report = useOutcomes();
  return async (bills, { paysUnbilled }, reason) => {
    const owners = listUnbilledOwners(bills);
    if (!paysUnbilled || owners.length === 0) return;
    const accounts = owners.map(({ platformStationId, ownerId, unbilled }) => ({
      platformStationId,
      ownerId,
      amount: unbilled!.amount,
    }));
    const body = { kind: 'PAY', partReason: 'NO_BILL', reason, accounts } as const;
    const { data } = await requestOwnerDecisions({ body, throwOnError: true });
    const sum = moneyText(sumOf(data.items.map(({ decision }) => decision?.amount)));
    report(data, owners, words.requestedSum(formats.money(sum)));
  };
}

/** Two bills of one owner name the same unbilled rent. */
function listUnbilledOwners(bills: readonly LargeExcess[]): LargeExcess[] {
  const unbilled = bills.filter((bill) => bill.unbilled !== null);
  return [...new Map(unbilled.map((bill) => [`${bill.platformStationId} ${bill.ownerId}`, bill])).values()];
}
