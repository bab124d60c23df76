/** Checks that the comparison of pushed bills and the comparison of our own bills have in common. */

import type { Statement } from '../../../src/store/statement.ts';
import { sql } from '../../../src/store/statement.ts';
import { Differences, Tasks } from '../database/tables.ts';
import type { WorkOptions } from '../worlds/stages.ts';

/** Ways in which a stored difference can differ from the one that was written. `change` is an SQL assignment. */
export const CORRUPTIONS: readonly (readonly [what: string, change: Statement])[] = [
  ['another partner bill', sql`${Differences.partnerBillId} = 1`],
  ['another platform bill', sql`${Differences.platformBillId} = 1`],
  ['another partner account', sql`${Differences.partnerAccountId} = 1`],
  ['another platform account', sql`${Differences.platformAccountId} = 1`],
  ['another organisation', sql`${Differences.partnerOrgId} = 1`],
  ['another station', sql`${Differences.stationId} = 1`],
  ['another month', sql`${Differences.shareMonth} = '2020-01'`],
];

/** Changes a station's differences after the stage has written them, and before it reads them back. */
export function corruptBeforeReadBack(
  change: Statement,
  partnerOrgId: string,
  platformStationId: string,
): WorkOptions {
  let written = false;
  return {
    before: async (statement, tx) => {
      if (statement.startsWith(`INSERT INTO ${Differences.text}`)) written = true;
      else if (written && /^SELECT id .* FROM fi_monthly_income_difference WHERE/.test(statement)) {
        written = false;
        await tx.change(
          sql`UPDATE ${Differences} SET ${change}
               WHERE ${Differences.partnerOrgId} = ${partnerOrgId} AND ${Differences.stationId} = ${platformStationId}`,
        );
      }
    },
  };
}

const STEPS = {
  mapping: /^SELECT .* FROM station_mapping/,
  guards: /^INSERT INTO station_guard/,
  'partner’s terms': /FROM partner WHERE/,
  'platform side': /FROM fi_customer_(account|bill) WHERE/,
  ledger: /^INSERT INTO fi_monthly_income_difference/,
  'account tasks': new RegExp(`^INSERT INTO ${Tasks.text}`),
};

/** Names the steps that the statements belong to, in order. Consecutive statements of one step count once. */
export function stepsOf(
  statements: readonly string[],
  moreSteps: Readonly<Record<string, RegExp>>,
): string[] {
  const steps = Object.entries({ ...STEPS, ...moreSteps });
  const seen = statements.flatMap((text) => steps.find(([, pattern]) => pattern.test(text))?.[0] ?? []);
  return seen.filter((step, index) => step !== seen[index - 1]);
}

export function codeOf(error: { code?: string; message: string }): string {
  return error.code ?? error.message;
}
