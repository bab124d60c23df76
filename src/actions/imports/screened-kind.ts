/** Gives a kind whose rows stand alone only the rows that are ready. A ledger screens its rows itself (IMP-7). */
import type { Doubt } from '../../domain/imports/doubt.ts';
import type { Answers } from '../../domain/imports/question.ts';
import { RefusedError } from '../../errors/errors.ts';
import type { Store } from '../../store/store.ts';
import type { CheckContext, ImportKind, PushKind, TableInContext } from './import-kind.ts';
import type { DoubtedRow, FindDoubts } from './screen-rows.ts';
import { isOpen, type ScreenedRows, screenRows } from './screen-rows.ts';

export type DoubtFinder = (
  store: Store,
  partnerOrgId: string | null,
  table: TableInContext,
  answers?: Answers,
) => Promise<FindDoubts>;

/** What becomes of a row with an unanswered question. `keep`: the kind gets it as a `DoubtedRow`. */
type Unanswered = 'refuse-row' | 'keep' | 'refuse-file';

export function screened(
  kind: ImportKind,
  finders: readonly DoubtFinder[],
  unanswered: Unanswered = 'refuse-row',
): ImportKind {
  async function screen(store: Store, context: CheckContext, table: TableInContext) {
    const opened = finders.map((open) =>
      open(store, context.partnerOrgId, table, context.statements.answers),
    );
    return screenRows(context, table, await Promise.all(opened), {
      keepsUnanswered: unanswered !== 'refuse-row',
    });
  }
  const readyOf = (table: TableInContext, { ready }: ScreenedRows<DoubtedRow>): TableInContext => ({
    ...table,
    ...ready,
  });

  async function* check(store: Store, context: CheckContext, table: TableInContext) {
    await using rows = await screen(store, context, table);
    const open = unanswered === 'refuse-file' ? [...rows.doubts.values()].flat().filter(isOpen) : [];
    refuseFor(open.find(({ item }) => item === undefined));
    if (rows.isAllWithheld) yield* rows.complete([]);
    if (rows.isAllWithheld && context.continues === undefined) return;
    for await (const checked of kind.check(store, context, readyOf(table, rows))) {
      // The kind's own refusal comes first, because it may say what an unread column is needed for.
      refuseFor(open[0]);
      yield* rows.complete<unknown>(checked);
    }
  }
  if (!('push' in kind)) return { ...kind, check };
  return {
    ...kind,
    check: check as PushKind['check'],
    async push(store, context, table, record) {
      await using rows = await screen(store, context, table);
      return await kind.push(store, context, readyOf(table, rows), async (checked) => {
        for await (const group of rows.complete(checked)) await record(group);
      });
    },
  };
}

function refuseFor(open: Doubt | undefined): void {
  if (open !== undefined)
    throw new RefusedError('invalid', open.refusalCode ?? open.question.code, open.question.text);
}
