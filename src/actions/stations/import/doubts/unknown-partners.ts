/** Lists the partners that a ledger names and the books lack, so that a clerk can create them from the preview. */

import { maskLongNumbers } from '../../../../domain/masked.ts';
import { PARTNER_NAME_LENGTH_MAX } from '../../../../domain/text-lengths.ts';
import { findPartners } from '../../find-named.ts';
import type { LedgerDoubts } from '../ledger/ledger-rows.ts';

const LISTED_MAX = 50;

/** It reads all rows, also those that wait for an answer, so the partners are offered with the first questions. */
export const unknownPartners: LedgerDoubts = async ({ store, context }) => {
  const seen = new Set<string>();
  const unknown: string[] = [];
  return async (rows) => {
    if (unknown.length >= LISTED_MAX) return [];
    const named = new Set(rows.flatMap(({ read }) => read.partnerName ?? []));
    const names = [...named.difference(seen)].filter(mayBeName);
    if (names.length === 0) return [];
    for (const name of names) seen.add(name);
    const partners = await findPartners(
      store,
      context.partnerOrgId,
      names.map((partnerName) => ({ partnerName })),
    );
    unknown.push(...names.filter((_, at) => partners[at]!.faults[0]?.code === 'NO_SUCH_PARTNER'));
    if (unknown.length > 0) context.show({ unknownPartners: unknown.slice(0, LISTED_MAX) });
    return [];
  };
};

/** A long number is no name: the row may have shifted, and it may be an account (SEC-2). */
const mayBeName = (text: string): boolean =>
  text.length <= PARTNER_NAME_LENGTH_MAX && maskLongNumbers(text) === text;
