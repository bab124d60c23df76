/** The changes that an import keeps, and why the undo leaves one as it is (UND-1, UND-2). */

import type { Text } from '../text.ts';
import type { RowRefusal, ShownChanges } from './import.ts';

export interface KeptChange<Former = object, Written = unknown> {
  readonly subject: string;
  /** With `platformStationId`, the receipt also gets the names of that station. */
  readonly cells: Readonly<Record<string, string | null>>;
  /** Null: the import has created the subject. */
  readonly former: Former | null;
  readonly written: Written;
}

export const UNDO_STATES = ['POSSIBLE', 'NOT_NOW', 'NOT_OF_THIS_KIND', 'NOT_KEPT', 'NOTHING_LEFT'] as const;
export type UndoState = (typeof UNDO_STATES)[number];

export const NO_UNDO_TEXTS: Readonly<Record<Exclude<UndoState, 'POSSIBLE'>, Text>> = {
  NOT_NOW: {
    en: 'Only an import that has ended or is stopped can be undone.',
    zh: '只有已结束或已停止的导入才能撤销。',
  },
  NOT_OF_THIS_KIND: {
    en:
      'This kind of import cannot be undone as a whole. Instead, reverse each ' +
      'booking under “Bank results”, reject the payees, or remove the bank ' +
      'statement. To reverse an undo, import the file again.',
    zh: '此类导入不能整体撤销。银行结果请逐笔冲销入账，收款账户请驳回，银行流水请删除。如需恢复已撤销的内容，请重新导入文件。',
  },
  NOT_KEPT: {
    en:
      'This import cannot be undone: it was made by an earlier release, which did ' +
      'not keep the previous values. Import a file with the right values.',
    zh: '此导入不能撤销：它由旧版本完成，没有保留原值。请导入数值正确的文件来更正。',
  },
  NOTHING_LEFT: {
    en: 'There is nothing to undo: the import has changed nothing, was undone, or is older than 90 days.',
    zh: '没有可撤销的内容：此导入未作更改、已被撤销，或已超过 90 天。',
  },
};

const OBSTACLES = {
  CHANGED_SINCE: {
    en: 'This record was changed again after the import. If a later import changed it, undo the later import first.',
    zh: '导入之后又有更改。如果是后来的导入所改，请先撤销后来的导入。',
  },
  IN_LATER_IMPORT: {
    en:
      'A later import contains the same row, so the record stays unchanged. If ' +
      'the later file was wrong too, undo the later import first.',
    zh: '后来的导入也包含此行，因此保持不变。如果那个文件也有误，请先撤销它。',
  },
  PAYMENT_STOPPED: {
    en:
      'The station has a payment stop, which would be lost if the ' +
      'station were withdrawn. Lift the payment stop first.',
    zh: '该电站已止付，撤销电站会使止付失效。请先解除止付。',
  },
  IN_ORDER: {
    en: 'The month is in a payment order. Remove the bill from the order or void the order, and try again.',
    zh: '该账期已在付款单中。请先将其移出或作废付款单，然后重试。',
  },
  PAID_SINCE: {
    en:
      'A payment, a return or an overpayment settlement was recorded after ' +
      'the import. Edit the record instead of undoing the import.',
    zh: '导入之后已有付款、退票或多付处理。请按普通更改来更正。',
  },
  PAID: {
    en:
      'The month was paid or sent to the bank, or has a bank result that ' +
      'needs a decision. Correct or reject the bill instead.',
    zh: '该账期已付款、曾送银行，或有待处理的银行结果。请改为更正账单，或将其判为不合格。',
  },
  RAISED_OR_CUT: {
    en: 'Clerks have adjusted the bill’s amount upward or downward. Undo that adjustment first.',
    zh: '该账单的金额已由财务调增或调减。请先撤销该决定。',
  },
  UNDER_WAY: {
    en: 'A bill is still being processed. Try again when that has ended; a failed task must be retried or cancelled first.',
    zh: '账单仍在处理中。请在处理结束后重试；失败的任务须先重试或撤销。',
  },
  ORDERED_SINCE: {
    en: 'The station was included in a payment order or paid after the import. Correct it on the station’s page.',
    zh: '导入之后，该电站已列入付款单或已付款。请在电站页面上更正。',
  },
  PAYEE_APPROVED: {
    en: 'A payee from this import was approved. Correct station and payee on the station’s page.',
    zh: '此次导入的收款账户已获批准。请在电站页面上更正电站和收款账户。',
  },
  EVENT_APPROVED: {
    en: 'A second clerk has approved this change of owner. Correct or undo the change on the station’s page.',
    zh: '此项户主变更已获另一位财务批准。请在电站页面上更正或撤销。',
  },
  HAS_PLAN: {
    en: 'The station has a rent plan. If this undo removes the plan, undo the import once more afterwards.',
    zh: '该电站有租金计划。如果本次撤销会删除该计划，请在完成后再撤销一次。',
  },
  IN_USE: {
    en:
      'The station has bills, payees or payments, or appears in a past monthly ' +
      'statement. Withdraw its bills first, or correct it on its page.',
    zh: '该电站已有账单、收款账户或付款记录，或已列入往月的应付月报。请先撤销其账单，或在电站页面上更正。',
  },
} as const satisfies Record<string, Text>;
export type UndoObstacle = keyof typeof OBSTACLES;

export function refusalOfObstacle(code: UndoObstacle): RowRefusal {
  return { code, message: OBSTACLES[code] };
}

export const WITHDRAWN: RowRefusal = {
  code: 'WITHDRAWN',
  message: {
    en: 'The import added this record, so the undo withdraws it.',
    zh: '由此次导入新增，予以撤销。',
  },
};

/** The fields that differ, each with its present and its former value. */
export function changesBack<Name extends string>(
  names: readonly Name[],
  present: Readonly<Partial<Record<Name, string | null | undefined>>>,
  former: typeof present,
): ShownChanges {
  const pairs = names.map((name) => [name, [present[name] ?? null, former[name] ?? null]] as const);
  return Object.fromEntries(pairs.filter(([, [one, other]]) => one !== other));
}
