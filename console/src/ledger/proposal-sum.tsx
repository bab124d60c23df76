/** The sum by which the check of proposals holds a bill, or finds it not due (AMT-4). */
import type { ProposalCheck } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { Amount } from '../parts/amount.tsx';
import { useTexts } from '../texts/language.ts';

const NOTHING = '0.00';

export function ProposalSum({ check }: { check: NonNullable<ProposalCheck> }) {
  const { proposals: words } = useTexts();
  const formats = useFormats();
  const { upToMonth, available, rest, excess, early } = check;
  return (
    <div>
      <table className="sum" aria-label={words.sum}>
        <tbody>
          <Line label={words.opening} amount={check.opening} />
          <Line
            label={upToMonth === null ? words.noRentDue : words.ourRent(formats.month(upToMonth))}
            amount={check.ourRent}
          />
          <Line label={words.deductions} amount={check.deductions} />
          <Line label={words.paid} amount={check.paid} />
          <Line label={words.claimed} amount={check.claimed} />
          <Line label={words.available} amount={available} isResult />
          <Line label={words.rest} amount={rest} />
          {early === NOTHING ? null : <Line label={words.early} amount={early} isResult />}
          <Line label={words.excess} amount={excess} isResult />
        </tbody>
      </table>
      {check.fromMonth === null ? null : (
        <div className="soft">{words.sinceChange(formats.month(check.fromMonth))}</div>
      )}
      {early === NOTHING ? null : <div className="soft">{words.comingRent}</div>}
    </div>
  );
}

function Line({ label, amount, isResult = false }: { label: string; amount: string; isResult?: boolean }) {
  return (
    <tr className={isResult ? 'result' : undefined}>
      <th scope="row">{label}</th>
      <td>
        <Amount value={amount} strong={isResult} />
      </td>
    </tr>
  );
}

/** In a few words: by how much a held bill exceeds our books, or when a bill will be due. */
export function ProposalResult({
  check: { excess, early, dueMonth, crossesPeriods },
}: {
  check: NonNullable<ProposalCheck>;
}) {
  const { proposals: words } = useTexts();
  const formats = useFormats();
  if (crossesPeriods) return words.crossesPeriods(formats.money(excess));
  if (early === NOTHING) return words.exceedsBy(formats.money(excess));
  if (excess !== NOTHING) return words.exceedsAndEarly(formats.money(excess), formats.money(early));
  return dueMonth === null ? words.dueWithOurBill : words.dueIn(formats.month(dueMonth));
}
