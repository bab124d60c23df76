/** Looks up routes of the operators' API in their declarations. */

import type { z } from 'zod';
import { type Column, columnOf } from '../../../src/api/headings.ts';
import { type Route, rolesOf } from '../../../src/api/route.ts';
import { ROUTES } from '../../../src/api/routes.ts';
import type { ListFile } from '../../../src/api/serve-list.ts';
import type { UserRole } from '../../../src/domain/users/user-role.ts';

/** The roles of which each route needs one, by `METHOD /path`. */
export function rolesOfRoutes(): Map<string, readonly UserRole[]> {
  return new Map(ROUTES.map((route) => [route.address, rolesOf(route)]));
}

/** The lists that can be downloaded, with paths such as `/pushes/:pushId/bills`. Default: those of every process. */
export function exportedRoutes(
  routes: readonly Route[] = ROUTES.filter(({ needs }) => needs === undefined),
): [path: string, file: Omit<ListFile, 'columns'> & { columns: Column[] }][] {
  return routes.flatMap(({ address, file }) =>
    file === undefined
      ? []
      : [
          [
            address.slice('GET '.length).replaceAll(/\{(\w+)\}/g, ':$1'),
            { ...file, columns: file.columns.map(columnOf) },
          ],
        ],
  );
}

/** Returns the schema of the answer to a request such as `GET /partners/7`, or null if there is no such route. */
export function findAnswer(method: string, path: string): z.ZodType | null {
  const segments = `${method} ${path.split('?', 1)[0]}`.split('/');
  const matching = ROUTES.filter(({ address }) => {
    const expected = address.split('/');
    return (
      expected.length === segments.length &&
      expected.every((one, at) => one === segments[at] || one.startsWith('{'))
    );
  });
  // `/tasks/run` also matches `/tasks/{code}`. The path with the fewest parameters is the right one.
  return (
    matching.sort((one, other) => one.address.split('{').length - other.address.split('{').length)[0]
      ?.answer ?? null
  );
}
