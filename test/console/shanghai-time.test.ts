import { mock } from 'node:test';
import { expect } from 'chai';

/** The console is compiled with other settings than the tests, so its modules are loaded by a computed path. */
const load = (name: string) => import(`../../console/src/${name}.ts`);

/** The year 2027 has begun in Shanghai, but not in Europe. */
const NEW_YEAR = '2026-12-31T16:30:00.000Z';

describe('console: time in Shanghai', () => {
  it('CON-12 days and times are shown as in Shanghai', async () => {
    const { day, time, month } = (await load('formats')).formatsFor('zh-CN');
    expect([day(NEW_YEAR), time(NEW_YEAR), month('2027-01')]).to.deep.equal([
      '2027年1月1日',
      '1月1日 00:30',
      '2027年1月',
    ]);
  });

  it('CON-7 CON-12 a month without a year is the latest such month that has begun in Shanghai', async () => {
    const { findMonth } = await load('find-month');
    mock.timers.enable({ apis: ['Date'], now: Date.parse(NEW_YEAR) });
    try {
      expect(['1月', '2月的租金', '12月', '2024年09月', '租金'].map(findMonth)).to.deep.equal([
        '2027-01',
        '2026-02',
        '2026-12',
        '2024-09',
        undefined,
      ]);
    } finally {
      mock.timers.reset();
    }
  });
});
