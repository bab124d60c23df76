/** The demo's usual scene: a company in good order, whose present month waits for the visitor. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { flushCompileCache } from 'node:module';
import { join } from 'node:path';
import type { LocalSettings } from '../../../config/local-config.ts';
import type { Say } from '../../../src/cli/output/say.ts';
import type { Text } from '../../../src/domain/text.ts';
import { Failure } from '../../../src/errors/errors.ts';
import { listNamedPartners } from '../../../src/store/overview/today.ts';
import { sql } from '../../../src/store/statement.ts';
import { findUserByName } from '../../../src/store/users/users.ts';
import { hasExample } from '../load-example.ts';
import type { Scene } from '../world.ts';
import { LAST_USER, PAID_MONTHS, PARTNERS } from './ledger.ts';
import { listBillsToPush, readOffers } from './offers.ts';

/** The database has the cluster's scene, or neither scene whole. */
export class OtherDataError extends Failure {
  readonly isOfCluster: boolean;

  constructor(isOfCluster: boolean) {
    super('DEMO_HAS_OTHER_DATA', {
      en: 'The database of DATABASE_URL has other data than the demo’s company. Name an empty one.',
      zh: 'DATABASE_URL 指定的数据库中已有其他数据。请指定一个空数据库。',
    });
    this.isOfCluster = isOfCluster;
  }
}

export const COMPANY_SCENE: Scene<{ readonly partners: typeof PARTNERS }> = {
  instance: 'company',
  readOffers,
  listBillsToPush,
  // The migrations must run in the past too: the monthly statements begin with their month.
  async begin(store, servers, say) {
    const hasTables = (await store.many(sql`SHOW TABLES`)).length > 0;
    if (!hasTables || (await listNamedPartners(store)).length === 0) await makeCompany(servers, say);
  },
  async load(store) {
    if (await hasExample(store)) throw new OtherDataError(true);
    if ((await findUserByName(store, LAST_USER)) === null) throw new OtherDataError(false);
    return { partners: PARTNERS };
  },
};

/** @throws Error if a step of the history fails; its process has printed why */
export async function makeCompany(servers: LocalSettings['overrides'], say: Say): Promise<void> {
  const steps = PAID_MONTHS + 2;
  let done = 0;
  say({
    en: 'making the database and the invented company (only once)',
    zh: '正在建立数据库和虚构的公司（只需一次）',
  });
  flushCompileCache();
  const child = fork(join(import.meta.dirname, 'history-process.ts'));
  child.on('message', (step: Text | null) => {
    if (step === null) return void child.send(servers);
    const count = `  [${++done}/${steps}]`;
    say({ en: `${count} ${step.en}`, zh: `${count} ${step.zh}` });
  });
  const [code, signal] = await once(child, 'exit');
  if (code !== 0) throw new Error(`The demo’s company could not be made (${signal ?? `exit code ${code}`})`);
}
