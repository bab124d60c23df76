import { withQuery } from '../links.ts';
import type { Language } from '../texts/language.ts';

/** The address of a table that the server writes. @param path below /admin/api/v1 */
export const downloadPath = (
  path: string,
  lang: Language,
  format: 'xlsx' | 'csv' = 'xlsx',
  query: Readonly<Record<string, string | undefined>> = {},
) => withQuery(`/admin/api/v1/${path}`, { format, lang, ...query });
