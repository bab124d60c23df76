/** The compared amounts of the partner's bill and our own. */
import { AMOUNT_SUFFIXES } from '../../../src/domain/ledger/compared-amounts.ts';
import type { BillComparison } from '../api/client.ts';
import { Amount } from '../parts/amount.tsx';
import { useTexts } from '../texts/language.ts';

type Sides = Omit<BillComparison, 'shown'>;
export type Differences = Pick<Sides, 'status' | `diff${(typeof AMOUNT_SUFFIXES)[number]}`>;

export function BothSides({ sides }: { sides: Sides }) {
  const { differences: words } = useTexts();
  return (
    <table className="sides">
      <thead>
        <tr>
          <td />
          <th scope="col">{words.partnerSide}</th>
          <th scope="col">{words.ourSide}</th>
          <th scope="col">{words.difference}</th>
        </tr>
      </thead>
      <tbody>
        {AMOUNT_SUFFIXES.map((kind) => (
          <tr key={kind}>
            <th scope="row">{words.rows[kind]}</th>
            <td>
              <Amount value={sides.status === 'PLATFORM_ONLY' ? null : sides[`partner${kind}`]} />
            </td>
            <td>
              <Amount value={sides.status === 'PARTNER_ONLY' ? null : sides[`platform${kind}`]} />
            </td>
            <td>
              <Amount value={sides[`diff${kind}`]} strong={sides[`diff${kind}`] !== '0.00'} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Such a bill must not be said to differ by 0.00. */
export function differsOnlyBesideRent({ status, diffRent }: Pick<Sides, 'status' | 'diffRent'>): boolean {
  return status === 'MISMATCHED' && diffRent === '0.00';
}

export function DifferingAmounts({ sides }: { sides: Differences }) {
  const { differences: words } = useTexts();
  return (
    <>
      {differsOnlyBesideRent(sides) ? words.sameRent : <Amount value={sides.diffRent} strong />}
      <OtherAmounts sides={sides} />
    </>
  );
}

export function OtherAmounts({ sides }: { sides: Differences }) {
  const { differences: words } = useTexts();
  if (sides.status !== 'MISMATCHED') return null;
  return AMOUNT_SUFFIXES.filter((kind) => kind !== 'Rent' && sides[`diff${kind}`] !== '0.00').map((kind) => (
    <div key={kind} className="soft">
      {words.rows[kind]} {words.difference} <Amount value={sides[`diff${kind}`]} />
    </div>
  ));
}
