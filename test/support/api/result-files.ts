/** Checks and imports the bank's result files for an order, and reads each row's receipt. */
import type { ImportStatements } from '../../../src/domain/imports/import.ts';
import { IS_KEPT } from '../../../src/domain/payments/results/result-refusals.ts';
import type { Payments } from '../worlds/payments.ts';
import type { BodyOf } from './answer-types.ts';
import { importsOn } from './imports.ts';

type Receipt = BodyOf<'GET', '/imports/{id}/rows'>['items'][number];
export type ResultFile = BodyOf<'GET', '/imports/{id}'> & { readonly receipts: readonly Receipt[] };
type Statements = Pick<ImportStatements, 'allPaid' | 'resultsConfirmedBecause'>;
type World = Pick<Payments, 'plane' | 'engine'>;

/** Nothing is recorded. */
export async function checkResultFile(
  world: World,
  orderId: string,
  file: string,
  statements?: Statements,
): Promise<ResultFile> {
  const imports = importsOn(world.plane, world.engine);
  const { id } = await imports.check(`kind=results&order=${orderId}`, file);
  if (statements !== undefined) await imports.checkAgain(id, statements);
  return showResultFile(world, id);
}

export async function importResultFile(...[world, ...upload]: Parameters<typeof checkResultFile>) {
  const { id } = await checkResultFile(world, ...upload);
  await importsOn(world.plane, world.engine).start(id);
  return showResultFile(world, id);
}

export async function showResultFile({ plane }: World, id: string, language = 'en'): Promise<ResultFile> {
  const receipts: Receipt[] = [];
  for (let cursor: string | null = ''; cursor !== null;) {
    const page: BodyOf<'GET', '/imports/{id}/rows'> = (
      await plane.ask('GET', `/imports/${id}/rows?limit=200&lang=${language}${cursor}`)
    ).body;
    receipts.push(...page.items);
    cursor = page.nextCursor === null ? null : `&cursor=${page.nextCursor}`;
  }
  return { ...(await plane.ask('GET', `/imports/${id}`)).body, receipts };
}

/** For each row: the result that it books, `UNCHANGED`, or the code of its refusal, with a star if the row is kept. */
export function endsOf({ receipts }: ResultFile): string[] {
  return receipts.map(({ outcome, values, code, message }) => {
    if (outcome === 'REFUSED') return `${code}${message!.includes(IS_KEPT.en) ? '*' : ''}`;
    return outcome === 'CREATED' ? values.paymentResult! : outcome;
  });
}
