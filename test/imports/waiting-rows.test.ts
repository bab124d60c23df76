/** Which rows of a later upload say something about an earlier difference. */
import { expect } from 'chai';
import { statesField } from '../../src/actions/imports/review/waiting-rows.ts';

const DAYS = { firstDay: '2024-01-01', term: '20', panelPrice: null };

describe('imports: a later upload and an open difference', () => {
  for (const [field, cells, isStated] of [
    ['panelPrice', { ...DAYS, panels: '30' }, false],
    ['panelPrice', { ...DAYS, panels: '30', panelPrice: '40.00' }, true],
    ['panelPrice', { ...DAYS, panels: '30', panelPrice7: '40.00' }, true],
    ['yearlyRent', DAYS, false],
    ['yearlyRent', { ...DAYS, monthlyRent: '100.00' }, true],
    ['panels', { ...DAYS, panels: '30' }, false],
    ['firstDay', DAYS, false],
    ['lastDay', DAYS, false],
    ['householdName', { ...DAYS, yearlyRent: '1200.00' }, false],
  ] as const)
    it(`IMP-33 ${JSON.stringify(cells)} ${isStated ? 'can' : 'cannot'} settle ${field}`, () => {
      expect(statesField(cells, field)).to.equal(isStated);
    });
});
