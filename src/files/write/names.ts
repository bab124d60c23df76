/** Makes people's text fit for the name of a file or of a sheet. */

export const SHEET_NAME_LENGTH_MAX = 31;

/** Without the characters that Windows, Excel or a header refuse. */
export function safeName(text: string, lengthMax: number): string {
  return text.slice(0, lengthMax).replace(/[\\/:*?"'<>|[\]\p{Cc}\p{Cf}\p{Cs}]/gu, '_');
}
