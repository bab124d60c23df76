/** The data that is kept of a checked bill or station until its push is stored. */
import { expect } from 'chai';
import { ReadStations } from '../../src/actions/pushes/accept/read-stations.ts';
import { checkBill, checkStationFields } from '../../src/domain/pushes/check-row.ts';
import { readRowLine, writeRowLine } from '../../src/domain/pushes/row-line.ts';
import { jsonStations } from '../../src/partner-api/push/json-station-source.ts';

const RULES = { strict: true, versioned: false, currentMonth: '2026-11' };

describe('checked rows of a push', () => {
  it('ING-3 a bill is read from its line with all values, the month as it was sent, and its refusal', () => {
    for (const billYearMonth of ['2026-05', '2026/05']) {
      const fields = { billYearMonth, rent: '1', remark: '', rowId: 'R"1' };
      const bill = checkBill(new Map(Object.entries(fields)), '/lines/2', RULES);
      expect(readRowLine(writeRowLine(bill))).to.deep.equal({
        values: bill.values,
        shownMonth: billYearMonth,
        shownRowId: 'R"1',
        refusal: bill.refusal,
      });
    }
  });

  it('ING-3 equal stations are stored once, but each entry has its own pointer', () => {
    // An entry is one occurrence of a station in the request. Entries with equal fields share one "content".
    const stations = new ReadStations(jsonStations.pointers);
    const invalid = { partnerStationNo: '电站😀', householdName: true };
    const valid = { partnerStationNo: '电站😀', partnerStationId: 'ID' };
    const entries = [invalid, invalid, valid, valid];
    const writtenAt: number[] = [];
    // 70,000 + index is the entry's position, for its pointer. The callback stands for writing a station to the spool
    // file, and is called only for a new content: here for the entries 0 and 2.
    for (const [index, fields] of entries.entries())
      stations.push(70_000 + index, checkStationFields(new Map(Object.entries(fields)), '', RULES), () => {
        writtenAt.push(index);
        return { offset: index, length: 1 };
      });

    expect([writtenAt, stations.contentCount, stations.length]).to.deep.equal([[0, 2], 2, 4]);
    expect(
      entries.map((_, index) => [
        stations.line(stations.contentIndex(index)).offset,
        stations.partnerStationId(index),
        stations.refusal(index)?.pointer,
      ]),
    ).to.deep.equal([
      [0, null, '/stations/70000/householdName'],
      [0, null, '/stations/70001/householdName'],
      [2, 'ID', undefined],
      [2, 'ID', undefined],
    ]);
    expect(stations.shownStationNo(3)).to.equal('电站😀');
    expect(stations.billPointer(3, 5)).to.equal('/stations/70003/bills/5');
  });
});
