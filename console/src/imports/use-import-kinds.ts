/** The kinds of import with their columns. The server writes their headings in the language of the page. */
import { useQuery } from '@tanstack/react-query';
import { listImportKindsOptions } from '../api/client.ts';

export const useImportKinds = () => useQuery(listImportKindsOptions());
