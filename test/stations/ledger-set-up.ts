/** Downloads the ledger, and writes it again as a spreadsheet program would. */
import { read, utils } from '@e965/xlsx';
import { expect } from 'chai';
import { parse } from 'csv-parse/sync';
import { csvOf, xlsxOf } from '../files/write-files.ts';
import { ADMIN_TOKEN, type ControlPlane } from '../support/api/control-plane.ts';

export type Cells = (string | number)[][];
export const [PHONE, ID_NUMBER, OTHER_ID_NUMBER] = [
  '19900001234',
  '99010119700101028X',
  '990101197001010167',
];

export async function downloadLedger({ url }: ControlPlane, query: Record<string, string>) {
  const response = await fetch(`${url}/admin/api/v1/household-ledger?${new URLSearchParams(query)}`, {
    headers: { authorization: `Bearer ${ADMIN_TOKEN}` },
  });
  expect(response.status).to.equal(200);
  const bytes = Buffer.from(await response.arrayBuffer());
  const cells: Cells =
    query.format === 'csv'
      ? cellsOfCsv(bytes)
      : utils.sheet_to_json(Object.values(read(bytes).Sheets)[0]!, { header: 1, defval: '' });
  return { bytes, cells };
}

export function cellsOfCsv(file: Buffer | string): string[][] {
  return parse(file, { bom: true }).map((row) => row.map((cell) => cell.trim()));
}

export async function saveAs(format: string, cells: Cells): Promise<Buffer> {
  if (format === 'xlsx') return xlsxOf([{ rows: cells }]);
  return Buffer.from(
    csvOf(
      cells.map((row) => row.map(String)),
      ',',
      'minimal',
      ['\r\n'],
    ),
  );
}
