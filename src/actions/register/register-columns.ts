/**
 * The register's columns in a ledger (REG-3). The table reader does not know them: they are taken from its unread
 * columns afterwards. So they cannot make a heading ambiguous, or a row faulty or struck through.
 */

import {
  byField,
  FIELD_NAMES,
  isPrivateField,
  REGISTER_FIELDS,
  type RegisterField,
} from '../../domain/register/fields.ts';
import { fieldOfHeading, isSecondChoice } from '../../domain/register/headings.ts';
import type { Text } from '../../domain/text.ts';
import { saysDitto, saysNotKnown, saysNoValue } from '../../files/filler-words.ts';
import { HeadingMatcher, normaliseHeading } from '../../files/headings.ts';
import type { FileTable, ReadOptions, TableColumns, TableLayout } from '../../files/table.ts';
import { markWholeNumbers } from './whole-numbers.ts';

const COLUMNS: TableColumns<RegisterField> = byField(REGISTER_FIELDS, (field) => ({
  kind: 'text',
  heading: FIELD_NAMES[field],
  isPrivate: isPrivateField(field),
}));

export const REGISTER_COLUMNS: TableColumns<RegisterField> = byField(REGISTER_FIELDS, (field) => ({
  ...COLUMNS[field],
  isReadByKind: true,
}));

export function withRegisterColumns<Read extends FileTable>(table: Read, options: ReadOptions): Read {
  const matcher = new HeadingMatcher(withHeadingsOf(table.layout), options);
  const candidates = table.layout.columns.flatMap(({ name, heading, samples }, at) =>
    name === null ? { ...matcher.meaningOf(heading), heading, at, isEmpty: samples.length === 0 } : [],
  );
  const rank = ({ heading }: { heading: string }) => Number(isSecondChoice(normaliseHeading(heading)));
  candidates.sort((one, other) => rank(one) - rank(other));
  const notes = [...table.layout.notes];
  const fields = new Map<number, RegisterField>();
  for (const field of REGISTER_FIELDS) {
    const own = candidates.filter(({ name }) => name === field);
    const chosen = own.find(({ isAssigned }) => isAssigned) ?? own.find(({ isEmpty }) => !isEmpty) ?? own[0];
    if (chosen === undefined) continue;
    fields.set(chosen.at, field);
    // A second column of remarks is asked about.
    for (const other of field !== 'note' ? own : [])
      if (other !== chosen && !other.isEmpty) notes.push(notStored(other.heading, chosen.heading));
  }
  if (fields.size === 0) return table;
  const columns = table.layout.columns.map((one, at) => ({ ...one, name: fields.get(at) ?? one.name }));
  async function* rows() {
    for await (const group of table.rows())
      yield markWholeNumbers(
        table.layout,
        group.map((row) => {
          const cells = { ...row.cells };
          for (const [at, field] of fields) cells[field] = valueIn(row.written[at] ?? null);
          return { ...row, cells };
        }),
      );
  }
  return { ...table, layout: { ...table.layout, columns, notes }, rows };
}

/** The matcher takes lists of headings, and knows which hints and translations may follow one. */
function withHeadingsOf({ columns }: TableLayout): TableColumns<RegisterField> {
  const words = columns.flatMap(({ heading }) => {
    const key = normaliseHeading(heading);
    return [key, key.replace(/\([^()]*\)$/, ''), ...(key.match(/[a-z]+|\p{sc=Han}+/gu) ?? [])];
  });
  return byField(REGISTER_FIELDS, (field) => ({
    ...COLUMNS[field],
    otherHeadings: words.filter((word) => fieldOfHeading(word) === field),
  }));
}

const notStored = (heading: string, chosen: string): Text => ({
  en: `The column “${heading}” is not stored, because “${chosen}” has the same meaning. You can assign it instead.`,
  zh: `“${heading}”列与“${chosen}”列含义相同，不会保存。如需改用该列，请指定其含义。`,
});

function valueIn(cell: string | null): string | null {
  return saysNoValue(cell) || saysNotKnown(cell) || saysDitto(cell) ? null : cell;
}
