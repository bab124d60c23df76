import { migrations } from '../migrations/all.ts';

/** The names of this release's migrations. Only an instance has its name; it needs no database for that. */
export function listMigrationNames(): string[] {
  return migrations.map((Migration) => new Migration(null as never, null as never).name!);
}
