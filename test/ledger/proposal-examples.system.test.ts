/**
 * Worked examples of the check of proposals, on the complete system. Unless an example says otherwise, today is in
 * September, there is no cycle, and all bills are verified. `domain/proposal-check.test.ts` has the cases that need
 * no database.
 */

import { expect } from 'chai';
import { moveCutOffsTo } from '../../src/actions/ledger/jobs/move-cut-offs.ts';
import type { PaymentCycle } from '../../src/domain/ledger/payment-terms.ts';
import type { AskOrThrow } from '../support/api/answer-types.ts';
import { decideOrder } from '../support/api/approval.ts';
import { confirmingBills } from '../support/api/confirming.ts';
import { readSurpluses } from '../support/api/overpaid.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { countOpenWork } from '../support/engine/tasks.ts';
import { type MadeMapping, makeMapping } from '../support/rows/factory.ts';
import {
  ADMIN_TOKEN,
  askControlOrThrow,
  push,
  startTestSystem,
  type TestSystem,
  until,
} from '../support/system/rooftally.ts';

const MONTHS = { July: '2025-07', August: '2025-08', September: '2025-09', October: '2025-10' } as const;
const DEADLINE_MS = 30_000;

type Month = keyof typeof MONTHS;
type ByMonth<Value> = Partial<Record<Month, Value>>;
/** "100/80" is our rent 100 with the proposal 80. Either can be "none". "100" alone is a bill of ours only. */
type Bills = ByMonth<string>;
/** The payment status of each bill of the partner, and its payable amount unless that is 0. */
type Statuses = ByMonth<string>;

interface Example {
  readonly title: string;
  readonly bills: Bills;
  readonly deductions?: ByMonth<string>;
  readonly opening?: string;
  readonly cycle?: PaymentCycle;
  readonly today?: Month;
  /** The statuses when the bills have arrived. */
  readonly first: Statuses;
  /** Later events, each with the statuses after it. */
  readonly later?: readonly (readonly [event: (station: Station) => Promise<unknown>, Statuses])[];
}

const HELD = 'PRE_RENT_FAILED';

const EXAMPLES: readonly Example[] = [
  {
    title: 'AMT-1 the proposal is paid, not the rent',
    bills: { August: '100/80' },
    first: { August: 'PAYABLE 80.00' },
    later: [[(station) => station.pay('August', '80.00'), { August: 'PAID' }]],
  },
  {
    title: 'AMT-1 a proposal of 0 is settled, and a bill without a proposal cannot be paid',
    bills: { July: '100/0', August: '100/none' },
    first: { July: 'SETTLED', August: 'NO_PROPOSAL' },
  },
  {
    title: 'AMT-4 a proposal can take our rent, the opening balance and the deductions to the last fen',
    bills: { July: '250/0', August: '250/350' },
    deductions: { August: '30' },
    opening: '-120',
    first: { July: 'SETTLED', August: 'PAYABLE 350.00' },
    later: [[(station) => station.send({ August: '250/350.01' }), { July: 'SETTLED', August: HELD }]],
  },
  {
    title: 'AMT-4 the rest of a partly paid bill is payable',
    bills: { August: '100/100' },
    first: { August: 'PAYABLE 100.00' },
    later: [
      [(station) => station.pay('August', '35.00'), { August: 'PARTIALLY_PAID 65.00' }],
      [(station) => station.pay('August', '65.00'), { August: 'PAID' }],
    ],
  },
  {
    title: 'AMT-4 AMT-6 an earlier bill is held if a later one that has its rent is in an order or paid',
    bills: { July: '100', August: '100/200' },
    first: { August: 'PAYABLE 200.00' },
    later: [
      [(station) => station.order('August'), { August: 'PAYABLE 200.00' }],
      [(station) => station.send({ July: '100/100' }), { July: HELD, August: 'PAYABLE 200.00' }],
      [(station) => station.payOrder('200.00'), { July: HELD, August: 'PAID' }],
    ],
  },
  {
    title: 'AMT-4 an overpayment holds the next bill until it is offset',
    bills: { July: '130/130' },
    first: { July: 'PAYABLE 130.00' },
    later: [
      [(station) => station.pay('July', '130.00'), { July: 'PAID' }],
      [
        (station) => station.send({ July: '100/100', August: '100/100' }),
        { July: 'PAID, 30.00 overpaid', August: HELD },
      ],
      [
        (station) => station.offset('July', '30.00', 'August'),
        { July: 'PAID', August: 'PARTIALLY_PAID 70.00' },
      ],
    ],
  },
  {
    title: 'AMT-4 a proposal without a bill of ours is held',
    bills: { August: 'none/100' },
    first: { August: HELD },
  },
  {
    title: 'AMT-3 LAST_QUARTER pays the quarter in the month after it',
    bills: { July: '100/0', August: '100/0', September: '100/300' },
    cycle: 'LAST_QUARTER',
    first: { July: 'SETTLED', August: 'SETTLED', September: 'NOT_DUE' },
    later: [
      [
        (station) => station.begin('October'),
        { July: 'SETTLED', August: 'SETTLED', September: 'PAYABLE 300.00' },
      ],
    ],
  },
  {
    title: 'AMT-3 QUARTER_AHEAD pays the quarter in its first month',
    bills: { July: '100/300', August: '100', September: '100' },
    cycle: 'QUARTER_AHEAD',
    today: 'July',
    first: { July: 'PAYABLE 300.00' },
    later: [[(station) => station.pay('July', '300.00'), { July: 'PAID' }]],
  },
];

let system: TestSystem;
/** The second person, who approves an offset. */
let clerkId: string;

const ask: AskOrThrow = (method, path, body) => askControlOrThrow(system.url, method, path, body);
const untilAtRest = () =>
  until('all work to be done', DEADLINE_MS, async () => (await countOpenWork(system.store)) === 0 || null);

describe('examples of the check of proposals', () => {
  before(async () => {
    system = await startTestSystem({ skippedJobs: ['move-cut-offs'] });
    clerkId = await addUser(system.store, 'lin', ['clerk']);
  });
  after(() => system.stop());

  for (const [at, example] of EXAMPLES.entries())
    it(example.title, async () => {
      const station = await makeStation(`EXAMPLE-${at}`, example);
      await station.begin(example.today ?? 'September');
      await station.send(example.bills, example.deductions);
      expect(await station.readStatuses()).to.deep.equal(example.first);
      for (const [event, statuses] of example.later ?? []) {
        await event(station);
        expect(await station.readStatuses(), String(event)).to.deep.equal(statuses);
      }
      await assertNoFindings(system.store);
    });
});

async function makeStation(orgCode: string, { cycle, opening }: Example): Promise<Station> {
  const terms = { paymentFlow: 'ENABLED', paymentBasis: 'PROPOSAL', paymentCycle: cycle ?? null };
  const { partnerOrgId } = await ask('POST', '/partners', { orgCode, name: orgCode, ...terms });
  const { key } = await ask('POST', `/partners/${partnerOrgId}/credentials`, {});
  const mapping = await makeMapping(system.store, partnerOrgId, { opening_balance: opening ?? '0' });
  return new Station(partnerOrgId, key, mapping);
}

/** The only station of a partner. All methods but `begin` use the APIs. */
class Station {
  readonly #partnerOrgId: string;
  readonly #key: string;
  readonly #mapping: MadeMapping;
  #deductions: ByMonth<string> = {};
  #order = { path: '', paymentOrderVersionId: '' };

  constructor(partnerOrgId: string, key: string, mapping: MadeMapping) {
    this.#partnerOrgId = partnerOrgId;
    this.#key = key;
    this.#mapping = mapping;
  }

  async begin(month: Month): Promise<void> {
    await moveCutOffsTo(system.store, this.#partnerOrgId, MONTHS[month]);
  }

  /** Writes our bills, pushes those of the partner, and verifies them. */
  async send(bills: Bills, deductions = this.#deductions): Promise<void> {
    this.#deductions = deductions;
    const { platformStationId, partnerStationNo, partnerStationId } = this.#mapping;
    const rows = (Object.keys(bills) as Month[]).map((month) => {
      const [rent, proposal] = bills[month]!.split('/');
      return { month, rent, proposal };
    });
    const ours = rows
      .filter(({ rent }) => rent !== 'none')
      .map(({ month, rent }) => ({
        platformStationId,
        billYearMonth: MONTHS[month],
        rent,
        deductionAmount: deductions[month],
      }));
    if (ours.length > 0)
      await ask('POST', '/platform-bills', { partnerOrgId: this.#partnerOrgId, bills: ours });
    const proposed = rows.filter(({ proposal }) => proposal !== undefined);
    const theirs = proposed.map(({ month, rent, proposal }) => ({
      billYearMonth: MONTHS[month],
      rent: rent === 'none' ? proposal : rent,
      preRent: proposal === 'none' ? undefined : proposal,
      deductionAmount: deductions[month],
    }));
    const { body } = await push(system.url, this.#key, [
      { partnerStationNo, partnerStationId, bills: theirs },
    ]);
    expect(body.counts.accepted).to.equal(theirs.length);
    await untilAtRest();
    // The proposal is not compared, so a verdict needs a reason only if we have no bill.
    for (const { month, rent } of proposed)
      await this.#verify(month, rent === 'none' ? 'Our bill is late' : null);
  }

  async #verify(month: Month, reason: string | null): Promise<void> {
    const { id: partnerBillId, acceptNo } = await this.#getBill(month);
    await confirmingBills({ partnerBillId, acceptNo, partnerQueryStatus: 'VERIFIED', reason }, (sent) =>
      ask('POST', '/verifications', sent),
    );
  }

  async pay(month: Month, amount: string): Promise<void> {
    await this.order(month);
    await this.payOrder(amount);
  }

  async order(month: Month): Promise<void> {
    const session = await ask('POST', '/payment-sessions', {
      partnerOrgId: this.#partnerOrgId,
      months: [MONTHS[month]],
    });
    await untilAtRest();
    await ask('POST', `/payment-sessions/${session.id}/bills`, {});
    const { paymentOrderId, paymentOrderVersionId } = await ask(
      'POST',
      `/payment-sessions/${session.id}/submit`,
      {},
    );
    await untilAtRest();
    this.#order = { path: `/payment-orders/${paymentOrderId}`, paymentOrderVersionId };
  }

  /** Approves the last order, makes its list, and reports the payment. */
  async payOrder(amount: string): Promise<void> {
    const { path, ...version } = this.#order;
    const eventId = version.paymentOrderVersionId;
    await decideOrder(system, path, {
      ...version,
      eventId: `audit-${eventId}`,
      result: 'APPROVED',
    });
    const list = await ask('POST', `${path}/payment-list`, version);
    const [line] = (await ask('GET', `${path}/bills`)).items;
    expect(list.amount).to.equal(
      (await this.#listBills()).find(({ id }) => id === line.partnerBillId)?.currentPayable,
    );
    const paid = { outcome: 'PAID', orderBillId: line.orderBillId, amount, paidTime: '2025-09-20T08:00:00Z' };
    await ask('POST', `${path}/payment-results`, {
      ...version,
      results: [{ eventId: `paid-${eventId}`, ...paid }],
    });
  }

  async offset(overpaid: Month, amount: string, against: Month): Promise<void> {
    const { id } = await ask('POST', '/overpayment-settlements', {
      partnerBillId: (await this.#getBill(overpaid)).id,
      kind: 'OFFSET',
      amount,
      offsetMonth: MONTHS[against],
      reason: 'Agreed with the household',
    });
    const response = await fetch(`${system.url}/admin/api/v1/overpayment-settlements/${id}/approve`, {
      method: 'POST',
      headers: { ...signedInAs(ADMIN_TOKEN, clerkId), 'content-type': 'application/json' },
      body: '{}',
    });
    expect(response.status, await response.text()).to.equal(200);
  }

  async readStatuses(): Promise<Statuses> {
    await untilAtRest();
    const bills = await this.#listBills();
    const surpluses = await readSurpluses(
      system.store,
      bills.map(({ id }) => id),
    );
    const statuses = bills.map(({ id, billYearMonth, paymentStatus, currentPayable }) => {
      const month = (Object.keys(MONTHS) as Month[]).find((name) => MONTHS[name] === billYearMonth);
      const overpaid = surpluses.get(id);
      const status = currentPayable === '0.00' ? paymentStatus : `${paymentStatus} ${currentPayable}`;
      return [month, overpaid === undefined ? status : `${status}, ${overpaid} overpaid`];
    });
    return Object.fromEntries(statuses);
  }

  async #getBill(month: Month) {
    return (await this.#listBills()).find(({ billYearMonth }) => billYearMonth === MONTHS[month])!;
  }

  async #listBills() {
    return (await ask('GET', `/partner-bills?partnerOrgId=${this.#partnerOrgId}`)).items;
  }
}
