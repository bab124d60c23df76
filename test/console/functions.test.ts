/** The console's functions that need no browser. */
import { mock } from 'node:test';
import { expect } from 'chai';
import dayjs from 'dayjs';
import { listPath } from '../../src/domain/overview/today.ts';

/** The console is compiled with other settings than the tests, so its modules are loaded by a computed path. */
const load = (name: string) => import(`../../console/src/${name}.ts`);

/** The year 2027 has begun in Shanghai, but not in Europe. */
const NEW_YEAR = '2026-12-31T16:30:00.000Z';

describe('console: a busy server', () => {
  it('INB-9 a read is repeated, but neither a change nor the download of a bank file', async () => {
    const { isRead } = await load('api/busy-reads');
    const requests = {
      'GET /due-bank-files': true,
      'POST /household-events/1/reveal': true,
      'POST /payee-phone-reveals': true,
      'POST /household-events/1/previews': true,
      'POST /household-events/1/approve': false,
      'POST /imports/1/checks': false,
      'GET /bank-files': false,
      'GET /payment-orders/1/bank-files': false,
      'GET /payment-orders/1/payment-list': false,
    };
    for (const [request, expected] of Object.entries(requests))
      expect(isRead(...request.split(' ')), request).to.equal(expected);
  });
});

describe('console: waiting', () => {
  const polledQuery = () => ({ state: { dataUpdateCount: 7, errorUpdateCount: 0 } });

  it('CON-72 a poll begins at 100 ms and slows down to its limit, and begins again for a new wait or a change', async () => {
    const { pollIf, restartPolls } = await load('api/poll');
    const query = polledQuery();
    const afterResponse = (isWaiting = true) => {
      query.state.dataUpdateCount++;
      return pollIf(query, isWaiting, 250);
    };
    expect(Array.from({ length: 6 }, () => afterResponse())).to.deep.equal([100, 130, 169, 220, 250, 250]);
    expect([afterResponse(false), afterResponse(), afterResponse()]).to.deep.equal([false, 100, 130]);
    expect(pollIf(query, true, 250), 'without a new response').to.equal(130);
    query.state.errorUpdateCount++;
    expect(pollIf(query, true, 250), 'after a failure').to.equal(169);
    restartPolls();
    expect(afterResponse()).to.equal(100);
  });

  it('CON-72 a regular refresh is quick only after a change', async () => {
    const { pollAlways, restartPolls } = await load('api/poll');
    const now = mock.method(performance, 'now', () => 0);
    try {
      const query = polledQuery();
      restartPolls();
      expect(pollAlways(query, 3_000)).to.equal(100);
      now.mock.mockImplementation(() => 60_000);
      expect(pollAlways(query, 3_000)).to.equal(3_000);
    } finally {
      now.mock.restore();
    }
  });

  it('CON-71 a row counts as changed if any element, value or callback in it differs', async () => {
    const { drawsTheSame } = await load('parts/draws-the-same');
    // React's types would change those of the browser's elements in all tests.
    const { createElement } = await import('react' as string);
    const onClick = () => {};
    const cell = (props = {}, type = 'b', text = '1.00') =>
      createElement('div', null, createElement(type, { onClick, style: { top: 0 }, ...props }, text), null);
    expect(drawsTheSame([cell(), 'a'], [cell(), 'a'])).to.equal(true);
    const changes = [{ onClick: () => {} }, { style: { top: 1 } }, { title: 'new' }, { key: 'other' }];
    for (const other of [...changes.map((one) => cell(one)), cell({}, 'i'), cell({}, 'b', '2.00'), null])
      expect(drawsTheSame(cell(), other)).to.equal(false);
    expect(drawsTheSame({ day: new Date(0) }, { day: new Date(1) })).to.equal(false);
  });
});

describe('console: who acts next', () => {
  it('ORD-2 only a clerk reads “another clerk”, and an approver reads that the task is hers', async () => {
    const say = (await load('texts/say')).sayIn('zh');
    const { waitsFor } = (await load('payments/audit/texts')).errands(say, 'zh');
    const { actor } = (await load('overview/texts')).today(say);
    const next = { errand: 'AUDIT', people: [], except: ['林'] };
    expect(['林', '周', null].map((clerk) => waitsFor(next, clerk))).to.deep.equal([
      '待另一位财务审核',
      '待您审核',
      '待财务审核',
    ]);
    expect(waitsFor({ ...next, people: ['王', '周'] }, '周')).to.equal('待您、王审核');
    const line = { ...next, actor: 'CLERK', isYours: false };
    expect([actor(line, true), actor(line, false)]).to.deep.equal(['待另一位财务处理', '待财务处理']);
  });
});

describe('console: time in Shanghai', () => {
  beforeEach(() => mock.timers.enable({ apis: ['Date'], now: Date.parse(NEW_YEAR) }));
  afterEach(() => mock.timers.reset());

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
    expect(['1月', '2月的租金', '12月', '2024年09月', '租金'].map(findMonth)).to.deep.equal([
      '2027-01',
      '2026-02',
      '2026-12',
      '2024-09',
      undefined,
    ]);
  });

  it('CON-12 the time in a picker is read as time in Shanghai', async () => {
    const { instantOf } = await load('shanghai-time');
    expect(instantOf(dayjs('2027-01-01T00:30:00'))).to.equal(NEW_YEAR);
  });

  it('CON-12 far west and far east of Shanghai, months, days and chosen times are still those of Shanghai', async () => {
    const { formatsFor } = await load('formats');
    const { instantOf } = await load('shanghai-time');
    const ownZone = process.env.TZ;
    try {
      for (const zone of ['America/Los_Angeles', 'Pacific/Auckland']) {
        process.env.TZ = zone;
        const { day, time, month } = formatsFor('zh-CN');
        const lastMinute = '2026-12-31T15:59:00.000Z';
        expect([day(lastMinute), time(lastMinute), month('2027-01')], zone).to.deep.equal([
          '2026年12月31日',
          '2026年12月31日 23:59',
          '2027年1月',
        ]);
        expect(instantOf(dayjs('2027-01-01 00:30')), zone).to.equal(NEW_YEAR);
        expect(instantOf(dayjs('2026-12-31 23:59')), zone).to.equal(lastMinute);
      }
    } finally {
      if (ownZone === undefined) delete process.env.TZ;
      else process.env.TZ = ownZone;
    }
  });

  it('CON-7 each month is found in a question, and a given year is kept', async () => {
    const { findMonth } = await load('find-month');
    for (let month = 1; month <= 12; month++)
      expect(findMonth(`杨桂英 2099年${month}月的租金`)).to.equal(`2099-${String(month).padStart(2, '0')}`);
  });
});

describe('console: addresses', () => {
  it('a finding leads to the page of the most specific thing that it names', async () => {
    const { findingPath } = await load('inspection/finding-path');
    const ofMonth = { partnerOrgId: '2', billYearMonth: '2026-10' };
    const ofPush = { ...ofMonth, pushId: '3' };
    const ofTask = { ...ofPush, taskCode: 'A:4' };
    for (const [targetType, targetId, detail, path] of [
      ['SLOT', '1', ofTask, '/operations'],
      ['STATION_MAPPING', '1', ofTask, '/households?partnerOrgId=2'],
      ['PUSHED_ROW', '7/8', ofTask, '/pushes/7'],
      ['PUSH', '7', ofMonth, '/pushes/7'],
      ['TASK', 'B:9', ofPush, '/tasks?code=B%3A9'],
      ['DIFFERENCE', '1', { ...ofTask, paymentOrderId: '5' }, '/payment-orders/5'],
      ['DIFFERENCE', '1', ofTask, '/tasks?code=A%3A4'],
      ['DIFFERENCE', '1', { ...ofPush, taskCode: null }, '/pushes/3'],
      ['DIFFERENCE', '1', ofMonth, '/differences?billYearMonth=2026-10&partnerOrgId=2'],
      ['PROJECT_MONTH', '1', { billYearMonth: '2026-10' }, '/differences?billYearMonth=2026-10'],
      ['PARTNER_ACCOUNT', '1', { partnerOrgId: '2' }, '/bills?partnerOrgId=2'],
      ['STATION_GUARD', '1', {}, null],
    ])
      expect(findingPath({ targetType, targetId, detail })).to.equal(path);
  });

  it('an audited operation leads to the page of its subject, if there is one', async () => {
    const { subjectPath } = await load('links');
    // For a bill, `id` is that of its station; for a session or release, that of the order. 'A&1' is a task code.
    for (const [kind, id, path] of [
      ['TASK', null, '/tasks?code=A%261'],
      ['STATION', '2', '/stations/2'],
      ['BILL', '2', '/stations/2'],
      ['ORDER', '3', '/payment-orders/3'],
      ['SESSION', '3', '/payment-orders/3'],
      ['RELEASE', '3', '/payment-orders/3'],
      ['SESSION', null, null],
      ['USER', '4', null],
    ])
      expect(subjectPath({ kind, id }, 'A&1'), `${kind}`).to.equal(path);
  });

  it('CON-9 links keep their filters and months', async () => {
    const { orderHistoryPath, stationPath } = await load('links');
    expect(listPath({ list: 'tasks', filter: {} })).to.equal('/tasks');
    expect(listPath({ list: 'partner-bills', filter: { a: '1', b: '&' } })).to.equal('/bills?a=1&b=%26');
    expect(listPath({ list: 'missing-stations', filter: {} })).to.equal('/missing');
    expect(stationPath('2', '2026-10')).to.equal('/stations/2#2026-10');
    expect(orderHistoryPath('3')).to.equal('/audit?target=3&subjectKind=ORDER');
  });
});

describe('console: requests and texts', () => {
  it('an error answer keeps its members, and has a text even without a body', async () => {
    const { RefusedError } = await load('api/refused-error');
    const problem = { code: 'TAKEN', title: 'Conflict', detail: 'It is taken', traceId: 'abc', months: [] };
    expect(new RefusedError(409, problem)).to.include({
      status: 409,
      code: 'TAKEN',
      title: 'Conflict',
      message: 'It is taken',
      traceId: 'abc',
      members: problem,
    });
    expect(new RefusedError(502, {})).to.include({
      code: 'UNKNOWN',
      title: 'HTTP 502',
      message: 'HTTP 502',
      traceId: null,
    });
  });

  it('ENG-14 a retry is announced only for a failed task that has attempts left and is not stopped', async () => {
    const { willBeRetried } = await load('tasks/will-be-retried');
    const failed = { status: 'FAILED', activation: 'ACTIVE', retryCount: 2, maxRetryCount: 3 };
    expect(willBeRetried(failed)).to.equal(true);
    for (const change of [{ status: 'PENDING' }, { retryCount: 3 }, { activation: 'STOPPED' }])
      expect(willBeRetried({ ...failed, ...change }), JSON.stringify(change)).to.equal(false);
  });

  it('an empty reason is not sent', async () => {
    const { optionalReason } = await load('api/optional-reason');
    expect(['', 'late'].map(optionalReason)).to.deep.equal([{}, { reason: 'late' }]);
  });

  it('an amount keeps digits that a floating-point number would lose', async () => {
    const { money, count } = (await load('formats')).formatsFor('en-GB');
    expect([money('9007199254740993.01'), money('-0.50'), count(1204)]).to.deep.equal([
      '¥9,007,199,254,740,993.01',
      '-¥0.50',
      '1,204',
    ]);
  });

  it('CON-62 nouns follow their number, and durations change their unit after a minute and after two hours', async () => {
    const { en, zh } = (await load('texts/all')).TEXTS;
    expect([en.today.bills('1'), en.today.bills('0'), en.today.pushes('1,001')]).to.deep.equal([
      '1 bill',
      '0 bills',
      '1,001 pushes with errors',
    ]);
    const seconds = [59, 60, 7_199, 7_200];
    expect(seconds.map(en.operations.duration)).to.deep.equal(['59 s', '1 min', '119 min', '2 h']);
    expect(seconds.map(zh.operations.duration)).to.deep.equal(['59 秒', '1 分钟', '119 分钟', '2 小时']);
  });

  it('a refusal names its wrong field, and a reason that is no code stays as it was written', async () => {
    const { refusal, reason, auditStatus } = (await load('texts/code-words')).codeWords('en');
    const pointer = '/stations/0/bills/1/rent';
    expect(refusal({ reason: 'INVALID_FIELD', pointer })).to.equal('wrong rent');
    expect(refusal({ reason: 'PAYMENT_LOCKED', pointer })).to.equal(reason('PAYMENT_LOCKED'));
    expect([refusal({}), reason('meter broken'), auditStatus(null)]).to.deep.equal(['', 'meter broken', '–']);
  });
});

describe('console: the rows of an import', () => {
  it('UND-6 rows that an undone import had not reached do not count as refused', async () => {
    const { countRows } = await load('imports/count-rows');
    const rows = { CREATED: 4, CHANGED: 0, UNCHANGED: 0, REFUSED: 6 };
    const refusals = [
      { code: 'STOPPED', rows: 5 },
      { code: 'UNKNOWN_STATION', rows: 1 },
    ];
    expect(countRows({ rows, refusals, equalRows: { all: 0 } })).to.include({
      CREATED: 4,
      REFUSED: 1,
      notReached: 5,
    });
  });
});

describe('console: typed values', () => {
  it('CON-12 a date may be typed as people write it, and a wrong one is none', async () => {
    const { readTypedDate } = await load('typed-values');
    const read = (unit: string, texts: string) =>
      texts.split('|').map((text) => readTypedDate(text, unit)?.format('YYYY-MM-DD') ?? null);
    expect(read('day', '2026/3/4|2026-3-04|2026年3月4日|20260304|２０２６．３．４')).to.deep.equal(
      Array(5).fill('2026-03-04'),
    );
    expect(read('month', '2026/11|2026年11月|202611|2026.11')).to.deep.equal(Array(4).fill('2026-11-01'));
    expect(read('day', '2026-02-30|2026-11|03/04/2026|2026114|明天')).to.deep.equal(Array(5).fill(null));
    expect(read('month', '2026-13|2026|11月')).to.deep.equal([null, null, null]);
  });

  it('CON-12 an amount loses only the commas between its thousands', async () => {
    const { plainAmount } = await load('typed-values');
    expect(['１，８００', ' -1,200.50', '1000,000', '12,50'].map(plainAmount)).to.deep.equal([
      '1800',
      '-1200.50',
      '1000000',
      '12,50',
    ]);
  });
});
