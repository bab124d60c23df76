/** Sets up a company: partners, stations, payees, and paying accounts with their bank templates. */

import type { AdminClient } from '../examples/errands/client.ts';
import { approvePayees, importFile } from '../examples/errands/errands.ts';
import { until, untilIdle } from '../examples/errands/wait.ts';
import type { ConcernReason } from '../src/domain/payments/audit/concern.ts';
import { BANK_PRESETS } from '../src/domain/payments/lists/bank-presets.ts';
import { readAccountsState } from '../src/store/owed/stale-stations.ts';
import {
  type Basis,
  monthAt,
  PARTNERS,
  payeesFile,
  roofsOf,
  roofsOfBlock,
  stationsFile,
} from './company-files.ts';
import type { BenchServer } from './server.ts';

/** Nine o'clock in Shanghai. */
export const morningOf = (day: string): string => `${day}T01:00:00Z`;
/** A company's server begins with this time. */
export const START_TIME = morningOf(`${monthAt(1)}-01`);

export interface Partner {
  readonly partnerOrgId: string;
  readonly paymentBasis: Basis;
  readonly roofs: readonly number[];
  /** The API process that its clerk uses. */
  readonly api: AdminClient;
}

export interface Company {
  readonly server: BenchServer;
  /** The first is the largest. */
  readonly partners: readonly Partner[];
  /** The ids of the paying accounts, by the name of their project company. */
  readonly accounts: ReadonlyMap<string, string>;
  readonly payeeImportId: string;
  readonly approverToken: string;
  /** Concerns that its orders have besides those that the benchmark's files cause. */
  readonly otherConcerns?: readonly ConcernReason[];
  /** The day on which the bank pays, if the server's clocks cannot be moved to the month's pay day. */
  readonly payDay?: () => string;
}

export interface Watcher {
  /** Must run the parts, one after another. Each is the work for one partner, in a cluster for all, and ends when the workers are idle. */
  step(name: string, parts: readonly { readonly basis?: Basis; run(): Promise<void> }[]): Promise<void>;
  /** Must run the work, which follows each part, and for which no person waits. */
  background?(work: () => Promise<void>): Promise<void>;
  /** Called between steps, with the requests that pages can send at this point. */
  pages?(after: string, paths: readonly string[]): Promise<void>;
}

export const UNWATCHED: Watcher = {
  async step(_name, parts) {
    for (const { run } of parts) await run();
  },
};

/** @returns a function that takes a step for each partner, and returns their results */
export function stepsOf({ server, partners }: Pick<Company, 'server' | 'partners'>, watcher: Watcher) {
  return async <Result>(
    name: string,
    work: (partner: Partner, at: number) => Promise<Result>,
  ): Promise<Result[]> => {
    const results: Result[] = [];
    const together = server.workers.length > 0 ? [partners] : partners.map((partner) => [partner]);
    const parts = together.map((some) => ({
      basis: some[0]!.paymentBasis,
      async run() {
        results.push(...(await Promise.all(some.map((partner) => work(partner, partners.indexOf(partner))))));
        await untilIdle(server.store);
        // At its own pace, the job would fall into one step or another by chance.
        const renew = () => renewAllAccounts(server);
        await (watcher.background?.(renew) ?? renew());
      },
    }));
    await watcher.step(name, parts);
    return results;
  };
}

/** The job does nothing while a worker holds a slot, which an idle one also does for a moment when it is woken. */
function renewAllAccounts({ call, store }: BenchServer): Promise<void> {
  return until('the accounts of the owners', async () => {
    await call('runJob', 'renew-accounts');
    return !(await readAccountsState(store)).isBehind;
  });
}

/** @param equal so many partners share the roofs equally, are paid by rent, and have these limits */
export async function setUpCompany(
  server: BenchServer,
  size: number,
  watcher: Watcher,
  equal?: { readonly partners: number; readonly caps: object },
): Promise<Company> {
  const { api } = server;
  const given = equal
    ? Array.from({ length: equal.partners }, (_, at) => ({
        ...PARTNERS[0],
        partnerOrgId: String(Number(PARTNERS[0].partnerOrgId) + at),
        roofs: roofsOfBlock(at, Math.ceil(size / equal.partners)),
      }))
    : PARTNERS.map((terms) => ({ ...terms, roofs: roofsOf(terms.paymentBasis, size) }));
  const partners = given
    .filter(({ roofs }) => roofs.length > 0)
    .map((partner, at) => ({ ...partner, api: server.apis[at % server.apis.length]! }));
  for (const { partnerOrgId, paymentBasis } of partners)
    await api.post('/partners', {
      partnerOrgId,
      orgCode: `P${partnerOrgId}`,
      name: `Partner ${partnerOrgId}`,
      paymentFlow: 'ENABLED',
      paymentBasis,
      paymentCycle: paymentBasis === 'PROPOSAL' ? 'LAST_MONTH' : null,
      paysToPayees: true,
      ...(equal && { caps: equal.caps }),
    });
  for (const job of ['move-cut-offs', 'inspect']) await server.call('runJob', job);
  const clerk = api.withToken(await server.call('createClerkToken'));
  const step = stepsOf({ server, partners }, watcher);
  await step('stations', ({ partnerOrgId, roofs }) =>
    importFile(api, `kind=stations&partner=${partnerOrgId}`, stationsFile(roofs)),
  );
  const [payees] = await step('payees', async ({ roofs }) => {
    const { id } = await importFile(api, 'kind=payees', payeesFile(roofs));
    await approvePayees(clerk, id);
    return id;
  });
  return {
    server,
    partners,
    accounts: await addPayingAccounts(api, clerk),
    payeeImportId: payees!,
    approverToken: await server.call('createApproverToken'),
  };
}

async function addPayingAccounts(api: AdminClient, clerk: AdminClient): Promise<Map<string, string>> {
  const { items } = await api.get<{ items: { projectCompanyId: string; projectCompanyName: string }[] }>(
    '/project-companies',
  );
  const accounts = new Map<string, string>();
  for (const { projectCompanyId, projectCompanyName: name } of items) {
    const { id } = await api.post<{ id: string }>(`/project-companies/${projectCompanyId}/paying-accounts`, {
      holder: name,
      accountNo: `370501618808000${12_300 + accounts.size}`,
      bankName: '建设银行',
    });
    await clerk.post(`/bank-accounts/${id}/approve`, {});
    await api.text('PUT', `/bank-accounts/${id}/template`, {
      ...BANK_PRESETS.CCB,
      format: 'csv',
      encoding: 'utf-8',
    });
    accounts.set(name, id);
  }
  return accounts;
}
