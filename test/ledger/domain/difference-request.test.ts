/**
 * A difference request is the data of a comparison task. `taskMainId` is the message's own id: a time in milliseconds,
 * followed by 21 random bits. `entry` says whether a push or a change of our own bills has caused the message.
 */
import { expect } from 'chai';
import * as fc from 'fast-check';
import {
  type DifferenceRequest,
  differenceTaskCode,
  isPartnerRequest,
  newTaskMainId,
  orderOf,
  type PlatformEntry,
  type RequestedStation,
  requestIdOf,
  rowNosOf,
  rowsOfRequest,
  withStations,
} from '../../../src/domain/ledger/difference-request.ts';
import { eventMonth } from '../../../src/domain/month.ts';

const station = (number: number, rowNos: readonly number[]): RequestedStation => ({
  stationTaskId: String(number),
  partnerStationNo: `S${number}`,
  batchDeduction: '10.00',
  bills: rowNos.map((rowNo) => ({ billId: `${number}${rowNo}`, rowNo, dataVersion: '0' })),
});
const message = (rest: Partial<DifferenceRequest> = {}): DifferenceRequest => ({
  taskMainId: '3801234567890123456',
  parentTraceId: 'trace-1',
  startTime: '1772323200000',
  recordTimestamp: '1772323200001',
  requestparams: {
    entry: 'PARTNER_BILLS',
    pushId: '5',
    acceptNo: '12',
    stations: [station(1, [1, 2]), station(2, [3])],
  },
  ...rest,
});

describe('a difference request', () => {
  for (const taskMainId of ['1', '3801234567890123456', '9223372036854775807']) {
    it(`DIF-2 with the positive taskMainId ${taskMainId}, the message is named after this id`, () => {
      expect(requestIdOf(message({ taskMainId }))).to.equal(`MONTHLY_DIFF:${taskMainId}`);
    });
  }

  for (const taskMainId of ['0', '-1', '', ' 5', '5.0', '1e3', 'abc', '００1']) {
    it(`DIF-2 with "${taskMainId}", which is not a positive number, the message is named after its request parameters`, () => {
      const id = requestIdOf(message({ taskMainId }));
      expect(id).to.match(/^MONTHLY_DIFF:[0-9a-f]{64}$/);
      expect(
        requestIdOf(message({ taskMainId, startTime: '1', parentTraceId: 'other' })),
        'nothing else counts',
      ).to.equal(id);
      const other = message({ taskMainId });
      const changed = { ...other, requestparams: { ...other.requestparams, acceptNo: '13' } };
      expect(requestIdOf(changed)).to.not.equal(id);
      const stations = [station(1, [1, 2]), station(2, [4])];
      expect(requestIdOf({ ...other, requestparams: { ...other.requestparams, stations } })).to.not.equal(id);
    });
  }

  it('DIF-2 both forms fit into the code of the task', () => {
    for (const taskMainId of ['9223372036854775807', '0'])
      expect(differenceTaskCode(message({ taskMainId })).length).to.be.at.most(160);
  });

  it('DIF-1 new ids are positive 63-bit numbers, always different, and increase from millisecond to millisecond', () => {
    const nowMs = Date.UTC(2026, 2, 1);
    const ids = Array.from({ length: 50 }, () => BigInt(newTaskMainId(nowMs)));
    // Within one millisecond only the random bits differ, so a few equal ids are tolerated.
    expect(new Set(ids).size).to.be.above(45);
    for (const id of ids) expect(id > 0n && id < 2n ** 63n).to.equal(true);
    const later = BigInt(newTaskMainId(nowMs + 1));
    expect(ids.every((id) => id < later)).to.equal(true);
    expect(
      BigInt(newTaskMainId(Date.UTC(2099, 11, 31))) < 2n ** 63n,
      'for as long as months are valid',
    ).to.equal(true);
  });

  // The comparison also tries `taskMainId` as the message's time. `eventMonth` accepts only the years 2000 to 2099.
  it('DIF-3 an id is never read as a time, whenever it was created', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: Date.UTC(2000, 0, 1), max: Date.UTC(2100, 0, 1) - 1 }), (nowMs) => {
        expect(eventMonth([newTaskMainId(nowMs)])).to.equal(null);
      }),
    );
  });

  it('DIF-16 DIF-1 DIF-3 ING-8 a part of a message has its own identity and stations; all other values come from the original', () => {
    const parent = message();
    const [first, second] = parent.requestparams.stations as [RequestedStation, RequestedStation];
    const parts = [first, second].map((one) => withStations(parent, [one], Date.UTC(2026, 2, 1)));
    expect(new Set([parent, ...parts].map(requestIdOf)).size).to.equal(3);
    parts.forEach((part, index) => {
      const { taskMainId, ...rest } = part;
      expect(taskMainId).to.match(/^[1-9]\d*$/);
      expect(rest).to.deep.equal({
        parentTraceId: parent.parentTraceId,
        startTime: parent.startTime,
        recordTimestamp: parent.recordTimestamp,
        requestparams: { ...parent.requestparams, stations: [parent.requestparams.stations[index]] },
      });
    });
    expect(parts.flatMap((part) => rowNosOf(part.requestparams.stations))).to.deep.equal(
      rowNosOf(parent.requestparams.stations),
    );
  });

  describe('messages about platform bills', () => {
    const stations = ['70', '71'].map((platformStationId) => ({
      platformStationId,
      bills: [{ billId: `${platformStationId}1`, billYearMonth: '2026-01' }],
    }));
    const platform = (entry: PlatformEntry['entry'], taskMainId = '5'): DifferenceRequest<PlatformEntry> => ({
      ...message({ taskMainId }),
      requestparams: { entry, stations },
    });

    it('DIF-4 the message belongs to no push and has no order number and no pushed rows', () => {
      for (const entry of ['PLATFORM_CHANGED', 'PLATFORM_DELETED'] as const) {
        expect(isPartnerRequest(platform(entry))).to.equal(false);
        expect(orderOf(platform(entry))).to.deep.equal({ pushId: '0', acceptNo: '0' });
        expect(rowsOfRequest(platform(entry))).to.deep.equal([]);
      }
      expect(isPartnerRequest(message())).to.equal(true);
      expect(orderOf(message())).to.deep.equal({ pushId: '5', acceptNo: '12' });
      expect(rowsOfRequest(message())).to.deep.equal([1, 2, 3]);
    });

    it('DIF-2 the message is named like any other, and its entry is part of the request', () => {
      expect(requestIdOf(platform('PLATFORM_CHANGED'))).to.equal('MONTHLY_DIFF:5');
      const digests = (['PLATFORM_CHANGED', 'PLATFORM_DELETED'] as const).map((entry) =>
        requestIdOf(platform(entry, '0')),
      );
      for (const digest of digests) expect(digest).to.match(/^MONTHLY_DIFF:[0-9a-f]{64}$/);
      expect(digests[0]).to.not.equal(digests[1]);
    });

    it('DIF-16 a part of the message belongs to the same entry, but only to its own stations', () => {
      const part = withStations(platform('PLATFORM_DELETED'), stations.slice(1), Date.UTC(2026, 2, 1));
      expect(part.requestparams).to.deep.equal({ entry: 'PLATFORM_DELETED', stations: stations.slice(1) });
      expect(requestIdOf(part)).to.not.equal('MONTHLY_DIFF:5');
    });
  });

  it('COV-2 the message contains the bills of all its stations', () => {
    expect(rowNosOf([station(1, [4, 2]), station(2, []), station(3, [9])])).to.deep.equal([4, 2, 9]);
    expect(rowNosOf([])).to.deep.equal([]);
  });
});
