/** Decides whose income a line of the journal is. In doubt it names nobody, because tax is reported under that ID (REG-14). */
import { hasName, type Person } from '../register/versions.ts';
import { type Change, ownerIdIn } from '../stations/periods.ts';

/** The people of one station. Sales and deaths are in their order. */
export interface RoofPeople {
  readonly owners: readonly Person[];
  readonly sales: readonly (Change & { readonly id: string })[];
  /** `day` is the day on which the heir took over the same ownership period. */
  readonly deaths: readonly (Person & { readonly day: string })[];
  /** The holder of each card, with the ownership period for which it was entered. */
  readonly cardholders: readonly Person[];
}

export function findPaidOwner(
  { owners, sales, deaths, cardholders }: RoofPeople,
  { holder, months, day }: Readonly<Record<'holder' | 'months' | 'day', string>>,
): Person | null {
  const named = [...owners, ...deaths, ...cardholders].filter((one) => hasName(one, holder));
  const possible = owners.filter(({ ownerId }) => named.some((one) => one.ownerId === ownerId));
  const ofMonths = months.split(' ').map((month) => ownerIdIn(sales, month));
  // The holder decides first: a seller may have been paid for the buyer's months.
  const owner =
    possible.length === 1
      ? possible[0]
      : possible.find(({ ownerId }) => ofMonths.every((id) => id === ownerId));
  if (owner === undefined) return null;
  const dead = deaths.filter(({ ownerId }) => ownerId === owner.ownerId);
  return dead.find((one) => hasName(one, holder)) ?? dead.find((one) => day < one.day) ?? owner;
}
