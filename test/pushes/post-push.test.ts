/**
 * The responses to pushes, and the data that they leave in the database.
 *
 * Each test has a new partner. No stage runs, so accepted rows stay pending. `stationOf` builds a station's entry with
 * a rent of 100.00 for each month. `identity` is the Idempotency-Key: a new one by default, none if null. Receipts are
 * in the order of the request (`index`, from 0), and their `reason` is null if the bill was accepted. Stored rows are
 * sorted by station and month (`rowNo`, from 1).
 */

import { hash } from 'node:crypto';
import { expect } from 'chai';
import { addMonths, shanghaiMonth } from '../../src/domain/month.ts';
import { Place } from '../../src/domain/pushes/place.ts';
import { stationTaskCode } from '../../src/domain/tasks/task-codes.ts';
import { TaskStatus } from '../../src/domain/tasks/task-status.ts';
import { CredentialLookup } from '../../src/partner-api/credential-lookup.ts';
import { readMonthTimeMs } from '../../src/store/clock.ts';
import { PushedRowPlace } from '../../src/store/entities/push.ts';
import { findPush } from '../../src/store/pushes/pushes.ts';
import { alias, pick, sql } from '../../src/store/statement.ts';
import {
  type PartnerApi,
  type PartnerClient,
  startPartnerApi,
  stationOf,
} from '../support/api/partner-api.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { OpenPushes, Partners, Places, PushedRows, Pushes, PushMonths } from '../support/database/tables.ts';
import { withProcessClock } from '../support/engine/clock.ts';
import { listTasks } from '../support/engine/tasks.ts';
import {
  type Columns,
  type MadePartner,
  makeBillLock,
  makeCredential,
  makeMapping,
  makeMappings,
  makePartner,
} from '../support/rows/factory.ts';

const rowPlace = alias(PushedRowPlace, 'rowPlace');

describe('POST /api/v1/pushes', () => {
  let database: TestStore;
  let api: PartnerApi;
  let partner: MadePartner;
  let client: PartnerClient;

  before(async () => {
    database = await openTestStore();
    api = await startPartnerApi(database.store);
  });
  after(async () => {
    await api.close();
    await database.drop();
  });
  beforeEach(async () => {
    partner = await makePartner(database.store);
    client = api.as(partner);
    api.woken.length = 0;
  });

  /** Maps a new station of the partner, and returns its number. */
  const makeStation = async (columns = {}) =>
    (await makeMapping(database.store, partner.partnerOrgId, columns)).partnerStationNo;
  const storedPushes = () =>
    database.store.many(
      sql`SELECT ${Pushes.pushId} FROM ${Pushes} WHERE ${Pushes.partnerOrgId} = ${partner.partnerOrgId}`,
    );

  describe('authentication', () => {
    it('ING-1 DEC-16 without a key, or with an unknown or revoked one or another scheme, the response is 401 with instructions', async () => {
      const revoked = await makeCredential(database.store, partner.partnerOrgId, {
        revoked_at: '2020-01-01 00:00:00.000',
      });
      const headers = [
        {},
        { authorization: 'Bearer nobody' },
        { authorization: `Bearer ${revoked}` },
        { authorization: `Basic ${partner.key}` },
      ];
      for (const one of headers) {
        const answer = await api.ask('/api/v1/pushes', {
          method: 'POST',
          headers: one as Record<string, string>,
          body: '{',
        });
        expect([answer.status, answer.body.code]).to.deep.equal([401, 'UNAUTHENTICATED']);
        expect(answer.headers.get('www-authenticate')).to.equal('Bearer');
        expect(answer.headers.get('content-type')).to.contain('application/problem+json');
      }
    });

    it('ING-1 CON-41 two keys can be valid at the same time, so that one can replace the other', async () => {
      const second = await makeCredential(database.store, partner.partnerOrgId);
      const body = { stations: [stationOf(await makeStation(), ['2026-05'])] };
      expect((await client.push(body)).status).to.equal(202);
      expect((await api.as({ key: second }).push(body)).status).to.equal(202);
    });

    it('ING-1 DEC-3 a station belongs to its partner: stations of others are unknown, and the body cannot name another partner', async () => {
      const other = await makePartner(database.store);
      const { partnerStationNo } = await makeMapping(database.store, other.partnerOrgId);
      const answer = await client.push({ stations: [stationOf(partnerStationNo, ['2026-05'])] });
      expect(answer.body.receipts[0]!.reason).to.equal('UNKNOWN_STATION');
      const named = await client.push({ partnerOrgId: other.partnerOrgId, stations: [] });
      expect([named.status, named.body.code]).to.deep.equal([400, 'MALFORMED_BODY']);
    });
  });

  describe('accepted pushes', () => {
    it('ING-5 ING-6 ING-8 STA-7 ENG-1 ENG-2 ENG-7 ENG-13 all rows accepted: 202 ACCEPTED, rows and station tasks are stored, and the station stage is woken', async () => {
      const [a, b] = [await makeStation(), await makeStation()];
      const answer = await client.push({
        stations: [stationOf(b, ['2026-06', '2026-05']), stationOf(a, ['2026-05'])],
      });
      expect(answer.status).to.equal(202);
      expect(answer.body).to.include({ code: 'ACCEPTED', ignoredFieldCount: 0 });
      expect(answer.body.counts).to.deep.equal({ requested: 3, accepted: 3, refused: 0 });
      expect(answer.body.amounts).to.deep.equal({ requested: '300.00', accepted: '300.00', refused: '0.00' });
      expect(answer.body.traceId).to.match(/^[0-9a-f]{32}$/);
      const { pushId } = answer.body;
      const rows = await database.store.many(
        sql`SELECT ${PushedRows.rowNo}, ${PushedRows.receiptIndex}, ${PushedRows.partnerStationNo},
                   ${PushedRows.billYearMonth}, ${PushedRows.accepted}, ${Places.place}, ${Places.leftAt},
                   ${rowPlace.reason}, ${rowPlace.rent}
              FROM ${PushedRows} JOIN ${rowPlace} USING (${PushedRows.pushId}, ${PushedRows.rowNo})
             WHERE ${PushedRows.pushId} = ${pushId} ORDER BY ${PushedRows.rowNo}`,
      );
      const row = (
        row_no: number,
        receipt_index: number,
        partner_station_no: string,
        bill_year_month: string,
      ): Columns<typeof PushedRows> & Columns<typeof Places> => ({
        row_no,
        receipt_index,
        partner_station_no,
        bill_year_month,
        accepted: 1,
        place: Place.STATION_PENDING,
        left_at: null,
        reason: null,
        rent: '100.00',
      });
      expect(rows).to.deep.equal([row(1, 2, a, '2026-05'), row(2, 1, b, '2026-05'), row(3, 0, b, '2026-06')]);
      const tasks = await listTasks(database.store, { pushId });
      const task = (no: string, firstRowNo: number, lastRowNo: number) => ({
        taskType: 'PARTNER_STATION_BILL',
        taskCode: stationTaskCode(pushId, no),
        businessKey: stationTaskCode(pushId, no),
        taskData: {
          pushId,
          partnerStationNo: no,
          firstRowNo,
          lastRowNo,
          parentTraceId: answer.body.traceId,
        },
        status: TaskStatus.PENDING,
        stage: 'bill-station',
        partnerOrgId: partner.partnerOrgId,
        claimable: 1,
        maxRetryCount: 8,
      });
      expect(tasks).to.have.length(2);
      expect(tasks[0]).to.deep.include(task(a, 1, 1));
      expect(tasks[1]).to.deep.include(task(b, 2, 3));
      expect(api.woken).to.deep.equal([['bill-station', partner.partnerOrgId]]);
    });

    it('ING-3 ING-5 ING-6 COV-1 COV-2 DEC-22 some rows accepted: 202 PARTIALLY_ACCEPTED, receipts for all rows in order, other rows not affected', async () => {
      const no = await makeStation();
      const answer = await client.push({
        stations: [
          {
            partnerStationNo: no,
            bills: [
              { billYearMonth: '2026-05', rent: '100', rowId: 'a' },
              { billYearMonth: '2026-13', rent: '5', rowId: 'b' },
              { billYearMonth: '2026-05', rent: '7', rowId: 'c' },
            ],
          },
          { partnerStationNo: 'nowhere', bills: [{ billYearMonth: '2026-05', rent: 3 }] },
        ],
      });
      expect([answer.status, answer.body.code]).to.deep.equal([202, 'PARTIALLY_ACCEPTED']);
      expect(answer.body.counts).to.deep.equal({ requested: 4, accepted: 1, refused: 3 });
      expect(answer.body.amounts).to.deep.equal({
        requested: '115.00',
        accepted: '100.00',
        refused: '15.00',
      });
      const receipts = answer.body.receipts.map(
        ({ index, partnerStationNo, billYearMonth, rowId, receipt, reason, pointer }) => [
          index,
          partnerStationNo,
          billYearMonth,
          rowId,
          receipt,
          reason,
          pointer,
        ],
      );
      expect(receipts).to.deep.equal([
        [0, no, '2026-05', 'a', 'ACCEPTED', null, null],
        [1, no, '2026-13', 'b', 'REFUSED', 'INVALID_FIELD', '/stations/0/bills/1/billYearMonth'],
        [2, no, '2026-05', 'c', 'REFUSED', 'DUPLICATE_IN_PUSH', '/stations/0/bills/2'],
        [3, 'nowhere', '2026-05', null, 'REFUSED', 'UNKNOWN_STATION', '/stations/1/partnerStationNo'],
      ]);
      for (const receipt of answer.body.receipts) expect(receipt.contentHash).to.match(/^[0-9a-f]{64}$/);
      const places = await database.store.many(
        sql`SELECT ${Places.place}, ${Places.leftAt}, ${Places.reason}, ${Places.rent} FROM ${Places}
             WHERE ${Places.pushId} = ${answer.body.pushId} ORDER BY ${Places.rowNo}`,
      );
      // Place 1 is INVALID, 3 is STATION_PENDING. Refused rows leave the funnel at step 1. The invalid month sorts
      // first.
      expect(places.map((row) => Object.values(row))).to.deep.equal([
        [1, 1, 'INVALID_FIELD', '5.00'],
        [3, null, null, '100.00'],
        [1, 1, 'DUPLICATE_IN_PUSH', '7.00'],
        [1, 1, 'UNKNOWN_STATION', '3.00'],
      ]);
      const [task, ...others] = await listTasks(database.store, { pushId: answer.body.pushId });
      expect(task?.taskData, 'the range may contain refused rows').to.include({
        firstRowNo: 1,
        lastRowNo: 3,
      });
      expect(others, 'a station without an accepted bill has no task').to.deep.equal([]);
    });

    it('ING-3 DEC-16 errors in the fields of a station are reported before errors in its bills', async () => {
      const entry = stationOf(await makeStation(), ['2026-05'], { rent: '-1' });
      const pointerOf = async (body: object) =>
        (await client.push({ stations: [body] })).body.receipts[0]!.pointer;
      expect(await pointerOf({ ...entry, colour: 'red' })).to.equal('/stations/0/colour');
      expect(await pointerOf(entry)).to.equal('/stations/0/bills/0/rent');
    });

    it('ING-5 no row accepted: 422 REJECTED with receipts, nothing is stored, and the key can be used again', async () => {
      const body = { stations: [stationOf('nowhere', ['2026-05', '2026-06'])] };
      const answer = await client.push(body, { identity: 'again' });
      expect([answer.status, answer.body.code]).to.deep.equal([422, 'REJECTED']);
      expect(answer.headers.get('content-type')).to.contain('application/problem+json');
      expect(answer.body.counts).to.deep.equal({ requested: 2, accepted: 0, refused: 2 });
      expect(answer.body.receipts).to.have.length(2);
      expect(await storedPushes()).to.deep.equal([]);
      await makeMapping(database.store, partner.partnerOrgId, { partner_station_no: 'nowhere' });
      const second = await client.push({ ...body, totalCount: 2 }, { identity: 'again' });
      expect([second.status, second.body.code]).to.deep.equal([202, 'ACCEPTED']);
      expect(api.woken).to.have.length(1);
    });

    it('ING-5 no rows: 202 SKIPPED, and no work is created', async () => {
      const answer = await client.push({ stations: [], totalCount: 0, totalAmount: '0' });
      expect([answer.status, answer.body.code]).to.deep.equal([202, 'SKIPPED']);
      expect(answer.body.receipts).to.deep.equal([]);
      expect(await storedPushes()).to.have.length(1);
      expect(api.woken).to.deep.equal([]);
    });

    it('ING-3 if a station occurs twice in a push, the receipts of both entries name the same station', async () => {
      const no = await makeStation();
      const answer = await client.push({
        stations: [stationOf(no, ['2026-05']), stationOf(no, ['2026-06', '2026-05'])],
      });
      expect(answer.body.receipts.map((one) => one.reason)).to.deep.equal([null, null, 'DUPLICATE_IN_PUSH']);
      expect(answer.body.receipts[2]!.message).to.contain('/stations/0/bills/0');
      const tasks = await listTasks(database.store, { pushId: answer.body.pushId });
      expect(tasks.map((task) => task.taskData)).to.have.length(1);
      expect(tasks[0]!.taskData).to.include({ firstRowNo: 1, lastRowNo: 3 });
    });

    it('ING-3 DEC-16 the same month of two stations, and of two years, is no duplicate', async () => {
      const stations = [
        stationOf(await makeStation(), ['2025-05', '2026-05']),
        stationOf(await makeStation(), ['2026-05']),
      ];
      expect((await client.push({ stations })).body.code).to.equal('ACCEPTED');
    });

    it('DEC-1 ING-3 DEC-16 a row is a duplicate only of an accepted row', async () => {
      const no = await makeStation();
      const bills = [
        { billYearMonth: '2026-05', rent: 'x' },
        { billYearMonth: '2026-05', rent: '1' },
        { billYearMonth: '2026-05', rent: '1' },
      ];
      const answer = await client.push({ stations: [{ partnerStationNo: no, bills }] });
      expect(answer.body.receipts.map((one) => one.reason)).to.deep.equal([
        'INVALID_FIELD',
        null,
        'DUPLICATE_IN_PUSH',
      ]);
    });

    it('STA-11 DEC-3 ING-3 versions, months and ids are checked against the data of the partner and the mapping', async () => {
      const versioned = await makePartner(database.store, { versioned: 1 });
      const mapped = await makeMapping(database.store, versioned.partnerOrgId, {
        active_from_month: '2026-05',
        active_to_month: '2026-06',
      });
      const answer = await api.as(versioned).push({
        stations: [
          stationOf(mapped.partnerStationNo, ['2026-04', '2026-05'], { dataVersion: 3 }),
          stationOf(mapped.partnerStationNo, ['2026-06']),
          {
            ...stationOf(mapped.partnerStationNo, ['2026-06'], { dataVersion: 3 }),
            partnerStationId: 'OTHER',
          },
          {
            ...stationOf(mapped.partnerStationNo, ['2026-06'], { dataVersion: 3 }),
            partnerStationId: mapped.partnerStationId,
          },
        ],
      });
      const seen = answer.body.receipts.map((one) => [one.reason, one.pointer]);
      expect(seen).to.deep.equal([
        ['UNKNOWN_STATION', '/stations/0/bills/0/billYearMonth'],
        [null, null],
        ['INVALID_FIELD', '/stations/1/bills/0/dataVersion'],
        ['INVALID_FIELD', '/stations/2/partnerStationId'],
        [null, null],
      ]);
    });

    it('DEC-2 a bill of the current month is accepted, and one of the next month is refused', async () => {
      const own = await makePartner(database.store);
      const { partnerStationNo } = await makeMapping(database.store, own.partnerOrgId);
      const month = shanghaiMonth(await readMonthTimeMs(database.store));
      const { body } = await api
        .as(own)
        .push({ stations: [stationOf(partnerStationNo, [month, addMonths(month, 1)])] });
      expect(body.receipts.map((one) => one.reason)).to.deep.equal([null, 'INVALID_FIELD']);
    });

    it('DEC-1 a station number with a trailing space is refused, not trimmed', async () => {
      const no = await makeStation();
      const answer = await client.push({
        stations: [stationOf(`${no} `, ['2026-05']), stationOf(no, ['2026-05'])],
      });
      expect(answer.body.receipts.map((one) => one.reason)).to.deep.equal(['INVALID_FIELD', null]);
    });

    it('DEC-1 station numbers are case-sensitive', async () => {
      await makeMapping(database.store, partner.partnerOrgId, { partner_station_no: 'Case-1' });
      const answer = await client.push({
        stations: [stationOf('case-1', ['2026-05']), stationOf('Case-1', ['2026-05'])],
      });
      expect(answer.body.receipts.map((one) => one.reason)).to.deep.equal(['UNKNOWN_STATION', null]);
    });

    it('ING-6 STA-6 DEC-1 every field of the request is stored in its normalised form', async () => {
      const mapped = await makeMapping(database.store, partner.partnerOrgId);
      const answer = await client.push({
        stations: [
          {
            partnerStationNo: mapped.partnerStationNo,
            partnerStationId: mapped.partnerStationId,
            householdName: '张三 😀 O\'Neil \\ "x" ?',
            rentPayMethod: 'BANK',
            bills: [
              {
                billYearMonth: '2026-05',
                settlementAmount: 1000.5,
                shareRatio: '0.85',
                period: 3,
                sharingBlockCount: 12,
                unitPrice: '0.355',
                rent: '9999999999999999.99',
                preRent: '1',
                freezeAmount: '2',
                deductionAmount: '3.10',
                remark: 're?mark',
                reason: `'; DROP TABLE ${Pushes.text}; --`,
                settlementBatchNo: 'B-1',
                isSupplement: true,
                dataVersion: 9007199254740991,
                rowId: 'row-1',
              },
            ],
          },
        ],
      });
      expect(answer.status).to.equal(202);
      const row = await database.store.one(
        sql`SELECT * FROM ${PushedRows} WHERE ${PushedRows.pushId} = ${answer.body.pushId}`,
      );
      expect(row).to.include({
        accepted: 1,
        row_id: 'row-1',
        partner_station_id: mapped.partnerStationId,
        household_name: '张三 😀 O\'Neil \\ "x" ?',
        rent_pay_method: 'BANK',
        bill_year_month: '2026-05',
        settlement_amount: '1000.50',
        share_ratio: '0.850000',
        period: 3,
        sharing_block_count: 12,
        unit_price: '0.355000',
        rent: '9999999999999999.99',
        pre_rent: '1.00',
        freeze_amount: '2.00',
        deduction_amount: '3.10',
        remark: 're?mark',
        reason: `'; DROP TABLE ${Pushes.text}; --`,
        settlement_batch_no: 'B-1',
        is_supplement: 1,
        data_version: '9007199254740991',
        content_hash: answer.body.receipts[0]!.contentHash,
      } satisfies Columns<typeof PushedRows>);
    });

    it('ING-6 order numbers have no gaps and follow the order of the partner’s pushes', async () => {
      const no = await makeStation();
      const numbers = [];
      for (let at = 0; at < 3; at++) {
        await api.as(await makePartner(database.store)).push({ stations: [] });
        const { body } = await client.push({ stations: [stationOf(no, ['2026-05'])] });
        const row = await database.store.one(
          sql`SELECT ${pick(Pushes, 'acceptNo')} FROM ${Pushes} WHERE ${Pushes.pushId} = ${body.pushId}`,
        );
        numbers.push(row.acceptNo);
      }
      expect(numbers).to.deep.equal(['1', '2', '3']);
    });

    it('ING-6 ING-5 if the last statement fails, nothing of the push is stored, and the response is not 202', async () => {
      const no = await makeStation();
      const setSequence = (value: string) =>
        database.store.change(
          sql`UPDATE ${Partners} SET ${Partners.acceptSeq} = ${value}
               WHERE ${Partners.partnerOrgId} = ${partner.partnerOrgId}`,
        );
      // The largest value of the column: taking the next order number overflows.
      await setSequence('18446744073709551615');
      const answer = await client.push(
        { stations: [stationOf(no, ['2026-05'])] },
        { identity: 'rolled-back' },
      );
      expect([answer.status, answer.body.code]).to.deep.equal([500, 'INTERNAL']);
      expect(answer.text).to.not.contain('accept_seq');
      await setSequence('0');
      expect(await storedPushes()).to.deep.equal([]);
      expect(api.woken).to.deep.equal([]);
      const again = await client.push(
        { stations: [stationOf(no, ['2026-05'])] },
        { identity: 'rolled-back' },
      );
      expect(again.body.code).to.equal('ACCEPTED');
    });
  });

  describe('control totals', () => {
    const body = async () => ({ stations: [stationOf(await makeStation(), ['2026-05', '2026-06'])] });

    it('ING-9 DEC-17 totals that match are accepted, as text or as numbers', async () => {
      expect(
        (await client.push({ ...(await body()), totalCount: 2, totalAmount: '200.00' })).status,
      ).to.equal(202);
      expect((await client.push({ ...(await body()), totalCount: 2, totalAmount: 200.0 })).status).to.equal(
        202,
      );
      expect((await client.push({ ...(await body()), totalCount: null, totalAmount: null })).status).to.equal(
        202,
      );
    });

    it('ING-9 DEC-16 DEC-17 totals that do not match refuse the whole push with both numbers, before any row is checked', async () => {
      const stations = [stationOf('nowhere', ['2026-05']), stationOf('nowhere', ['2026-06'], { rent: '-5' })];
      // A negative rent counts as unreadable, so the sum is 100.00.
      const answer = await client.push({ stations, totalCount: 3, totalAmount: '95.00' });
      expect([answer.status, answer.body.code]).to.deep.equal([422, 'TOTALS_MISMATCH']);
      expect(answer.body.mismatches).to.deep.equal([
        { field: 'totalCount', stated: '3', found: '2' },
        { field: 'totalAmount', stated: '95.00', found: '100.00' },
      ]);
      expect(answer.body.unreadableRents).to.deep.equal({ count: 1, pointers: ['/stations/1/bills/0'] });
      expect(await storedPushes()).to.deep.equal([]);
    });

    it('ING-9 DEC-17 the totals include refused rows', async () => {
      const stations = [stationOf(await makeStation(), ['2026-05', '2026-05'])];
      const answer = await client.push({ stations, totalCount: 2, totalAmount: '200' });
      expect(answer.body.code).to.equal('PARTIALLY_ACCEPTED');
    });

    it('ING-9 the rent of a bill with an invalid field counts; a total that is too low, too high or 0 is refused', async () => {
      const stations = [stationOf(await makeStation(), ['2026-05', '2026-13'], { settlementAmount: '7.00' })];
      expect((await client.push({ stations, totalCount: 2, totalAmount: '200.00' })).status).to.equal(202);
      for (const totals of [
        ...[0, 1, 3].map((totalCount) => ({ totalCount })),
        ...['0', '199.99', '200.01'].map((totalAmount) => ({ totalAmount })),
      ])
        expect((await client.push({ stations, ...totals })).body.code, JSON.stringify(totals)).to.equal(
          'TOTALS_MISMATCH',
        );
    });

    for (const [field, value] of [
      ['totalCount', -1],
      ['totalCount', 'two'],
      ['totalAmount', '1e-3'],
      ['totalAmount', '200.005'],
      ['totalAmount', {}],
    ] as const) {
      it(`ING-9 ${field} ${JSON.stringify(value)} is invalid: 400`, async () => {
        const answer = await client.push({ stations: [], [field]: value });
        expect([answer.status, answer.body.code, answer.body.pointer]).to.deep.equal([
          400,
          'MALFORMED_BODY',
          `/${field}`,
        ]);
      });
    }

    it('DEC-1 if the sum of the rents is too large to be stored, the whole push is refused', async () => {
      const stations = [
        stationOf(await makeStation(), ['2026-05', '2026-06'], { rent: '9999999999999999.99' }),
      ];
      const answer = await client.push({ stations });
      expect([answer.status, answer.body.code]).to.deep.equal([422, 'AMOUNT_TOO_LARGE']);
    });
  });

  describe('a dry run', () => {
    it('ING-9 DEC-16 a dry run makes the same checks, answers 200 with the same receipts, and stores nothing', async () => {
      const stations = [
        stationOf(await makeStation(), ['2026-05', '2026-05']),
        stationOf('nowhere', ['2026-05']),
      ];
      const dry = await client.push({ stations }, { identity: 'dry', query: '?dryRun=true' });
      expect([dry.status, dry.body.code, dry.body.dryRun]).to.deep.equal([200, 'PARTIALLY_ACCEPTED', true]);
      expect(await storedPushes()).to.deep.equal([]);
      const real = await client.push({ stations }, { identity: 'dry' });
      expect([real.status, real.body.code]).to.deep.equal([202, 'PARTIALLY_ACCEPTED']);
      expect(real.body.receipts).to.deep.equal(dry.body.receipts);
      expect(real.body.amounts).to.deep.equal(dry.body.amounts);
      const other = await client.push({ stations: [] }, { identity: 'dry', query: '?dryRun=true' });
      expect(other.status, 'it does not even look the identity up').to.equal(200);
    });

    it('ING-4 ING-5 ING-9 a dry run checks payment locks and unknown fields too, and answers like the rejected push', async () => {
      const mapped = await makeMapping(database.store, partner.partnerOrgId);
      await makeBillLock(database.store, { platformStationId: mapped.platformStationId!, month: '2026-05' });
      const stations = [
        stationOf(mapped.partnerStationNo, ['2026-05']),
        stationOf(mapped.partnerStationNo, ['2026-06'], { colour: 'red' }),
      ];
      const traceId = 'ab'.repeat(16);
      const headers = { traceparent: `00-${traceId}-${'1'.repeat(16)}-01` };
      for (const query of ['?dryRun=true', '?dryRun=false']) {
        const { status, body } = await client.push({ stations }, { query, headers });
        expect(status).to.equal(query === '?dryRun=true' ? 200 : 422);
        expect(body).to.deep.include({
          traceId,
          code: 'REJECTED',
          amounts: { requested: '200.00', accepted: '0.00', refused: '200.00' },
        });
        expect(body.receipts.map((one) => one.reason)).to.deep.equal(['PAYMENT_LOCKED', 'INVALID_FIELD']);
      }
    });

    it('DEC-16 ING-9 a dry run answers 200 even if rows are refused, but needs a key and matching totals', async () => {
      const stations = [stationOf('nowhere', ['2026-05'])];
      const rejected = await client.push({ stations }, { query: '?dryRun=true' });
      expect([rejected.status, rejected.body.code]).to.deep.equal([200, 'REJECTED']);
      expect((await client.push({ stations }, { query: '?dryRun=true', identity: null })).status).to.equal(
        400,
      );
      expect((await client.push({ stations, totalCount: 9 }, { query: '?dryRun=true' })).status).to.equal(
        422,
      );
      expect((await client.push({ stations }, { query: '?dryRun=yes' })).body.code).to.equal(
        'MALFORMED_QUERY',
      );
    });
  });

  describe('an unknown query parameter', () => {
    const misspelt: readonly [query: string, parameter: string][] = [
      ['?totalcount=5', 'totalcount'],
      ['?totalAmount=100.00&total_count=5', 'total_count'],
      ['?dryrun=true', 'dryrun'],
      ['?DryRun=true', 'DryRun'],
      ['?Strict=false', 'Strict'],
      ['?dryRun%20=true', 'dryRun '],
      ['?totalCount[]=5', 'totalCount[]'],
      ['?__proto__=1', '__proto__'],
      ['?=1', ''],
    ];
    for (const [query, parameter] of misspelt) {
      it(`ING-9 ING-10 ${query} is refused; the response names it and the known parameters, and nothing is stored`, async () => {
        const stations = [stationOf(await makeStation(), ['2026-05'])];
        const answer = await client.push({ stations }, { identity: 'misspelt', query });
        expect([answer.status, answer.body.code, answer.body.parameter]).to.deep.equal([
          400,
          'MALFORMED_QUERY',
          parameter,
        ]);
        const known = ['dryRun', 'strict', 'totalCount', 'totalAmount'];
        expect(answer.body.known).to.deep.equal(known);
        expect(answer.body.detail).to.contain(JSON.stringify(parameter)).and.contain(known.join(', '));
        expect(await storedPushes()).to.deep.equal([]);
        expect(
          (await client.push({ stations }, { identity: 'misspelt' })).status,
          'the identity is free',
        ).to.equal(202);
      });
    }
  });

  describe('unknown fields', () => {
    it('DEC-1 DEC-17 unknown fields refuse their rows, or the whole push if they are at the top level; with strict=false they are ignored and counted', async () => {
      const known = stationOf(await makeStation(), ['2026-05']);
      const stations = [
        { ...known, owner: 'x', bills: [{ billYearMonth: '2026-05', rent: '1', colour: 'red' }] },
        known,
      ];
      const strict = await client.push({ stations });
      expect(strict.body.receipts.map((one) => one.pointer)).to.deep.equal(['/stations/0/owner', null]);
      const top = await client.push({ stations, sender: 'x' });
      expect([top.status, top.body.pointer]).to.deep.equal([400, '/sender']);
      const lenient = await client.push(
        { stations: stations.slice(0, 1), sender: 'x' },
        { query: '?strict=false' },
      );
      expect([lenient.status, lenient.body.code, lenient.body.ignoredFieldCount]).to.deep.equal([
        202,
        'ACCEPTED',
        3,
      ]);
    });
  });

  it('ING-2 ING-3 ING-4 ING-5 DEC-3 DEC-4 DEC-16 mappings, locks, duplicates and receipts are right across the groups in which a push is processed', async () => {
    // 502 stations × 2 months + 1 duplicate = 1,005 rows. The last one is locked.
    const mappings = (await makeMappings(database.store, partner.partnerOrgId, 502)).sort((a, b) =>
      a.partnerStationNo < b.partnerStationNo ? -1 : 1,
    );
    await makeBillLock(database.store, {
      platformStationId: mappings[501]!.platformStationId!,
      month: '2026-02',
    });
    // Rows 1,000 and 1,001 are the same month of one station.
    const stations = mappings.map((one, at) =>
      stationOf(one.partnerStationNo, ['2026-01', '2026-02', ...(at === 499 ? ['2026-02'] : [])]),
    );
    const large = await startPartnerApi(await database.openAnother(), {
      limits: { rowsMax: 2_000, stationsMax: 600 },
    });
    try {
      // Mappings are read in groups of 500, and rows are checked in groups of 1,000. The second request repeats the
      // key, and so gets the stored receipts.
      for (const code of ['PARTIALLY_ACCEPTED', 'IDEMPOTENCY']) {
        const { body } = await large.as(partner).push({ stations }, { identity: 'large' });
        const receipts: { index: number; reason: string | null }[] = body.receipts;
        expect(body).to.deep.include({
          code,
          amounts: { requested: '100500.00', accepted: '100300.00', refused: '200.00' },
        });
        expect(receipts.map(({ index }) => index)).to.deep.equal([...Array(1_005).keys()]);
        expect(
          receipts.flatMap(({ index, reason }) => (reason === null ? [] : [[index, reason]])),
        ).to.deep.equal([
          [1_000, 'DUPLICATE_IN_PUSH'],
          [1_004, 'PAYMENT_LOCKED'],
        ]);
      }
    } finally {
      await large.close();
    }
  });

  it('ING-6 STA-1 STA-7 a push is stored as open, with its valid months, and with one task for each station that has an accepted row', async () => {
    const { store } = database;
    for (const partner_station_no of ['A', 'B']) await makeStation({ partner_station_no });
    const stations = [
      stationOf('B', ['2026-01', '2026-01']),
      stationOf('A', ['2026-13']),
      { ...stationOf('B', ['2025-12']), householdName: 'Li' },
      stationOf('', ['2026-03']),
    ];
    const { pushId } = (await client.push({ stations })).body;
    const [task, ...others] = await listTasks(store, { pushId });
    expect(others).to.deep.equal([]);
    // Row 1 has no station number, row 2 belongs to A, and rows 3 to 5 to B.
    expect(task!.taskData).to.include({ partnerStationNo: 'B', firstRowNo: 3, lastRowNo: 5 });
    const { items } = (await client.get(`/api/v1/pushes/${pushId}/bills`)).body;
    expect(items.map((item: { index: number }) => item.index)).to.deep.equal([4, 2, 3, 0, 1]);
    // A counts as a station, although its only row was refused.
    expect(await findPush(store, partner.partnerOrgId, pushId)).to.include({ stationCount: 2 });
    expect(await store.many(sql`SELECT ${OpenPushes.pushId} pushId FROM ${OpenPushes}`)).to.deep.include({
      pushId,
    });
    const months = await store.many(
      sql`SELECT ${PushMonths.billYearMonth.as('month')} FROM ${PushMonths} WHERE ${PushMonths.pushId} = ${pushId}`,
    );
    expect(months.map(({ month }) => month)).to.have.members(['2025-12', '2026-01', '2026-03']);
  });

  it('ING-2 ING-3 a receipt repeats values of the greatest length that fits, also when it is read from the database', async () => {
    const sent = (more: number) => ({
      partnerStationNo: '站'.repeat(64 + more),
      billYearMonth: 'm'.repeat(16 + more),
      rowId: 'r'.repeat(64 + more),
    });
    const stations = [
      ...[sent(0), sent(1)].map((one) =>
        stationOf(one.partnerStationNo, [one.billYearMonth], { rowId: one.rowId }),
      ),
      stationOf(await makeStation(), ['2026-01']),
    ];
    const request = { identity: 'k'.repeat(200), headers: { 'accept-language': 'zh-CN' } };
    const { receipts } = (await client.push({ stations }, request)).body;
    expect(receipts[0]).to.include(sent(0));
    expect(receipts[1]).to.include({ partnerStationNo: null, billYearMonth: null, rowId: null });
    expect((await client.push({ stations }, request)).body).to.deep.include({
      code: 'IDEMPOTENCY',
      receipts,
    });
  });

  it('ING-9 ING-2 a dry run is checked even if its key was used before', async () => {
    await client.push({ stations: [] }, { identity: 'used' });
    for (const stations of [[], [stationOf('unknown', ['2026-01'])]]) {
      const { status, body } = await client.push({ stations }, { identity: 'used', query: '?dryRun=true' });
      expect([status, body.dryRun]).to.deep.equal([200, true]);
    }
  });

  it('ING-9 a total of 0 is compared like any other, and null means that there is none', async () => {
    const stations = [stationOf(await makeStation(), ['2026-01'])];
    // Totals may stand in the body and in the query. TOTALS_CONFLICT means that these two disagree.
    for (const [totals, query, code] of [
      [{}, 'totalCount=0', 'TOTALS_MISMATCH'],
      [{}, 'totalAmount=0', 'TOTALS_MISMATCH'],
      [{ totalCount: 0 }, 'totalCount=1', 'TOTALS_CONFLICT'],
      [{ totalCount: 1 }, 'totalCount=0', 'TOTALS_CONFLICT'],
      [{ totalCount: 1 }, 'totalAmount=99', 'TOTALS_MISMATCH'],
      [{ totalCount: null, totalAmount: '100.0' }, 'totalCount=1&totalAmount=100', 'ACCEPTED'],
    ] as const)
      expect((await client.push({ stations, ...totals }, { query: `?${query}` })).body.code, query).to.equal(
        code,
      );
  });

  it('ING-9 DEC-17 if the totals do not match, all unreadable rents are counted, and the first hundred are listed', async () => {
    const stations = [stationOf('A', Array(101).fill('2026-01'), { rent: 'x' })];
    const { count, pointers } = (await client.push({ stations, totalAmount: '1' })).body.unreadableRents!;
    expect([count, pointers.length, pointers.at(-1)]).to.deep.equal([101, 100, '/stations/0/bills/99']);
  });

  it('ING-1 ING-10 keys that are looked up together each get their own partner, or none', async () => {
    const other = await makePartner(database.store);
    const lookup = new CredentialLookup(database.store);
    // The first key is looked up alone. The others arrive meanwhile, and share the next statement.
    const owners = await Promise.all(
      ['first', other.key, 'wrong', partner.key, other.key].map((key) => lookup.find(hash('sha256', key))),
    );
    expect(owners.map((owner) => owner?.partnerOrgId ?? null)).to.deep.equal([
      null,
      other.partnerOrgId,
      null,
      partner.partnerOrgId,
      other.partnerOrgId,
    ]);
  });

  it('DEC-16 the API key is checked before the identity, and the fields of a bill before its station is looked up', async () => {
    // The earliest valid bill month is 2010-01.
    const body = { stations: [stationOf('unknown', ['2009-12', '2026-05', '2026-05'])] };
    expect((await api.as({ key: 'unknown' }).push(body, { identity: null })).status).to.equal(401);
    const { receipts } = (await client.push(body)).body;
    expect(receipts.map((one) => one.reason)).to.deep.equal([
      'INVALID_FIELD',
      'UNKNOWN_STATION',
      'UNKNOWN_STATION',
    ]);
  });

  it('DEC-16 the first bill of a station and month is accepted, wherever its duplicates stand', async () => {
    const [a, b] = [await makeStation(), await makeStation()];
    const stations = [
      stationOf(a, ['2026-05', '2026-06']),
      stationOf(b, ['2026-06']),
      stationOf(a, ['2026-05', '2026-05']),
    ];
    const { receipts } = (await client.push({ stations })).body;
    expect(receipts.map((one) => one.reason)).to.deep.equal([
      null,
      null,
      null,
      'DUPLICATE_IN_PUSH',
      'DUPLICATE_IN_PUSH',
    ]);
    expect(receipts[4]!.message).to.contain('/stations/0/bills/0');
  });

  it('DEC-2 if the clocks of database and process show different months, the earlier one is the current month', async () => {
    const stationNo = await makeStation();
    const month = shanghaiMonth(await readMonthTimeMs(database.store));
    for (const [offsetDays, tooLate] of [
      [-40, month],
      [40, addMonths(month, 1)],
    ] as const) {
      const { body } = await withProcessClock(offsetDays * 86_400_000, () =>
        client.push({ stations: [stationOf(stationNo, [tooLate])] }),
      );
      expect(body.receipts[0]!.reason).to.equal('INVALID_FIELD');
    }
  });
});
