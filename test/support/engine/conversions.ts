/** The conversions of stored data after an upgrade (RUN-60). */
import type { Engine } from '../../../src/engine/engine.ts';
import type { BackgroundJob } from '../../../src/engine/scheduler/scheduler.ts';
import type { Db } from '../../../src/store/db.ts';
import { type ConversionName, DataConversion } from '../../../src/store/entities/installation.ts';
import { alias, insertInto, sql } from '../../../src/store/statement.ts';

const conversion = alias(DataConversion);

/** Does what the migration does in a database with data. */
export async function requestConversion(db: Db, name: ConversionName): Promise<void> {
  await db.change(
    sql`${insertInto(DataConversion, { name })} ON DUPLICATE KEY UPDATE ${conversion.doneTime} = NULL`,
  );
}

export async function runConversion(engine: Engine, job: BackgroundJob): Promise<void> {
  await job.runOnce(engine);
  await job.settled();
}
