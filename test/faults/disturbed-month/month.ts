/** The benchmark's month on a real cluster, with a third partner, and with pushes through the partners' API. */
import { randomUUID } from 'node:crypto';
import { expect } from 'chai';
import { type Company, type Partner, setUpCompany, stepsOf, type Watcher } from '../../../bench/company.ts';
import { billsFile, monthAt, payeesFile, stationsFile } from '../../../bench/company-files.ts';
import { payMonth } from '../../../bench/month.ts';
import type { BenchServer } from '../../../bench/server.ts';
import { approvePayees, importFile } from '../../../examples/errands/errands.ts';
import { createApproverToken, createClerkToken } from '../../../examples/errands/second-parties.ts';
import { untilIdle, untilPushesCompleted } from '../../../examples/errands/wait.ts';
import { inSteps } from '../../../src/domain/in-steps.ts';
import { dayOf, shanghaiMonth } from '../../../src/domain/month.ts';
import { readAccountsState } from '../../../src/store/owed/stale-stations.ts';
import { listPartnersInOtherMonth } from '../../../src/store/partners/payment-terms.ts';
import type { Statement } from '../../../src/store/statement.ts';
import { listTasks, UNFINISHED } from '../../support/engine/tasks.ts';
import type { Faults } from './faults.ts';
import { RepeatingClient, type Requests } from './repeating-client.ts';

/** The largest partner has four fifths of them, which is enough for subtasks (ENG-23). */
const FIRST_ROOFS = 1_300;
const THIRD_PARTNER_ROOFS = 200;
/** The month needs a differing bill of each partner, and this roof has one. */
const THIRD_PARTNER_FIRST_ROOF = 2_000;
export const ROOFS = FIRST_ROOFS + THIRD_PARTNER_ROOFS;
const STATIONS_OF_PUSH = 100;

/** Ends when all background work is done. @throws Error unless each household has got exactly its rent */
export async function runMonth(requests: Requests, faults: Faults | null): Promise<void> {
  const { cluster } = requests;
  const server = serverOf(requests);
  const watcher = watcherOf(requests, faults);
  await cluster.untilAllStarted();
  const company = await addThirdPartner(await setUpCompany(server, FIRST_ROOFS, watcher), watcher);
  await cluster.until('the cut-offs', async () => {
    const behind = await requests.read(() =>
      listPartnersInOtherMonth(cluster.store, shanghaiMonth(Date.now())),
    );
    return behind.length === 0 || null;
  });
  await stepsOf(company, watcher)('push through the API', (partner) => pushEstimates(requests, partner));
  await payMonth({ ...company, payDay: () => dayOf(new Date().toISOString()) }, 0, watcher);
  await untilPushesCompleted(server.store);
  await cluster.until('the accounts', async () => !(await readAccountsState(cluster.store)).isBehind || null);
  await untilIdle(server.store);
}

/** The parts of a benchmark's server that the month uses. The clocks are real, and the schedulers run all jobs. */
function serverOf(requests: Requests): BenchServer {
  const { store } = requests.cluster;
  const api = new RepeatingClient(requests);
  const read = <Row>(reading: () => Promise<Row>) => api.withoutCrashedTasks(() => requests.read(reading));
  return {
    api,
    apis: [api],
    // With workers, all partners take each step at the same time.
    workers: [{}],
    async call(name: string) {
      const create = { createApproverToken, createClerkToken }[name];
      return create && read(() => create(store));
    },
    store: {
      one: (statement: Statement) => read(() => store.one(statement)),
      maybeOne: (statement: Statement) => read(() => store.maybeOne(statement)),
    },
  } as unknown as BenchServer;
}

function watcherOf({ cluster }: Requests, faults: Faults | null): Watcher {
  const describeTasks = async () =>
    JSON.stringify((await listTasks(cluster.store, { status: UNFINISHED })).slice(0, 5));
  return {
    background: async () => {},
    async step(name, parts) {
      await cluster.untilAllStarted();
      let hasEnded = false;
      const work = Promise.all(parts.map(({ run }) => run())).finally(() => {
        hasEnded = true;
      });
      await Promise.all([
        work,
        cluster.until(`the step "${name}"`, async () => hasEnded || null, describeTasks),
        faults?.disturb(name, () => hasEnded),
      ]);
    },
  };
}

async function addThirdPartner(company: Company, watcher: Watcher): Promise<Company> {
  const { api } = company.server;
  const terms = { partnerOrgId: '7003', paymentBasis: 'RENT' } as const;
  const roofs = Array.from({ length: THIRD_PARTNER_ROOFS }, (_, at) => THIRD_PARTNER_FIRST_ROOF + at);
  const partner = { ...terms, roofs, api };
  await stepsOf({ ...company, partners: [partner] }, watcher)('third partner', async () => {
    const name = 'Partner 7003';
    await api.post('/partners', {
      ...terms,
      orgCode: 'P7003',
      name,
      paymentFlow: 'ENABLED',
      paysToPayees: true,
    });
    await importFile(api, `kind=stations&partner=${terms.partnerOrgId}`, stationsFile(roofs));
    const { id } = await importFile(api, 'kind=payees', payeesFile(roofs));
    await approvePayees(api.withToken(await company.server.call('createClerkToken')), id);
  });
  // The partners push estimates before our own bills are imported.
  return { ...company, partners: [...company.partners, partner], otherConcerns: ['OUR_BILLS_LATE'] };
}

/** The partner pushes an estimate for each roof. The month's file of bills then corrects them all. */
async function pushEstimates(requests: Requests, { api, partnerOrgId, paymentBasis, roofs }: Partner) {
  const { key } = await api.post<{ key: string }>(`/partners/${partnerOrgId}/credentials`, {});
  const amounts = { rent: '50.00', ...(paymentBasis === 'PROPOSAL' && { preRent: '50.00' }) };
  for (const lines of inSteps(billsFile(roofs, monthAt(0), 'RENT').split('\n').slice(1), STATIONS_OF_PUSH)) {
    const stations = lines.map((line) => {
      const [partnerStationNo, billYearMonth] = line.split(',');
      return { partnerStationNo, bills: [{ billYearMonth, ...amounts }] };
    });
    const headers = {
      authorization: `Bearer ${key}`,
      'content-type': 'application/json',
      'idempotency-key': randomUUID(),
    };
    await requests.cluster.until('the acceptance of a push', async () => {
      const { status, bytes } = await requests.send(
        'POST',
        '/api/v1/pushes',
        headers,
        JSON.stringify({ stations }),
      );
      // 409: the first attempt still counts as being accepted.
      expect(status, bytes.toString()).to.be.oneOf([202, 409]);
      return status === 202 || null;
    });
  }
}
