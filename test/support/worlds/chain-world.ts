/**
 * Does the steps of the chain model on the real system: HTTP for pushes, the real stages for their work, and workers
 * that die in between. The results are compared with the model.
 *
 * Partners, stations and months are the indexes of the model (`chain-model.ts`).
 */

import { expect } from 'chai';
import { verifyBills } from '../../../src/actions/ledger/verify-bills.ts';
import type { StageName } from '../../../src/domain/tasks/stage.ts';
import { TaskStatus } from '../../../src/domain/tasks/task-status.ts';
import { releaseSlot } from '../../../src/engine/release-slot.ts';
import { runTasks } from '../../../src/engine/run-tasks.ts';
import { takeSlot } from '../../../src/engine/take-slot.ts';
import { takeTurn } from '../../../src/engine/take-turn.ts';
import { RefusedError } from '../../../src/errors/errors.ts';
import { IncomeDifference } from '../../../src/store/entities/difference.ts';
import { PartnerAccount, PartnerBill } from '../../../src/store/entities/income.ts';
import { PushedRow, PushedRowPlace } from '../../../src/store/entities/push.ts';
import { AS, alias, pick, sql } from '../../../src/store/statement.ts';
import type { Store } from '../../../src/store/store.ts';
import { memberText } from '../../../src/store/text-in-sql.ts';
import { confirmingBills } from '../api/confirming.ts';
import type { Answer, PartnerApi } from '../api/partner-api.ts';
import { PartnerAccounts, type PushedRows, Slots, Tasks } from '../database/tables.ts';
import { drain } from '../engine/drain.ts';
import { getTask } from '../engine/tasks.ts';
import { DyingStore } from '../faults/dying-store.ts';
import {
  type Columns,
  type MadeMapping,
  type MadePartner,
  makeBillLock,
  makeMapping,
  makePlatformAccount,
  makePlatformBill,
  makePropStation,
  makeSnapshot,
  releaseBillLock,
} from '../rows/factory.ts';
import {
  type Amounts,
  type ChainModel,
  giveVerdict,
  MONTHS,
  type ModelBill,
  type PartnerPlan,
  PRE_RENT,
  platformStationOf,
  type RowPlan,
  STATIONS,
  type StationTask,
} from './chain-model.ts';
import { makeStagedPartner, type Stages } from './stages.ts';

const a = alias(PartnerAccount, 'a');
const b = alias(PartnerBill, 'b');
const d = alias(IncomeDifference, 'd');
const r = alias(PushedRow, 'r');
const w = alias(PushedRowPlace, 'w');

export const CHAIN: readonly StageName[] = ['bill-station', 'income-diff', 'account-shard', 'bill-snapshot'];
const DYING_WORKER = 'worker-that-dies';

export class ChainWorld {
  readonly model: ChainModel;
  readonly #stages: Stages;
  readonly #api: PartnerApi;
  readonly #partners: MadePartner[] = [];
  readonly #mappings: MadeMapping[][] = [];
  /** Ids of the platform stations, by their name in the model (`platformStationOf`). */
  readonly #platforms = new Map<string, string>();
  readonly #locks = new Map<string, string>();
  /** Ids of the accepted pushes, by their number in the model. */
  readonly #pushIds = new Map<number, string>();
  readonly #sent: { readonly partner: number; readonly body: object; readonly answer: Answer }[] = [];
  #pushes = 0;

  constructor(stages: Stages, api: PartnerApi, model: ChainModel) {
    this.#stages = stages;
    this.#api = api;
    this.model = model;
  }

  get #store(): Store {
    return this.#stages.store;
  }

  async make(): Promise<this> {
    for (const [partner, plan] of this.model.partners.entries()) {
      const made = await makeStagedPartner(this.#store, {
        payment_flow: plan.enabled ? 'ENABLED' : 'DISABLED',
        versioned: plan.versioned ? 1 : 0,
      });
      this.#partners.push(made);
      this.#mappings.push([]);
      for (let station = 0; station < STATIONS; station++) await this.#makeStation(partner, plan, station);
    }
    return this;
  }

  async #makeStation(partner: number, plan: PartnerPlan, station: number): Promise<void> {
    const { partnerOrgId } = this.#partners[partner]!;
    const name = platformStationOf(partner, station);
    const platformStationId = name === null ? null : await this.#findOrMakePlatformStation(name);
    const mapping = await makeMapping(this.#store, partnerOrgId, { platform_station_id: platformStationId });
    this.#mappings[partner]!.push(mapping);
    if (platformStationId === null) return;
    const accountId = await makePlatformAccount(this.#store, { partnerOrgId, platformStationId });
    for (const [at, month] of MONTHS.entries()) {
      const where = { partnerOrgId, platformStationId, month };
      const ours = plan.ours[station]![at];
      if (ours) await makePlatformBill(this.#store, { ...where, accountId }, columnsOf(ours));
      if (plan.snapshots[station]![at]) await makeSnapshot(this.#store, where);
    }
  }

  async #findOrMakePlatformStation(name: string): Promise<string> {
    const id = this.#platforms.get(name) ?? (await makePropStation(this.#store));
    this.#platforms.set(name, id);
    return id;
  }

  async push(partner: number, plans: readonly RowPlan[]): Promise<void> {
    const push = ++this.#pushes;
    const expected = this.model.push(partner, push, plans);
    const body = { stations: plans.map((plan) => this.#entryOf(partner, plan)) };
    const answer = await this.#send(partner, push, body);
    expect(answer.body.receipts.map((one: Receipt) => one.reason ?? one.receipt)).to.deep.equal(expected);
    expect(answer.status).to.equal(expected.includes('ACCEPTED') ? 202 : 422);
    if (answer.status === 202) this.#pushIds.set(push, answer.body.pushId);
    this.#sent[push] = { partner, body, answer };
  }

  /**
   * Sends the same request again. It must get the first answer and create no new work (ING-2).
   * @param choice any number; it selects one of the accepted pushes
   */
  async repeat(choice: number): Promise<void> {
    const accepted = [...this.#pushIds.keys()];
    const push = accepted[choice % accepted.length];
    if (push === undefined) return;
    const { partner, body, answer } = this.#sent[push]!;
    const again = await this.#send(partner, push, body);
    expect([again.status, again.body.pushId, again.body.code]).to.deep.equal([
      202,
      answer.body.pushId,
      'IDEMPOTENCY',
    ]);
  }

  #send(partner: number, push: number, body: object): Promise<Answer> {
    return this.#api
      .as(this.#partners[partner]!)
      .push(body, { identity: `${this.#partners[partner]!.orgCode}-${push}` });
  }

  #entryOf(partner: number, plan: RowPlan) {
    const mapping = this.#mappings[partner]![plan.station]!;
    const { versioned } = this.model.partners[partner]!;
    return {
      partnerStationNo: plan.flaw === 'unknown station' ? 'nobody-knows-it' : mapping.partnerStationNo,
      bills: [
        {
          billYearMonth: MONTHS[plan.month],
          rent: plan.flaw === 'bad rent' ? '-1' : moneyText(plan.rent),
          preRent: moneyText(PRE_RENT),
          deductionAmount: moneyText(plan.deduction),
          freezeAmount: moneyText(plan.freeze),
          ...(versioned ? { dataVersion: plan.dataVersion } : {}),
        },
      ],
    };
  }

  /** Does all due work at the stage. At the station stage, the model does the same work in the same order. */
  async turn(stage: StageName, partner: number): Promise<void> {
    if (stage !== 'bill-station') {
      await this.#stages.turn(stage, this.#orgId(partner));
      return;
    }
    const due = await this.#dueStationTasks(partner);
    await this.#stages.turn(stage, this.#orgId(partner));
    await this.#replayInModel(due, 'all');
  }

  /** Simulates a worker that dies after this number of commits. Then the lease of its slot ends. */
  async kill(stage: StageName, partner: number, commits: number): Promise<void> {
    const due = stage === 'bill-station' ? await this.#dueStationTasks(partner) : [];
    const store = new DyingStore(this.#store.orm).dieAfter(commits);
    const engine = { ...this.#stages.engine, store, worker: DYING_WORKER };
    const slot = { stage, partnerOrgId: this.#orgId(partner), slotNo: 1 };
    await takeTurn(engine, this.#stages.handlerOf(stage), slot, { contended: false });
    await this.#store.change(
      sql`UPDATE ${Slots} SET ${Slots.leaseEnd} = SYSDATE(3) WHERE ${Slots.holder} = ${DYING_WORKER}`,
    );
    await this.#replayInModel(due, 'some');
  }

  /**
   * Returns the due stations in the order in which they are claimed. Tasks of a dead worker are first returned, as by
   * the next worker that takes its slot.
   */
  async #dueStationTasks(partner: number): Promise<StationTask[]> {
    const slot = { stage: 'bill-station', partnerOrgId: this.#orgId(partner), slotNo: 1 } as const;
    const taken = await takeSlot(this.#stages.engine, slot);
    if (taken === null) throw new Error('the slot is held');
    await releaseSlot(this.#stages.engine, taken.right);
    const rows = await this.#store.many(
      sql`SELECT ${pick(Tasks, 'pushId')}, ${memberText(Tasks.taskData, 'partnerStationNo')} ${AS.text('stationNo')}
            FROM ${Tasks}
           WHERE ${Tasks.claimable} = 1 AND ${Tasks.stage} = 'bill-station'
             AND ${Tasks.partnerOrgId} = ${this.#orgId(partner)}
             AND ${Tasks.nextExecuteTime} <= NOW(3)
           ORDER BY ${Tasks.nextExecuteTime}, ${Tasks.retryCount}, ${Tasks.id}`,
    );
    return rows.map(({ pushId, stationNo }) => this.#modelTaskOf(pushId, stationNo));
  }

  #modelTaskOf(pushId: string, stationNo: string): StationTask {
    const task = this.model.stationTasks.find(
      ({ partner, station, push }) =>
        this.#pushIds.get(push) === pushId &&
        this.#mappings[partner]![station]!.partnerStationNo === stationNo,
    );
    if (task === undefined)
      throw new Error(`a task for station ${stationNo} of push ${pushId}, which nobody sent`);
    return task;
  }

  /** Lets the model process the tasks that the real worker has finished, and compares their statuses. */
  async #replayInModel(due: readonly StationTask[], expectedDone: 'all' | 'some'): Promise<void> {
    for (const task of due) {
      const status = await this.#statusOf(task);
      if (status === TaskStatus.PENDING || status === TaskStatus.RUNNING) {
        expect(expectedDone, `station ${task.station} of push ${task.push} was left`).to.equal('some');
        continue;
      }
      this.model.work(task);
      expect(status, `station ${task.station} of push ${task.push}`).to.equal(
        task.state === 'committed' ? TaskStatus.SUCCESS : TaskStatus.FAILED,
      );
    }
  }

  async #statusOf(task: StationTask): Promise<number> {
    const { status } = await getTask(this.#store, { taskCode: await this.#codeOf(task) });
    return status;
  }

  async #codeOf({ partner, station, push }: StationTask): Promise<string> {
    const { code } = await this.#store.one(
      sql`SELECT ${Tasks.taskCode.as('code')} FROM ${Tasks}
           WHERE ${Tasks.stage} = 'bill-station' AND ${Tasks.pushId} = ${this.#pushIds.get(push)!}
             AND ${memberText(Tasks.taskData, 'partnerStationNo')} = ${this.#mappings[partner]![station]!.partnerStationNo}`,
    );
    return code;
  }

  async lock(partner: number, station: number, month: number): Promise<void> {
    const name = platformStationOf(partner, station);
    const key = `${name}:${month}`;
    if (name === null || this.#locks.has(key)) return;
    const where = {
      platformStationId: this.#platforms.get(name)!,
      month: MONTHS[month]!,
      partnerOrgId: this.#orgId(partner),
    };
    this.#locks.set(key, await makeBillLock(this.#store, where));
    this.model.locks.add(key);
  }

  /** @param choice any number; it selects one of the existing locks */
  async unlock(choice: number): Promise<void> {
    const keys = [...this.#locks.keys()];
    const key = keys[choice % keys.length];
    if (key === undefined) return;
    await releaseBillLock(this.#store, this.#locks.get(key)!);
    this.#locks.delete(key);
    this.model.locks.delete(key);
  }

  async runFailedByHand(partner: number): Promise<void> {
    const codes = await Promise.all(this.model.reopen(partner).map((task) => this.#codeOf(task)));
    if (codes.length === 0) return;
    const run = { stage: 'bill-station', taskCodes: codes, businessKeys: null } as const;
    // The call waits 0 ms for results, so the tasks are only made due. A later turn runs them.
    const { items } = await runTasks(this.#stages.engine, run, 0);
    expect(items.map((item) => item.outcome)).to.deep.equal(codes.map(() => 'STILL_WAITING'));
  }

  /**
   * Changes the order of the partner's waiting work, and makes some of it due much later. Each task gets a
   * pseudo-random due time, between 700 minutes ago and 300 minutes from now.
   */
  async shuffle(partner: number, salt: number): Promise<void> {
    await this.#store.change(
      sql`UPDATE ${Tasks}
             SET ${Tasks.nextExecuteTime} = NOW(3) + INTERVAL CAST(CRC32(CONCAT(${Tasks.id}, '/',
                 ${salt})) % 1000 AS SIGNED) - 700 MINUTE
           WHERE ${Tasks.claimable} = 1 AND ${Tasks.partnerOrgId} = ${this.#orgId(partner)}`,
    );
  }

  /**
   * Gives all bills the verdict VERIFIED or UNQUALIFIED, except one in every `skipEvery`. A verdict is refused if the
   * bill's difference is missing or out of date.
   */
  async verify(skipEvery: number, verified: boolean): Promise<void> {
    for (const [at, bill] of [...this.model.bills.values()].entries())
      if (at % skipEvery !== skipEvery - 1) await this.#verifyOne(bill, verified);
  }

  async #verifyOne(bill: ModelBill, verified: boolean): Promise<void> {
    const { partner, station, month } = bill.row;
    const verdict = verified ? 'VERIFIED' : 'UNQUALIFIED';
    const { partnerBillId, acceptNo } = await this.#billOf(partner, station, month);
    const requested = { partnerBillId, acceptNo, partnerQueryStatus: verdict, reason: 'looked at' } as const;
    const refused = await confirmingBills({ verifications: [requested] }, (sent) =>
      verifyBills(this.#store, sent, 'operator-1'),
    ).then(
      () => null,
      (error: unknown) => {
        if (error instanceof RefusedError) return error.code;
        throw error;
      },
    );
    if (refused === null) giveVerdict(bill, verdict);
    else if (this.model.partners[partner]!.enabled)
      expect(refused).to.be.oneOf(['NO_DIFFERENCE', 'DIFFERENCE_BEHIND']);
    else expect(refused).to.be.oneOf(['NO_DIFFERENCE', 'PAYMENT_NOT_ENABLED']);
  }

  #billOf(partner: number, station: number, month: number) {
    return this.#store.one(
      sql`SELECT ${b.id.as('partnerBillId')}, ${pick(b, 'acceptNo')} FROM ${b}
            JOIN ${a} ON ${a.id} = ${b.customerAccountId}
           WHERE ${a.partnerOrgId} = ${this.#orgId(partner)}
             AND ${a.partnerStationNo} = ${this.#mappings[partner]![station]!.partnerStationNo}
             AND ${b.billYearMonth} = ${MONTHS[month]!}`,
    );
  }

  /** Works until nothing is in progress. Bill locks remain. */
  async drain(): Promise<void> {
    const ids = [...this.#partners.keys()].map((partner) => this.#orgId(partner));
    await drain(this.#stages.engine, {
      stages: CHAIN,
      withScheduled: true,
      turn: (stage, partnerOrgId) => this.turn(stage, ids.indexOf(partnerOrgId)),
    });
  }

  /** Compares bills, differences, places and totals with the model. Call it when nothing is in progress. */
  async compare(): Promise<void> {
    await this.#comparePlaces();
    expect(await this.#readBills(), 'bills and ledger').to.deep.equal(this.#expectedBills());
    expect(await this.#readAccounts(), 'accounts').to.deep.equal(this.#expectedAccounts());
  }

  async #comparePlaces(): Promise<void> {
    for (const [push, pushId] of this.#pushIds) {
      const rows = this.model.rows.filter((row) => row.push === push);
      const found = await this.#store.many(
        sql`SELECT ${r.receiptIndex.as('at')}, ${pick(w, 'place', 'rent')} FROM ${r}
              JOIN ${w} ON ${w.pushId} = ${r.pushId} AND ${w.rowNo} = ${r.rowNo}
             WHERE ${r.pushId} = ${pushId} ORDER BY ${r.receiptIndex}`,
      );
      expect(found.length, `rows of push ${push}`).to.equal(rows.length);
      const { placeName } = await import('../../../src/domain/pushes/place.ts');
      for (const [at, row] of rows.entries())
        expect(placeName(found[at]!.place), `row ${at} of push ${push}`).to.be.oneOf([
          ...this.model.finalPlacesOf(row),
        ]);
      const sum = rows.reduce((total, row) => total + (row.flaw === 'bad rent' ? 0 : row.rent), 0);
      expect(sumOfCents(found.map((row) => row.rent)), `rents of push ${push}`).to.equal(sum);
    }
  }

  #expectedBills() {
    return [...this.model.bills].sort(byKey).map(([key, bill]) => ({
      key,
      rent: bill.row.rent,
      deduction: bill.row.deduction,
      freeze: bill.row.freeze,
      pushId: this.#pushIds.get(bill.row.push),
      verdict: bill.verdict,
      ledger: this.model.ledgerOf(bill),
    }));
  }

  async #readBills() {
    const rows = await this.#store.many<Record<string, string | null>>(
      sql`SELECT ${pick(b, 'partnerOrgId')}, ${a.partnerStationNo} stationNo, ${b.billYearMonth} month,
                 ${b.rent}, ${pick(b, 'pushId')},
                 ${b.deductionAmount} deduction, ${b.freezeAmount} freeze,
                 COALESCE(${b.partnerQueryStatus}, 'NOT_VERIFIED') verdict,
                 ${b.paymentStatus} billStatus, ${b.currentPayable} billPayable, ${d.id} diffId, ${d.status},
                 ${pick(d, 'partnerRent')},
                 ${pick(d, 'diffRent', 'diffDeduction', 'paymentStatus')}, ${d.currentPayable} payable
            FROM ${b} JOIN ${a} ON ${a.id} = ${b.customerAccountId}
            LEFT JOIN ${d} ON ${d.partnerBillId} = ${b.id}`,
    );
    const bills = rows.map((row) => {
      const ledger = {
        status: row.status,
        partnerRent: toCents(row.partnerRent),
        diffRent: toCents(row.diffRent),
        diffDeduction: toCents(row.diffDeduction),
        paymentStatus: row.paymentStatus,
        payable: toCents(row.payable),
      };
      if (row.diffId !== null)
        expect([row.billStatus, row.billPayable], 'bill and difference').to.deep.equal([
          row.paymentStatus,
          row.payable,
        ]);
      return {
        key: this.#keyOf(row.partnerOrgId!, row.stationNo!, row.month!),
        rent: toCents(row.rent),
        deduction: toCents(row.deduction),
        freeze: toCents(row.freeze),
        pushId: row.pushId!,
        verdict: row.verdict!,
        ledger: row.diffId === null ? null : ledger,
      };
    });
    return bills.sort((left, right) => byKey([left.key], [right.key]));
  }

  #expectedAccounts() {
    const byAccount = Map.groupBy(this.model.bills.values(), ({ row }) => `${row.partner}/${row.station}`);
    return [...byAccount].sort(byKey).map(([key, bills]) => {
      const sum = (of: (row: Amounts) => number) => bills.reduce((total, { row }) => total + of(row), 0);
      const payable = bills.reduce(
        (total, bill) => total + Number(this.model.ledgerOf(bill)?.payable ?? 0),
        0,
      );
      const totals = { rent: sum((row) => row.rent), deduction: sum((row) => row.deduction) };
      return { key, bills: bills.length, ...totals, payable };
    });
  }

  async #readAccounts() {
    const rows = await this.#store.many<Record<string, string>>(
      sql`SELECT ${pick(PartnerAccounts, 'partnerOrgId')}, ${PartnerAccounts.partnerStationNo} stationNo,
                 ${PartnerAccounts.billCount} bills, ${PartnerAccounts.totalRent} rent,
                 ${PartnerAccounts.totalDeduction} deduction, ${PartnerAccounts.totalPayable} payable
            FROM ${PartnerAccounts}`,
    );
    const accounts = rows.map((row) => ({
      key: this.#keyOf(row.partnerOrgId!, row.stationNo!),
      bills: Number(row.bills),
      rent: toCents(row.rent!),
      deduction: toCents(row.deduction!),
      payable: toCents(row.payable!),
    }));
    return accounts.sort((left, right) => byKey([left.key], [right.key]));
  }

  #keyOf(partnerOrgId: string, stationNo: string, month?: string): string {
    const partner = this.#partners.findIndex((one) => one.partnerOrgId === partnerOrgId);
    const station = this.#mappings[partner]!.findIndex((one) => one.partnerStationNo === stationNo);
    return [partner, station, ...(month === undefined ? [] : [MONTHS.indexOf(month)])].join('/');
  }

  #orgId(partner: number): string {
    return this.#partners[partner]!.partnerOrgId;
  }
}

interface Receipt {
  readonly receipt: string;
  readonly reason?: string;
}

function columnsOf({ rent, deduction, freeze }: Amounts) {
  return {
    rent: moneyText(rent),
    pre_rent: moneyText(PRE_RENT),
    deduction_amount: moneyText(deduction),
    freeze_amount: moneyText(freeze),
  } satisfies Columns<typeof PushedRows>;
}

function moneyText(amountInCents: number): string {
  return `${Math.trunc(amountInCents / 100)}.${String(amountInCents % 100).padStart(2, '0')}`;
}

/** Converts a decimal text to cents. */
function toCents(text: string | null | undefined): number {
  return Math.round(Number(text ?? '0') * 100);
}

function sumOfCents(texts: readonly string[]): number {
  return texts.reduce((sum, text) => sum + toCents(text), 0);
}

function byKey([left]: readonly [string, ...unknown[]], [right]: readonly [string, ...unknown[]]): number {
  return left < right ? -1 : left > right ? 1 : 0;
}
