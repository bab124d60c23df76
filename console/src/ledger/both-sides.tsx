/** The compared amounts of the partner's bill and our own. */
import { Flex } from 'antd';
import {
  AMOUNT_SUFFIXES,
  type ComparedBill,
  comparedAmountsOf,
  suffixOf,
} from '../../../src/domain/ledger/compared-amounts.ts';
import type { BillComparison } from '../api/client.ts';
import { Amount } from '../parts/amount.tsx';
import { useTexts } from '../texts/language.ts';

type Sides = Omit<BillComparison, 'shown'>;
export type Differences = Pick<Sides, 'status' | `diff${(typeof AMOUNT_SUFFIXES)[number]}`>;

const BESIDE_PROPOSAL = ['Settlement', 'Deduction', 'Freeze'] as const;

interface BothSidesProps {
  readonly sides: Sides;
  readonly bill: ComparedBill;
  /** The proposal of `sides` is 0.00 also if the bill has none. */
  readonly lacksProposal: boolean;
}

export function BothSides({ sides, bill, lacksProposal }: BothSidesProps) {
  const { differences: words, proposals } = useTexts();
  // Beside a bill of a rent plan, the settlement amounts may be unequal without a difference.
  const compared = comparedAmountsOf(bill)
    .map(suffixOf)
    .filter(
      (kind) => kind === 'Rent' || sides[`partner${kind}`] !== '0.00' || sides[`platform${kind}`] !== '0.00',
    )
    .filter(
      (kind) => sides[`diff${kind}`] !== '0.00' || sides[`partner${kind}`] === sides[`platform${kind}`],
    );
  const table = (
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
        {compared.map((kind) => (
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
  if (bill.paymentBasis === 'RENT') return table;
  const others = BESIDE_PROPOSAL.filter(
    (kind) => !compared.includes(kind) && sides[`partner${kind}`] !== '0.00',
  );
  return (
    <Flex vertical gap={8} style={{ maxWidth: 380, whiteSpace: 'normal' }}>
      {table}
      {sides.status === 'PLATFORM_ONLY' ? null : (
        <div>
          {proposals.proposal}{' '}
          {lacksProposal ? proposals.none : <Amount value={sides.partnerPreRent} strong />}
          <div className="soft">
            {bill.comparesDeductions ? proposals.paidAsProposed : proposals.onlyRentCompared}
          </div>
        </div>
      )}
      {others.length === 0 ? null : (
        <div className="soft">
          {proposals.notTakenOff}
          {others.map((kind) => (
            <div key={kind}>
              {words.rows[kind]} <Amount value={sides[`partner${kind}`]} />
            </div>
          ))}
        </div>
      )}
    </Flex>
  );
}

/** Such a bill must not be said to differ by 0.00. */
export function differsOnlyBesideRent({ status, diffRent }: Pick<Sides, 'status' | 'diffRent'>): boolean {
  return status === 'MISMATCHED' && diffRent === '0.00';
}

export function DifferingAmounts({ sides, bill }: { sides: Differences; bill: ComparedBill }) {
  const { differences: words } = useTexts();
  return (
    <>
      {differsOnlyBesideRent(sides) ? words.sameRent : <Amount value={sides.diffRent} strong />}
      <OtherAmounts sides={sides} compared={comparedAmountsOf(bill).map(suffixOf)} />
    </>
  );
}

export function OtherAmounts({
  sides,
  compared = AMOUNT_SUFFIXES,
}: {
  sides: Differences;
  compared?: typeof AMOUNT_SUFFIXES;
}) {
  const { differences: words } = useTexts();
  if (sides.status !== 'MISMATCHED') return null;
  return compared
    .filter((kind) => kind !== 'Rent' && sides[`diff${kind}`] !== '0.00')
    .map((kind) => (
      <div key={kind} className="soft">
        {words.rows[kind]} {words.difference} <Amount value={sides[`diff${kind}`]} />
      </div>
    ));
}
