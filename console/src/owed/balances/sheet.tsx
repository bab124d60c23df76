/** "What we owe" on paper (BAL-8). */

import { moneyText, sumOf } from '../../../../src/domain/money.ts';
import { type Age, type Direction, DUES, type Due } from '../../../../src/domain/owed/balances.ts';
import { type OwedReason, REASONS_OF_RENT } from '../../../../src/domain/owed/owed-words.ts';
import type { OwnerBalance, OwnerBalanceSums } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { AmountCell, AmountHeadings } from '../../reports/report-parts.tsx';
import { ReportSheet } from '../../reports/report-sheet.tsx';
import { useTexts } from '../../texts/language.ts';
import { DUE_FIELDS, type OwnerFilters } from './figures.tsx';
import { keyOf, numberOf, reasonsOf } from './owners.tsx';

interface SheetProps {
  readonly sums: OwnerBalanceSums;
  readonly owners: readonly OwnerBalance[];
  /** False: the list has further owners. */
  readonly isWhole: boolean;
  readonly filters: OwnerFilters;
  readonly madeTime: string;
}

export function BalancesSheet({ sums, owners, isWhole, filters, madeTime }: SheetProps) {
  const { ownerBalances: words } = useTexts();
  const formats = useFormats();
  const { partnerOrgId, projectCompanyId, direction, reason, age, due } = filters;
  const scope = [
    partnerOrgId && (sums.byPartner[0]?.partnerName ?? owners[0]?.partnerName ?? partnerOrgId),
    projectCompanyId &&
      (sums.byPayingAccount[0]?.projectCompanyName ?? owners[0]?.projectCompanyNames[0] ?? projectCompanyId),
  ];
  const ofList = [
    direction && words.directions[direction as Direction],
    reason && words.reasons[reason as OwedReason],
    age && words.ages[age as Age],
    due && words.dues[due as Due],
    filters.earnedIn && formats.month(filters.earnedIn),
    filters.unasked && words.unasked,
    filters.openWork && words.openWork,
    filters.platformStationId && words.oneStation,
    filters.stationSelection && words.someStations,
  ];
  const line = (title: string, amounts: readonly (readonly [string, string | undefined])[]) => {
    const parts = amounts.flatMap(([name, one]) =>
      Number(one ?? 0) === 0 ? [] : `${name} ${formats.money(one!)}`,
    );
    return parts.length > 0 && <p>{titled(title, parts)}</p>;
  };
  return (
    <ReportSheet title={titled(words.title, scope)} madeTime={madeTime} className="only-printed">
      {sums.isFilling || sums.isBehind ? (
        <p className="warning">{sums.isFilling ? words.filling : words.printedBehind}</p>
      ) : null}
      <DueTable sums={sums} />
      {line(
        words.byReason,
        REASONS_OF_RENT.map((one) => [words.reasons[one], sums.byReason[one]]),
      )}
      {line(
        words.byAge,
        sums.byAge.map((one) => [words.ages[one.age], one.amount]),
      )}
      {line(words.apart, [
        [words.directions.OWNERS_OWE, sums.ownersOwe.replace('-', '')],
        [words.reasons.ADVANCE, sums.byReason.ADVANCE?.replace('-', '')],
        [words.reasons.ROUNDING, sums.byReason.ROUNDING],
        [words.undecided.mayOwe, sums.undecided.mayOwe],
        [words.undecided.mayBeOverpaid, sums.undecided.mayBeOverpaid],
      ])}
      <h3>{titled(words.owners, ofList)}</h3>
      {isWhole ? <OwnerTable owners={owners} /> : <p className="warning">{words.printAll}</p>}
    </ReportSheet>
  );
}

const titled = (title: string, parts: readonly (string | undefined)[]) =>
  [title, ...parts].filter(Boolean).join(' · ');

function DueTable({ sums }: Pick<SheetProps, 'sums'>) {
  const { ownerBalances: words } = useTexts();
  const cells = (one: Pick<OwnerBalanceSums, 'owed' | (typeof DUE_FIELDS)[Due]>) =>
    [...DUES.map((due) => DUE_FIELDS[due]), 'owed' as const].map((field) => (
      <AmountCell key={field} value={one[field]} />
    ));
  return (
    <table className="figures">
      <thead>
        <tr>
          <td colSpan={2} />
          <AmountHeadings names={[...DUES.map((due) => words.dues[due]), words.owed]} />
        </tr>
      </thead>
      <tbody>
        <tr className="total">
          <th colSpan={2}>{words.owed}</th>
          {cells(sums)}
        </tr>
        {sums.byPartner.map((one, at) => (
          <tr key={one.partnerOrgId}>
            <th>{at === 0 && words.byPartner}</th>
            <td>{one.partnerName ?? one.partnerOrgId}</td>
            {cells(one)}
          </tr>
        ))}
        {sums.byPayingAccount.map((one, at) => (
          <tr key={one.projectCompanyId}>
            <th>{at === 0 && words.byAccount}</th>
            <td>{one.projectCompanyName ?? one.projectCompanyId}</td>
            {cells(one)}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function OwnerTable({ owners }: Pick<SheetProps, 'owners'>) {
  const { ownerBalances: words, payments, filters, ownStations, states } = useTexts();
  const formats = useFormats();
  const headings = [
    payments.select.household,
    filters.partner,
    ownStations.company,
    words.oldestMonth,
    words.reason,
  ];
  const fields = owners.every((one) => one.amount === one.balance)
    ? (['balance'] as const)
    : (['balance', 'amount'] as const);
  return (
    <table className="figures" aria-label={words.owners}>
      <thead>
        <tr>
          {headings.map((heading) => (
            <th key={heading}>{heading}</th>
          ))}
          <AmountHeadings names={fields.map((field) => words[field])} />
        </tr>
      </thead>
      <tbody>
        {owners.map((one) => (
          <tr key={keyOf(one)}>
            <td>
              {one.householdName} <span className="soft">{numberOf(one)}</span>{' '}
              {one.isFormerOwner && words.formerOwner}
            </td>
            <td>{one.partnerName}</td>
            <td>{one.projectCompanyNames.join(' · ')}</td>
            <td className="day">{formats.month(one.oldestMonth)}</td>
            <td>
              {reasonsOf(one)
                .map((reason) => words.reasons[reason])
                .join(' · ')}
            </td>
            {fields.map((field) => (
              <AmountCell key={field} value={one[field]} />
            ))}
          </tr>
        ))}
        <tr className="total">
          <th colSpan={headings.length}>{states.totals(formats.count(owners.length))}</th>
          {fields.map((field) => (
            <AmountCell key={field} value={moneyText(sumOf(owners.map((one) => one[field])))} strong />
          ))}
        </tr>
      </tbody>
    </table>
  );
}
