/** The sum by which the check of proposals holds a bill, or finds it not due (AMT-4). */
import type { ProposalCheck } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { Amount } from '../parts/amount.tsx';
import { useTexts } from '../texts/language.ts';

export function ProposalSum({ check }: { check: NonNullable<ProposalCheck> }) {
  const { proposals: words } = useTexts();
  const formats = useFormats();
  const { upToMonth, available, rest, excess } = check;
  // The excess leaves out rent that is only not due yet, so it can be less than the sum falls short.
  const hasComingRent = amountInFen(rest) - amountInFen(available) > amountInFen(excess);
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
          <Line label={words.excess} amount={excess} isResult />
        </tbody>
      </table>
      {hasComingRent ? <div className="soft">{words.comingRent}</div> : null}
    </div>
  );
}

/** The API writes each amount with two decimals. */
function amountInFen(amount: string): bigint {
  return BigInt(amount.replace('.', ''));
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
  check: { result, excess, dueMonth },
}: {
  check: NonNullable<ProposalCheck>;
}) {
  const { proposals: words } = useTexts();
  const formats = useFormats();
  if (result !== 'NOT_DUE') return words.exceedsBy(formats.money(excess));
  return dueMonth === null ? words.dueWithOurBill : words.dueIn(formats.month(dueMonth));
}
