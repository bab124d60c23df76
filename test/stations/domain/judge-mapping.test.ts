/** Which changes of a station mapping are allowed (DEC-3, DEC-23, DEC-28). */
import { expect } from 'chai';
import { PAYMENT_STATUSES } from '../../../src/domain/ledger/payment-status.ts';
import { judgeMapping, type MappingFacts } from '../../../src/domain/stations/judge-mapping.ts';
import {
  changedFields,
  type MappingFields,
  type MappingRequest,
  missingFields,
  requestedMapping,
} from '../../../src/domain/stations/station-mapping.ts';

const MAPPING: MappingFields = {
  partnerOrgId: '1',
  partnerStationNo: 'S1',
  partnerStationId: 'SID1',
  platformStationId: '10',
  projectCompanyId: '20',
  projectCompanyName: 'East',
  activeFromMonth: '2026-03',
  activeToMonth: '2026-06',
  overlapReason: null,
  paymentCycle: null,
  openingBalance: '0.00',
};
const NO_OBSTACLES: MappingFacts = {
  isPlatformStation: true,
  takenBy: null,
  others: [],
  bills: [],
  hasPlatformBills: false,
  monthsPaidEarlier: [],
  monthsInProgress: [],
};
type Change = Partial<MappingRequest>;

/**
 * Judges a change of `MAPPING` (March to June 2026). `facts` stands for the data that is read from the database, and
 * `stored` alters the mapping before the change.
 */
function judge(change: Change, facts: Partial<MappingFacts>, stored: Partial<MappingFields> = {}) {
  const before = { ...MAPPING, ...stored };
  const request = { partnerStationNo: 'S1', ...change };
  return judgeMapping(before, requestedMapping('1', before, request), request, { ...NO_OBSTACLES, ...facts });
}
const billIn = (billYearMonth: string, paymentStatus = 'PAID') => ({
  bills: [{ billYearMonth, paymentStatus }],
});
/** Mappings of the same platform station by another partner, each for one of these months. */
const otherIn = (...months: string[]) => ({
  others: months.map((month) => ({
    partnerOrgId: '2',
    partnerName: 'West',
    partnerStationNo: 'W1',
    activeFromMonth: month,
    activeToMonth: month,
  })),
});

describe('domain: changes of a station mapping', () => {
  const move = { platformStationId: '11', reason: 'wrong roof' };
  const endInMay = { activeToMonth: '2026-05' };
  // Each case: title, change, facts, and the code of the refusal (null: allowed). A bill is "open" if it may still need
  // a payment. `takenBy` is another station of the same partner that has the requested platform station.
  const cases: readonly [string, Change, Partial<MappingFacts>, string | null][] = [
    ['DEC-3 DEC-23 a single month', { activeToMonth: '2026-03' }, {}, null],
    ['DEC-3 DEC-23 an end before the beginning', { activeToMonth: '2026-02' }, {}, 'END_BEFORE_BEGINNING'],
    [
      'DEC-3 DEC-23 an unknown platform station',
      move,
      { isPlatformStation: false },
      'NO_SUCH_PLATFORM_STATION',
    ],
    ['DEC-23 a move without bills', move, {}, null],
    ['DEC-23 a move with a paid bill of the partner', move, billIn('2026-04'), 'MAPPING_HAS_BILLS'],
    ['DEC-23 a move with only our own bills', move, { hasPlatformBills: true }, 'MAPPING_HAS_BILLS'],
    ['DEC-23 a move to a station that is taken', move, { takenBy: 'S2' }, 'PLATFORM_STATION_TAKEN'],
    ['DEC-23 an end in the month of an open bill', endInMay, billIn('2026-05', 'PAYABLE'), null],
    ['DEC-23 an end before a bill that was already outside', endInMay, billIn('2026-07', 'PAYABLE'), null],
    ['DEC-23 an end before a paid bill', endInMay, billIn('2026-06'), 'REASON_NEEDED'],
    [
      'DEC-23 a beginning after an open bill',
      { activeFromMonth: '2026-04' },
      billIn('2026-03', 'PAYABLE'),
      'MAPPING_HAS_OPEN_BILLS',
    ],
    [
      'DEC-23 DEC-24 an end before a bill in progress',
      endInMay,
      { monthsInProgress: ['2026-06'] },
      'MAPPING_HAS_OPEN_BILLS',
    ],
    ['DEC-23 an end in the month of a bill in progress', endInMay, { monthsInProgress: ['2026-05'] }, null],
    [
      'DEC-28 a later end with one shared month',
      { activeToMonth: '2026-07' },
      otherIn('2026-07'),
      'MAPPING_OVERLAP',
    ],
    [
      'DEC-28 a later end just before the other mapping',
      { activeToMonth: '2026-07' },
      otherIn('2026-08'),
      null,
    ],
    [
      'DEC-28 an earlier beginning with one shared month',
      { activeFromMonth: '2026-02' },
      otherIn('2026-02'),
      'MAPPING_OVERLAP',
    ],
    ['DEC-28 a later end that adds nothing to an overlap', { activeToMonth: null }, otherIn('2026-06'), null],
    ['DEC-28 a second overlap', { activeToMonth: null }, otherIn('2026-06', '2026-09'), 'MAPPING_OVERLAP'],
    ['DEC-28 a move to a station with shared months', move, otherIn('2026-04'), 'MAPPING_OVERLAP'],
  ];
  for (const [title, change, facts, code] of cases)
    it(`${title}: ${code ?? 'allowed'}`, () => {
      expect(judge(change, facts).refusal?.code ?? null).to.equal(code);
    });

  it('DEC-23 a month can be removed only if its bill needs no further payment', () => {
    const removable = PAYMENT_STATUSES.filter(
      (status) => judge({ ...endInMay, reason: 'sold' }, billIn('2026-06', status)).refusal === null,
    );
    expect(removable).to.have.members(['PAID', 'SETTLED', 'UNQUALIFIED', 'NOT_APPLICABLE']);
  });

  for (const field of ['partnerStationId', 'projectCompanyId', 'projectCompanyName'] as const)
    it(`DEC-23 another ${field} needs a reason if the station has bills`, () => {
      expect(judge({ [field]: '9' }, {}).refusal).to.equal(null);
      expect(judge({ [field]: '9' }, billIn('2026-04')).refusal?.code).to.equal('REASON_NEEDED');
      expect(judge({ [field]: '9', reason: 'typo' }, billIn('2026-04')).refusal).to.equal(null);
    });

  it('DEC-23 DEC-28 a mapping with bills can be completed, unless this makes an overlap', () => {
    const complete = (facts: Partial<MappingFacts>) =>
      judge({ platformStationId: '10' }, facts, { platformStationId: null }).refusal;
    expect(complete(billIn('2026-04', 'NOT_VERIFIED'))).to.equal(null);
    expect(complete(otherIn('2026-04'))?.code).to.equal('MAPPING_OVERLAP');
  });

  it('DEC-28 the reason of an overlap is kept while the overlap lasts, and does not allow more months', () => {
    const change = (request: Change, month: string) =>
      judge(request, otherIn(month), { overlapReason: 'old' });
    expect(change(endInMay, '2026-05')).to.nested.include({ 'mapping.overlapReason': 'old' });
    expect(change(endInMay, '2026-06')).to.nested.include({ 'mapping.overlapReason': null });
    expect(change({ activeToMonth: null }, '2026-07').refusal?.code).to.equal('MAPPING_OVERLAP');
    expect(change({ activeToMonth: null, overlapAllowedBecause: 'new' }, '2026-07')).to.nested.include({
      'mapping.overlapReason': 'new',
    });
  });

  it('DEC-3 DEC-23 a request changes only the fields that it has, and cannot remove the platform station', () => {
    const before = { ...MAPPING, overlapReason: 'agreed' };
    const changed = (change: Change) => requestedMapping('1', before, { partnerStationNo: 'S1', ...change });
    expect(changed({ platformStationId: null })).to.deep.equal(before);
    const values = {
      partnerStationId: '9',
      platformStationId: '9',
      projectCompanyId: '9',
      projectCompanyName: 'North',
      activeFromMonth: '2026-01',
      activeToMonth: null,
    };
    for (const [field, value] of Object.entries(values)) {
      expect(changed({ [field]: value })).to.deep.equal({ ...before, [field]: value });
      expect(changedFields(before, changed({ [field]: value }))).to.deep.equal([field]);
    }
  });

  it('DEC-3 a new mapping needs a first month, but no last month and no platform station', () => {
    expect(missingFields({ partnerStationNo: 'S1' })).to.have.members([
      'projectCompanyId',
      'projectCompanyName',
      'activeFromMonth',
    ]);
  });
});
