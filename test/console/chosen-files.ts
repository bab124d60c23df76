/** Files in the form in which a browser's file chooser takes them. */
import { type TestRows, xlsxOf } from '../files/write-files.ts';

export const csv = (name: string, text: string) => ({
  name,
  mimeType: 'text/csv',
  buffer: Buffer.from(text),
});
export const workbook = async (name: string, rows: TestRows) => ({
  name,
  mimeType: 'application/octet-stream',
  buffer: await xlsxOf([{ rows }]),
});
export type ChosenFile = ReturnType<typeof csv> | Awaited<ReturnType<typeof workbook>>;
