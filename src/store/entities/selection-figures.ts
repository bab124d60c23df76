/** The stored totals of selection sessions (PAY-18). They can be added up again at any time. */

import { p } from '@mikro-orm/core';
import { counter, createdAt, id, instant, json, text } from './columns.ts';
import { defineTable } from './define-table.ts';

export const SelectionFigures = defineTable({
  name: 'SelectionFigures',
  tableName: 'selection_figures',
  properties: {
    sessionId: id().primary(),
    /** Which totals these are, such as those of the selected bills. */
    subject: text(24).primary(),
    figures: json(),
    /** How many bills must be read to add the figures up. */
    billCount: p.integer(),
    /** The state in which the figures were added up. In another state they are outdated, whatever their age. */
    basis: text(24),
    /** Grows with each write, so that a sum that took long does not replace a later one. */
    writeCount: counter(),
    sumTime: createdAt(),
    /** Since when a process has been adding the figures up again. */
    claimTime: instant().nullable(),
  },
});
