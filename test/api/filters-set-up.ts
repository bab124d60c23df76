/**
 * The database of the tests of lists: two partners, each with one bill of 2026-10 and a row in every related table.
 * Tests that use HTTP see these rows.
 *
 * The other tests call the statements directly, and see only the rows that they name. `expectCases` inserts the given
 * rows, changed by the first part of each case, and expects the second part as the result. In a change, `{}` keeps a
 * row as it is, `[]` leaves it out, and a list gives several rows. `expectFound` expects one result for the given rows
 * and for each change in `found`, and none for each in `notFound`. `withRows` inserts rows once, for ordinary
 * assertions.
 *
 * The defaults of these rows (`support/database/row-cases.ts`): all ids are 1; partner Sun, station S1 of household Wang, our
 * station P1 "Roof", month 2026-10, rent 10, `acceptNo` 5; order PO1 of 10 by Lin, a payment of 3. `OTHER.…` moves a
 * row to id 2, station S2 or 2026-09. `sent` is a pushed row, `open` marks a push as in progress, `selected` puts a
 * station into a station selection, `chosen` puts a bill into a selection session, and `upload` is an import.
 */

import { ItemState } from '../../src/domain/bulk/bulk-action.ts';
import { shanghaiMonth } from '../../src/domain/month.ts';
import { funnelStageNumber, Place } from '../../src/domain/pushes/place.ts';
import { NO_FIGURES } from '../../src/domain/statements/figures.ts';
import { BankLine, JournalLine } from '../../src/store/entities/bank.ts';
import { StoredOpenItem } from '../../src/store/entities/owed.ts';
import { PaymentStop } from '../../src/store/entities/payment-stop.ts';
import { insertDifferences } from '../../src/store/imports/differences.ts';
import { insertInto, sql } from '../../src/store/statement.ts';
import { saveEntries } from '../../src/store/statements/entries.ts';
import type { Store } from '../../src/store/store.ts';
import { type ControlPlane, startControlPlane } from '../support/api/control-plane.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import {
  BulkActionItems,
  BulkActions,
  Differences,
  ImportRows,
  Imports,
  OrderBills,
  PartnerBills,
  PaymentFacts,
  PaymentFailures,
  Places,
  PlatformBills,
  ProjectCompanies,
  ProjectDifferences,
  Sessions,
  Snapshots,
} from '../support/database/tables.ts';
import { makeEngine } from '../support/engine/engine.ts';
import { insertNumberedRow, insertRow, insertRows, makeMapping } from '../support/rows/factory.ts';
import { givePayees, givePayingAccounts } from '../support/rows/payees.ts';
import { makeRelatedRows, type RelatedRows, STATION_NO } from '../support/rows/related-rows.ts';

export let test: TestStore;
export let plane: ControlPlane;
export let rows: RelatedRows;

/** Adds the hooks that set the variables above. Call it in the file's outermost `describe`. */
export function setUpLists(): void {
  before(async () => {
    test = await openTestStore();
    plane = await startControlPlane({ engine: makeEngine(test.store).engine });
    rows = await makeRelatedRows(test.store);
    const other = await makeRelatedRows(test.store);
    // Each list needs a row, and each filter a row that it adds or removes. First, a deleted bill of our own.
    await test.store.change(
      sql`UPDATE ${PlatformBills} SET ${PlatformBills.delFlag} = 1
           WHERE ${PlatformBills.partnerOrgId} = ${other.partnerOrgId}`,
    );
    await insertRow(test.store, ProjectCompanies, { id: 1, name: 'Roof company' });
    await givePayees(test.store, [rows.platformStationId, other.platformStationId]);
    for (const { platformStationId } of [rows, other])
      await test.store.change(
        insertInto(PaymentStop, { platformStationId, reason: 'Dispute', stoppedBy: 'Lin' }),
      );
    await givePayingAccounts(test.store, ['1'], { isWaiting: true });
    for (const month of ['2026-09', '2026-10'])
      await insertRow(test.store, ProjectDifferences, {
        project_company_id: 99,
        share_month: month,
        difference_count: 1,
      });
    // A paid bill that differs from ours.
    await test.store.change(
      sql`UPDATE ${Differences} SET ${Differences.status} = 'MISMATCHED', ${Differences.acceptNo} = 1,
            ${Differences.partnerBillId} = ${other.billId} WHERE ${Differences.id} = ${other.differenceId}`,
    );
    await test.store.change(
      sql`UPDATE ${PartnerBills} SET ${PartnerBills.paymentStatus} = 'PAID' WHERE ${PartnerBills.id} = ${other.billId}`,
    );
    // Pushed rows that have left the funnel.
    await test.store.change(
      sql`UPDATE ${Places} SET ${Places.place} = ${Place.STALE}, ${Places.leftAt} = ${funnelStageNumber('committed')}`,
    );
    for (const [at, made] of [rows, other].entries()) await makeActionAndImport(test.store, at + 1, made);
    // Two stations without bills, which are listed as missing. The second shares its roof with the first partner.
    await makeMapping(test.store, rows.partnerOrgId);
    await makeMapping(test.store, other.partnerOrgId, { platform_station_id: rows.platformStationId });
    await makePaidToOther(test.store, rows, other);
    await makeFailedPayment(test.store, rows);
    await makeBankAndJournal(test.store);
    const months = { billYearMonth: '2026-09', dueMonth: '2026-10' };
    const part = { ...months, partNo: 0, ownerId: '0', projectCompanyId: '1', amount: '1.00' };
    for (const [{ partnerOrgId, platformStationId }, reason] of [
      [rows, 'FROZEN'],
      [other, 'TO_PAY'],
    ] as const)
      await test.store.change(
        insertInto(StoredOpenItem, { ...part, partnerOrgId, platformStationId, reason }),
      );
    const entry = {
      bookedMonth: shanghaiMonth(Date.now()),
      projectCompanyId: '1',
      wasCounted: 0,
      figures: { ...NO_FIGURES, unverified: '1.00' },
    };
    await saveEntries(
      test.store,
      [rows, other].map(({ partnerOrgId, differenceId }) => ({
        ...entry,
        partnerOrgId,
        diffId: differenceId,
      })),
    );
  });
  after(async () => {
    await plane.close();
    await test.drop();
  });
}

/** Creates a started bulk action and a checked import, each with two different rows. */
async function makeActionAndImport(store: Store, id: number, { partnerOrgId }: RelatedRows): Promise<void> {
  const head = { id, is_complete: 1, created_by: 'Lin' };
  await insertRow(store, BulkActions, {
    ...head,
    kind: id === 1 ? 'VERIFY' : 'RETRY',
    chosen_by: '{}',
    started_by: `clerk ${id}`,
    start_time: '2026-11-01',
  });
  const item = {
    action_id: id,
    partner_org_id: partnerOrgId,
    partner_station_no: STATION_NO,
    amount: '1.00',
  };
  await insertRows(store, BulkActionItems, [
    { ...item, item_no: 1, state: ItemState.DONE },
    { ...item, item_no: 2, state: ItemState.LEFT_OUT, reason: 'PUSHED_AGAIN' },
  ]);
  await insertRow(store, Imports, { ...head, partner_org_id: partnerOrgId, ignored_headings: '[]' });
  await insertRows(
    store,
    ImportRows,
    ['CREATED', 'CHANGED'].map((outcome, at) => ({
      import_id: id,
      row_no: at + 2,
      partner_station_no: STATION_NO,
      outcome,
    })),
  );
  const finding = { en: 'Differs', zh: '不同' };
  const differences = ['OTHER_OWNER', 'OTHER_TERMS'].map((question, at) => ({
    ...{ lineNo: at + 1, rowNo: at + 2, code: `ROW_${at}`, question, field: 'householdName' },
    ...{ platformStationId: null, stationNo: STATION_NO, valueDigest: null, answer: null, isRemembered: 0 },
    shown: { householdName: null, before: null, after: null, effect: null, options: {}, finding },
  }));
  await insertDifferences(store, String(id), differences);
}

/** Makes the bill a candidate of its selection, and pays its month to the other partner. */
async function makePaidToOther(store: Store, rows: RelatedRows, other: RelatedRows): Promise<void> {
  await store.change(sql`UPDATE ${Sessions} SET ${Sessions.months} = '["2026-09", "2026-10"]'`);
  await store.change(
    sql`UPDATE ${Snapshots} SET ${Snapshots.partnerBillId} = ${rows.billId}
         WHERE ${Snapshots.partnerOrgId} = ${rows.partnerOrgId}`,
  );
  await store.change(
    sql`UPDATE ${PartnerBills} SET ${PartnerBills.paymentStatus} = 'PAYABLE', ${PartnerBills.currentPayable} = 1
         WHERE ${PartnerBills.id} = ${rows.billId}`,
  );
  const paid = {
    payment_order_id: other.orderId,
    payment_order_version_id: 0,
    partner_bill_id: other.billId,
    amount: '2.00',
  };
  const orderBillId = await insertNumberedRow(store, OrderBills, {
    ...paid,
    partner_org_id: other.partnerOrgId,
    platform_station_id: rows.platformStationId,
    bill_year_month: '2026-10',
    data_version: 2,
  });
  await insertRow(store, PaymentFacts, {
    ...paid,
    event_id: 'paid',
    order_bill_id: orderBillId,
    paid_time: '2026-11-01',
  });
}

async function makeFailedPayment(store: Store, { orderId, billId }: RelatedRows): Promise<void> {
  const { id } = await store.one(
    sql`SELECT ${OrderBills.id.as('id')} FROM ${OrderBills} WHERE ${OrderBills.partnerBillId} = ${billId}`,
  );
  await insertRow(store, PaymentFailures, {
    event_id: 'failed',
    payment_order_id: orderId,
    order_bill_id: id,
    partner_bill_id: billId,
    bill_year_month: '2026-10',
    failed_time: '2026-11-01',
  });
}

/** The journal's sums are those of the current year. */
async function makeBankAndJournal(store: Store): Promise<void> {
  await insertRow(store, ProjectCompanies, { id: 2, name: 'Paying company' });
  const accountId = (await givePayingAccounts(store, ['2']))[0]!.id;
  const bookedMonth = shanghaiMonth(Date.now());
  const shared = { accountId, day: `${bookedMonth}-01`, amount: '1.00' };
  const entry = { ...shared, bookedMonth, resultDay: shared.day, kind: 'PAID', months: '2026-10' } as const;
  for (const no of ['1', '2']) {
    await store.insert(
      insertInto(BankLine, { ...shared, importId: '1', lineKey: no, state: 'OPEN', issue: 'UNKNOWN' }),
    );
    await store.insert(
      insertInto(JournalLine, {
        ...entry,
        projectCompanyId: no,
        platformStationId: no,
        holder: `Holder ${no}`,
      }),
    );
  }
}
