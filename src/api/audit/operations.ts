/**
 * The audit: who changed what, from what to what, and why. An operation is one change by a person or a program.
 *
 * Different things can have the same id, so the filter `subjectKind` says which kind of `target` is meant.
 */

import { z } from 'zod';
import { SUBJECT_KINDS } from '../../domain/audit/operation-subject.ts';
import { malformed } from '../../http/query.ts';
import { listOperations } from '../../store/audit/operation-lists.ts';
import { isoInstant } from '../../store/instant.ts';
import { id, instant, namedSchema, text } from '../fields.ts';
import { filter } from '../filters.ts';
import { column } from '../headings.ts';
import { readIdCursor } from '../list-parameters.ts';
import { list } from '../route.ts';

export const listAudit = list('GET /operations', {
  id: 'listOperations',
  summary: 'List the entries of the audit log',
  publicIn: 'other',
  filters: {
    actor: filter.text('Only changes by this person.'),
    action: filter.text('Only this action.'),
    target: filter.text('Only changes to this target.'),
    subjectKind: filter.oneOf(
      SUBJECT_KINDS,
      'Only targets of this kind, because different things can have the same number. The changes of a payment order include those of its selections and bill locks.',
    ),
    order: filter.text(
      'Only the changes of the payment order with this number, or with this payment reference in one of its lists.',
    ),
    stationSelection: filter.id('Only changes of the mappings and bills of the stations of this selection.'),
    from: filter.time('Only from this time on.'),
    to: filter.time('Only before this time.'),
  },
  pageName: 'Operations',
  item: namedSchema(
    'Operation',
    z.strictObject({
      id,
      /** Who made the change. */
      actor: text,
      /** A code, such as `STAGE_PAUSE`. */
      action: text,
      /** The id, code or name of the changed thing. */
      target: text,
      subject: z
        .strictObject({
          kind: namedSchema('SubjectKind', z.enum(SUBJECT_KINDS)),
          id: id.nullable(),
          name: text.nullable(),
        })
        .meta({ description: 'The object that was changed, with its name and the id of its page.' }),
      /** `before` and `after` are JSON whose shape depends on the action. */
      before: z.unknown(),
      after: z.unknown(),
      reason: text.nullable(),
      createTime: instant,
    }),
  ),
  file: {
    name: { en: 'operations', zh: '操作记录' },
    columns: [
      'createTime',
      column('actor', 'Person', '操作人'),
      column('action', 'Action', '操作'),
      column('subject.name', 'About', '涉及'),
      column('target', 'Target', '对象'),
      column('before', 'Before', '更改前'),
      column('after', 'After', '更改后'),
      'reason',
    ],
  },
  async read({ store }, given, { cursor, limit }) {
    if (given.subjectKind !== null && given.target === null)
      throw malformed('subjectKind', { en: 'together with target', zh: '与 target 一起提供的值' });
    const { items, nextCursor } = await listOperations(store, given, {
      beforeId: readIdCursor(cursor),
      limit,
    });
    return { items: items.map((row) => ({ ...row, createTime: isoInstant(row.createTime) })), nextCursor };
  },
});
