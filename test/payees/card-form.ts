/** Reads and fills the export of failed transfers as a spreadsheet would. */
import { read, utils, write } from '@e965/xlsx';

export type FormRow = Record<string, string | number>;

export function readForm(bytes: Buffer): FormRow[] {
  return utils.sheet_to_json(Object.values(read(bytes, { raw: true }).Sheets)[0]!, { defval: '' });
}

/** @param cells by heading, for each row */
export function fillForm(rows: readonly FormRow[], ...cells: readonly FormRow[]): Buffer {
  const sheet = utils.json_to_sheet(rows.map((row, at) => ({ ...row, ...cells[at] })));
  return write(utils.book_new(sheet, '1'), { type: 'buffer', bookType: 'xlsx' });
}
