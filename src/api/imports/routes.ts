/** The routes of imports. */
import type { Route } from '../route.ts';
import { IMPORT_KIND_ROUTES } from './import-kinds.ts';
import { IMPORT_ROW_ROUTES } from './import-rows.ts';
import { IMPORT_ROUTES } from './imports.ts';
import { MAPPING_IMPORT_ROUTES } from './mapping-imports.ts';

export const ALL_IMPORT_ROUTES: readonly Route[] = [
  ...IMPORT_KIND_ROUTES,
  ...IMPORT_ROUTES,
  ...IMPORT_ROW_ROUTES,
  ...MAPPING_IMPORT_ROUTES,
];
