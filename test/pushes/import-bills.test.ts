/** The import kind `bills`, from the rows that the reader gives to the stored push. */

import { expect } from 'chai';
import { withoutPreview } from '../../src/actions/imports/asked-questions.ts';
import type { CheckedRow } from '../../src/actions/imports/import-kind.ts';
import { billsImport } from '../../src/actions/pushes/import-bills.ts';
import { PUSH_COLUMNS, type PushColumn } from '../../src/actions/pushes/push-columns.ts';
import type { PushTable } from '../../src/actions/pushes/table-events.ts';
import type { FileTable, TableRow } from '../../src/files/table.ts';
import { findLastOperation } from '../../src/store/audit/operation-audit.ts';
import { insertImport } from '../../src/store/imports/imports.ts';
import { upsertPartnerAccounts } from '../../src/store/ledger/partner-accounts.ts';
import { upsertPartnerBills } from '../../src/store/ledger/partner-bills.ts';
import { type PartnerApi, startPartnerApi } from '../support/api/partner-api.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { makeBillLock, makeMapping, makePartner } from '../support/rows/factory.ts';

type Cells = Partial<Record<PushColumn, string>>;
const NAMES = Object.keys(PUSH_COLUMNS) as PushColumn[];

/** A table whose headings are in row 1. A rent of `?` is a cell that the reader could not read. */
function tableOf(...bills: Cells[]): PushTable {
  const rows = bills.map((bill, at): TableRow<PushColumn> => {
    const isUnreadable = bill.rent === '?';
    const cells = Object.fromEntries(NAMES.map((name) => [name, bill[name] ?? null]));
    return {
      sheet: null,
      rowNo: at + 2,
      cells: { ...(cells as Record<PushColumn, string | null>), ...(isUnreadable ? { rent: null } : {}) },
      written: NAMES.map((name) => bill[name] ?? null),
      faults: isUnreadable
        ? [{ column: 'rent', message: { en: 'Rent is no amount.', zh: '租金不是金额。' } }]
        : [],
    };
  });
  const columns = NAMES.map((name) => ({ heading: name, name, samples: [] }));
  return {
    layout: { format: 'csv', encoding: 'utf-8', columns, missing: [], notes: [] },
    rowCount: rows.length,
    async *rows() {
      yield rows;
    },
    async [Symbol.asyncDispose]() {},
  };
}

describe('importing a partner’s bills', () => {
  let database: TestStore;
  let api: PartnerApi;

  before(async () => {
    database = await openTestStore();
    api = await startPartnerApi(database.store);
  });
  after(async () => {
    await api.close();
    await database.drop();
  });

  async function world(versioned: 0 | 1) {
    const partner = await makePartner(database.store, { versioned });
    const station = await makeMapping(database.store, partner.partnerOrgId);
    const context = withoutPreview(database.store, {
      partnerOrgId: partner.partnerOrgId,
      paymentOrderId: null,
      importer: { name: 'Lin' },
      importId: await insertImport(database.store, {
        kind: 'bills',
        partnerOrgId: partner.partnerOrgId,
        paymentOrderId: null,
        fileName: null,
        createdBy: 'Lin',
      }),
      fileDigest: '',
      statements: {},
      reason: null,
    });
    const bill = (billYearMonth: string, cells: Cells = {}): Cells => ({
      partnerStationNo: station.partnerStationNo,
      billYearMonth,
      rent: '10.00',
      ...cells,
    });
    const check = async (...bills: Cells[]) => {
      const checked: CheckedRow<string, null>[] = [];
      for await (const rows of billsImport.check(
        database.store,
        context,
        tableOf(...bills) as FileTable<PushColumn>,
      ))
        checked.push(...rows);
      return checked.map(({ verdict }) => verdict);
    };
    const push = async (...bills: Cells[]) => {
      const recorded: CheckedRow<PushColumn, null>[] = [];
      const { pushId } = await billsImport.push(
        database.store,
        context,
        tableOf(...bills) as FileTable<PushColumn>,
        async (rows) => {
          recorded.push(...rows);
        },
      );
      return { pushId, outcomes: recorded.map(({ verdict }) => verdict.outcome) };
    };
    return { partner, station, bill, check, push };
  }

  it('ING-13 the check names all faults of a row, and the rules of a push decide', async () => {
    const { station, bill, check } = await world(0);
    await makeBillLock(database.store, { platformStationId: station.platformStationId!, month: '2026-02' });
    const verdicts = await check(
      bill('2026-01'),
      bill('2026-01'),
      bill('2026-02'),
      bill('2099-01', { partnerStationNo: 'nowhere', rent: '?', preRent: '-1.00' }),
    );
    expect(
      verdicts.map((one) => [one.outcome === 'REFUSED' ? one.refusal.code : one.outcome, one.amount]),
    ).to.deep.equal([
      ['CREATED', '10.00'],
      ['DUPLICATE_IN_PUSH', '10.00'],
      ['PAYMENT_LOCKED', '10.00'],
      ['INVALID_FIELD', null],
    ]);
    expect(verdicts[1]).to.have.nested.property('refusal.message.en').that.contains('Row 2 ');
    expect(verdicts[3])
      .to.have.nested.property('refusal.message.zh')
      .that.matches(/^租金不是金额。.*预付租金.*2099-01.*没有站号对照/);
  });

  it('ING-13 the file becomes one ordinary push, also if it is confirmed again after a crash; the audit names the clerk', async () => {
    const { partner, bill, push } = await world(0);
    expect(await push(bill('2099-01'))).to.deep.equal({ pushId: null, outcomes: ['REFUSED'] });
    const bills = [bill('2026-01'), bill('2026-02', { rent: '?' })];
    const first = await push(...bills);
    expect(first.outcomes).to.deep.equal(['CREATED', 'REFUSED']);
    expect((await push(...bills)).pushId).to.equal(first.pushId);
    const { items } = (await api.as(partner).get('/api/v1/pushes')).body;
    expect(items).to.have.length(1);
    expect(items[0]).to.deep.include({
      pushId: first.pushId,
      counts: { requested: 2, accepted: 1, refused: 1 },
    });
    const audit = await findLastOperation(database.store, {
      action: 'PARTNER_BILLS_IMPORT',
      target: partner.partnerOrgId,
    });
    expect(audit?.actor).to.equal('Lin');
  });

  it('ING-13 STA-11 the check says which bills would be replaced, and asks for a missing version', async () => {
    const { bill, check, push } = await world(1);
    const { pushId } = await push(
      bill('2026-01', { dataVersion: '5' }),
      bill('2026-02', { dataVersion: '5' }),
    );
    const ranges = [{ pushId: pushId!, firstRowNo: 1, lastRowNo: 2 }];
    await upsertPartnerAccounts(database.store, ranges);
    await upsertPartnerBills(database.store, ranges);
    const [later, older, missing] = await check(
      bill('2026-01', { dataVersion: '6', rent: '12.00' }),
      bill('2026-02', { dataVersion: '4' }),
      bill('2026-03'),
    );
    expect(later).to.deep.include({ outcome: 'CHANGED', changes: { rent: ['10.00', '12.00'] } });
    expect(older?.outcome).to.equal('UNCHANGED');
    expect(missing)
      .to.have.nested.property('refusal.message.en')
      .that.contains('Fill in the column “Version”');
  });
});
