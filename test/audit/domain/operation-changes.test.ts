/**
 * An audit entry has the objects `before` and `after`. Each field in which they differ gives one line, with a label
 * from `AUDIT_FIELDS`. Fields without a label are hidden if their names are technical, such as `…Id` or `…Code`. An
 * empty list counts as no value, and a list of objects is shown by its length.
 */
import { expect } from 'chai';
import { describeChanges, type ReadableFormats } from '../../../src/domain/audit/operation-changes.ts';
import { actionsOn, nameOfTarget, subjectKind } from '../../../src/domain/audit/operation-subject.ts';
import { reasonInLanguage } from '../../../src/domain/audit/system-reasons.ts';

const formats: ReadableFormats = {
  money: (amount) => `¥${amount}`,
  count: String,
  month: (month) => `month ${month}`,
  time: (instant) => `time ${instant.slice(11, 16)}`,
};
const wordsOf = (after: object, before: object | null = null, language: 'en' | 'zh' = 'en') =>
  describeChanges({ before, after }, language, formats).map(
    (one) => `${one.field}: ${one.before === null ? '' : `${one.before} → `}${one.after}`,
  );

describe('domain: changes in an entry of the audit', () => {
  it('a subject without a name is never called by an internal id', () => {
    for (const [action, target, name] of [
      ['IMPORT_START', '80000000000004', '导入'],
      ['PAYEE_ENTER', '80000000000004', '–'],
      ['STATION_MAPPING_WITHDRAW', '80000000000001:QH102', 'QH102'],
      ['STAGE_PAUSE', 'income-diff', '差异比对'],
      ['USER_CREATE', '徐出纳', '徐出纳'],
    ] as const)
      expect(nameOfTarget(action, target).zh).to.equal(name);
  });

  it('the system’s reasons are given in the reader’s language, and a person’s as they were written', () => {
    const stored = ['The cut-offs of 2026-03 apply', '密钥已丢失 / The key is lost', '已确认 / OK'];
    expect(stored.map((reason) => reasonInLanguage(reason, 'zh'))).to.deep.equal([
      '进入 2026-03，更新截止账期',
      '密钥已丢失',
      '已确认 / OK',
    ]);
  });

  for (const [what, after, before, en, zh] of [
    [
      'an audit result',
      { auditStatus: 'REJECTED', paymentOrderVersionId: '7', eventId: 'e-1', unqualifiedBills: [] },
      { auditStatus: 'PENDING' },
      ['approval: Awaiting approval → Rejected'],
      ['审核: 审核中 → 审核未通过'],
    ],
    [
      'a change of our bill that ended a verification',
      { verdictReset: { partnerBillId: '80000000000004', was: 'VERIFIED' } },
      null,
      ['verification lost: previously Verified'],
      ['核对已失效: 原为 已核对'],
    ],
    [
      'a verification at our amount',
      { chosenSide: 'PLATFORM' },
      null,
      ['amount to pay: Ours'],
      ['按哪一方的金额付款: 我方'],
    ],
    [
      'a new row, without its ids',
      { id: '80000000000004', platformStationId: '80000000000005', stationNo: 'W1' },
      null,
      ['our station number: W1'],
      ['我方站号: W1'],
    ],
    [
      'a mapping to another station',
      { platformStationId: '80000000000005' },
      { platformStationId: '80000000000006' },
      ['our station: changed'],
      ['我方电站: 已更改'],
    ],
    [
      'the answers of an import',
      { answers: { NOT_PAID: 'skip' }, answerLabels: { en: 'Not paid', zh: '未付款' } },
      null,
      ['answers: Not paid'],
      ['对问题的回答: 未付款'],
    ],
    [
      'the columns of a template',
      { templateColumns: 'A=AMOUNT, B=CNY' },
      null,
      ['columns: A=Amount, B=CNY'],
      ['各列内容: A=金额, B=CNY'],
    ],
    [
      'payment results',
      {
        paymentOrderVersionId: '7',
        results: [
          { outcome: 'PAID', amount: '110.05', orderBillId: '1' },
          { outcome: 'PAID', amount: '0.95', orderBillId: '2' },
          { outcome: 'FAILED', orderBillId: '3' },
        ],
      },
      null,
      ['Paid: 2 (¥111.00)', 'Payment failed: 1'],
      ['已付: 2 (¥111.00)', '付款失败: 1'],
    ],
    [
      'the terms of a partner',
      { tolerance: '0.50', paused: true, caps: { 'income-diff': 4 }, paymentFlow: 'ENABLED' },
      { tolerance: '0.10', paused: false, caps: {}, paymentFlow: 'ENABLED' },
      ['tolerance: ¥0.10 → ¥0.50', 'paused: no → yes', 'slots: – → Compare bills 4'],
      ['容差: ¥0.10 → ¥0.50', '已暂停: 否 → 是', '并发数: – → 差异比对 4'],
    ],
    [
      'a bulk action',
      { toChange: { items: 300, amount: '36000.00' }, leftOut: { items: 0, amount: '0.00' } },
      null,
      ['to change: bills 300, amount ¥36000.00', 'left out: bills 0, amount ¥0.00'],
      ['将更改: 数量 300, 金额 ¥36000.00', '未处理: 数量 0, 金额 ¥0.00'],
    ],
    [
      'a selection of bills',
      { change: 'ADD', months: ['2026-01', '2026-02'], stationSelection: '8', bills: 12 },
      null,
      ['selection: add', 'months: month 2026-01, month 2026-02', 'selected bills: 12'],
      ['选择: 添加', '账期: month 2026-01, month 2026-02', '所选账单: 12'],
    ],
  ] as const)
    it(`USR-8 the change is described in words: ${what}`, () => {
      expect(wordsOf(after, before)).to.deep.equal(en);
      expect(wordsOf(after, before, 'zh')).to.deep.equal(zh);
    });

  it('USR-8 the export has the page’s words, and also the ids of related records', () => {
    const after = {
      id: '1',
      platformStationId: '7',
      chosenSide: 'PLATFORM',
      stations: 2,
      verdictReset: { was: 'VERIFIED' },
      updateTime: '2026-01-02 03:04:00.000',
    };
    const changes = describeChanges({ before: null, after }, 'zh', { ...formats, isExport: true });
    expect(changes.map((one) => `${one.field}: ${one.after}`)).to.deep.equal([
      '我方电站: 7',
      '按哪一方的金额付款: 我方',
      '电站数: 2',
      '核对已失效: 原为 已核对',
    ]);
  });

  it('USR-8 removed values, zeros, times, lists and unknown fields are shown; ids are not', () => {
    const after = {
      platformStationId: '7',
      findings: 0,
      until: '2026-01-02T03:04:00Z',
      unqualifiedBills: [{}, {}],
      fromNote: 'x',
    };
    const technical = {
      billIds: ['1'],
      rowNo: 1,
      taskCode: 'T',
      taskCodes: ['T'],
      businessKeys: ['K'],
      rowCount: 1,
      replaced: ['T'],
      updateTime: '2026-01-02 03:04:00.000',
    };
    expect(wordsOf({ ...after, ...technical }, { label: 'old' })).to.deep.equal([
      'name: old → –',
      'findings: 0',
      'until: time 03:04',
      'rejected bills: 2',
      'fromNote: x',
    ]);
  });

  it('USR-8 all amounts are shown as money, also negative sums below one yuan', () => {
    for (const name of [
      'deductionAmount',
      'freezeAmount',
      'paidToOthers',
      'preRent',
      'rent',
      'settlementAmount',
    ])
      expect(wordsOf({ [name]: '1.00' })[0]).to.contain('¥1.00');
    for (const amount of ['-0.05', '0.00'])
      expect(wordsOf({ results: [{ outcome: 'REVERSED', amount }] })).to.deep.equal([
        `Reversed: 1 (¥${amount})`,
      ]);
  });

  it('the action tells what kind of thing was changed', () => {
    for (const [action, kind] of Object.entries({
      PARTNER_CREATE: 'PARTNER',
      CREDENTIAL_REVOKE: 'PARTNER',
      SNAPSHOT_CREATE: 'PARTNER',
      FULL_REFRESH: 'PARTNER',
      STATION_MAPPING_CREATE: 'STATION',
      BILL_VERIFICATION: 'BILL',
      DOUBLE_PAYMENT_APPROVE: 'BILL',
      KEPT_EXCESS_END: 'BILL',
      PAYMENT_SESSION_CANCEL: 'SESSION',
      PAYMENT_RESULTS: 'ORDER',
      LOCK_RELEASE: 'RELEASE',
      // A manual run may concern many tasks, so it has no single subject.
      TASK_RUN: 'OTHER',
      TASK_STOP: 'TASK',
      STAGE_PAUSE: 'STAGE',
      USER_CREATE: 'USER',
      UNKNOWN_USER_ACTION: 'OTHER',
    }))
      expect(subjectKind(action), action).to.equal(kind);
    expect(actionsOn('TASK')).to.include('TASK_STOP').and.not.include('TASK_RUN');
  });

  it('USR-8 lists of codes are shown in words, and other texts as they are; equal lists are no change', () => {
    const after = { roles: ['clerk', 'new'], label: '2026-01 key', name: 'key 2026-01', months: ['2026-01'] };
    // Both `label` and `name` are shown as "name". Fields that `before` has come first.
    expect(wordsOf(after, { months: ['2026-01'], label: null })).to.deep.equal([
      'name: – → 2026-01 key',
      'roles: Clerk, new',
      'name: key 2026-01',
    ]);
  });

  it('USR-8 payment results come first, and numbers are written in the reader’s format', () => {
    const after = {
      bills: 2,
      unqualifiedBills: [{}],
      results: [{ outcome: 'REVERSED' }, { outcome: 'NEW' }],
    };
    const changes = describeChanges({ before: null, after }, 'zh', {
      ...formats,
      count: (value) => `#${value}`,
    });
    expect(changes.map((one) => `${one.field} ${one.after}`)).to.deep.equal([
      '已冲销 #1',
      'NEW #1',
      '所选账单 #2',
      '不合格账单 #1',
    ]);
  });
});
