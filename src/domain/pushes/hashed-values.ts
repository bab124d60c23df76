/**
 * Writes the values of a pushed station or bill as the text for its content hash. A push that is repeated after an
 * upgrade must keep its hash (ING-2), so a new field appears in the text only if the row has a value for it.
 */
import type { BillField, FieldSpec, FieldValue, StationField } from './pushed-fields.ts';

/** Released hashes contain these fields by position, even if they are absent. Never change or extend this list. */
const POSITIONAL_FIELDS: readonly string[] = [
  'partnerStationNo',
  'partnerStationId',
  'householdName',
  'rentPayMethod',
  'billYearMonth',
  'settlementAmount',
  'shareRatio',
  'period',
  'sharingBlockCount',
  'unitPrice',
  'rent',
  'preRent',
  'freezeAmount',
  'deductionAmount',
  'remark',
  'reason',
  'settlementBatchNo',
  'isSupplement',
  'dataVersion',
  'rowId',
] satisfies (StationField | BillField)[];

export type HashTextWriter = (values: Readonly<Record<string, FieldValue>>) => string;

/** The text is a JSON array: the positional values, and then `[name, value]` for each other field that has a value. */
export function createHashTextWriter(specs: ReadonlyMap<string, FieldSpec>): HashTextWriter {
  const positional = POSITIONAL_FIELDS.filter((name) => specs.has(name));
  const named = [...specs.keys()].filter((name) => !positional.includes(name)).sort();
  return (values) => {
    const entries: unknown[] = positional.map((name) => values[name]);
    for (const name of named)
      if (values[name] !== specs.get(name)!.absent) entries.push([name, values[name]]);
    return JSON.stringify(entries);
  };
}
