import { expect } from 'chai';
import { costOf } from '../../bench/cost.ts';
import { missesOf, summaryRows, summaryText } from '../../bench/report.ts';
import type { MonthResult } from '../../bench/results.ts';
import { ConfigError } from '../../config/config-error.ts';
import { terminalLanguage } from '../../config/terminal-language.ts';
import { invitation } from '../../examples/demo/invitation.ts';
import { rules } from '../../src/actions/inspection/all.ts';
import { verifyText } from '../../src/cli/commands/verify.ts';
import { errorLine, errorText } from '../../src/cli/output/error-line.ts';
import { countOf } from '../../src/cli/output/figures.ts';
import { receiptText } from '../../src/cli/output/receipt-text.ts';
import { table } from '../../src/cli/output/table.ts';
import { Failure } from '../../src/errors/errors.ts';
import { StackError } from '../../src/stack/stack-error.ts';

describe('texts for the terminal', () => {
  it('ING-3 the message of each refused row is shown, up to twenty', () => {
    const refused = Array.from({ length: 22 }, (_, index) => ({
      index,
      partnerStationNo: 'S1',
      billYearMonth: null,
      rowId: null,
      receipt: 'REFUSED' as const,
      reason: 'INVALID_FIELD',
      pointer: '/stations/0',
      message: 'Send a month.',
    }));
    const lines = receiptText({
      pushId: '7',
      pushNo: '7',
      traceId: 't',
      code: 'PARTIALLY_ACCEPTED',
      counts: { requested: 1_022, accepted: 1_000, refused: 22 },
      amounts: { requested: '122640.00', accepted: '120000.00', refused: '2640.00' },
      expiresAt: '',
      receipts: refused,
    });
    expect(lines[0]).to.equal(
      'push 7: PARTIALLY_ACCEPTED, 1,000 of 1,022 rows, 120,000.00 of 122,640.00 CNY accepted',
    );
    expect(lines[1]).to.equal('  refused row 0, S1: Send a month. (INVALID_FIELD)');
    // The summary, twenty refused rows, and a line for the rest.
    expect(lines).to.have.length(22);
    expect(lines.at(-1)).to.equal('  … and 2 more');
  });

  it('texts are Chinese if the terminal is, and table columns stay aligned', () => {
    const before = process.env.LC_ALL;
    try {
      for (const [locale, text] of [
        ['zh_CN.UTF-8', '12 张账单'],
        ['C.UTF-8', '12 rows'],
        ['de_DE.UTF-8', '12 rows'],
      ]) {
        process.env.LC_ALL = locale;
        expect(countOf(12), locale).to.equal(text);
      }
    } finally {
      process.env.LC_ALL = before;
    }
    // A Chinese character is two columns wide in a terminal.
    expect(table(['状态', 'b'], [['x', 'y']])).to.deep.equal(['状态  b', 'x     y']);
  });

  it('the language comes from the first of LC_ALL, LC_MESSAGES and LANG that is not empty', () => {
    const { env } = process;
    try {
      for (const [LC_ALL, LC_MESSAGES, LANG, language] of [
        ['C', 'zh_CN', 'zh_CN', 'en'],
        ['', 'zh', 'C', 'zh'],
        ['', '', 'zh_TW', 'zh'],
        ['', '', '', 'en'],
        ['', '', 'ZH-cn', 'zh'],
        ['', '', 'lzh_TW', 'en'],
      ]) {
        process.env = { LC_ALL, LC_MESSAGES, LANG };
        expect(terminalLanguage()).to.equal(language);
      }
    } finally {
      process.env = env;
    }
  });

  it('the columns of a table are as wide as their widest cells', () => {
    expect(table(['a', 'bb'], [['xxx', 'y']])).to.deep.equal(['a    bb', 'xxx  y']);
    expect(table(['a', 'b'], [['（元）。', 'y']])).to.deep.equal(['a         b', '（元）。  y']);
  });

  it('the demo only lists pages that the server has', () => {
    const partner = { orgCode: 'O', demoKey: 'demo-key-o' };
    const example = { partners: [partner], stationCount: 1, platformBillCount: 1 };
    const open = { url: 'http://127.0.0.1:1', adminToken: 'the-token', example } as unknown as Parameters<
      typeof invitation
    >[0];
    // The invitation is the text that tells the user where the running demo can be opened.
    const text = invitation(open, [{ title: 'metrics', path: '/metrics' }]).join('\n');
    expect(text).to.contain('http://127.0.0.1:1/metrics').and.to.contain('the-token');
    expect(text).to.contain(
      "curl -sS http://127.0.0.1:1/api/v1/pushes -H 'Authorization: Bearer demo-key-o'",
    );
    expect(text).not.to.contain('/console');
  });

  it('the benchmark compares rows read for each roof between sizes and months, and names the worst step', () => {
    const costOfRows = (rowsRead: number) => costOf((name) => (name === 'rowsRead' ? rowsRead : 100));
    const monthOf = (push: number, verify: number) => ({
      month: '2025-01',
      steps: Object.entries({ push, verify, audit: verify / 1_000 }).map(([name, rowsRead]) => ({
        name,
        cost: costOfRows(rowsRead),
      })),
      pages: [{ path: '/today', after: 'push', cost: costOfRows(1) }],
      addedBytes: 0,
    });
    const companyOf = (roofs: number, months: MonthResult[]) => ({
      roofs,
      months,
      stations: { name: 'stations', cost: costOfRows(0) },
      rareWork: [],
      databaseBytes: 0,
      peakMemoryMb: roofs / 4,
      figures: null,
    });
    const result = {
      pushSpeed: null,
      companies: [
        companyOf(1_000, [monthOf(50_000, 60_000), monthOf(55_000, 60_000)]),
        companyOf(100, [monthOf(5_000, 2_000), monthOf(7_500, 2_000)]),
      ],
    };
    const lines = summaryText(result);
    expect(summaryRows(result, { withTargets: false }).join()).not.to.match(/target|[≤<]/);
    expect(lines.slice(2, -2).map((line) => line.split(/ {2,}/).at(-1))).to.deep.equal([
      '3.0, 3.0',
      '3.00 (worst step: verify)',
      '1.50 (worst step: push)',
      '100 ms',
      '250 MB',
    ]);
    expect(missesOf(result)).to.deep.equal([]);

    const [usual, slow] = [costOfRows(1), { ...costOfRows(1), tookMs: 1_001, nodeMs: 9_000 }];
    const pages = [
      { path: '/slow', after: 'push', cost: slow },
      { path: '/late', after: 'push', cost: slow, announcedMs: 600 },
    ];
    const monthWith = (cost: typeof usual) => ({ ...monthOf(1, 1), steps: [{ name: 'audit', cost }] });
    const missing = companyOf(2_048, [{ ...monthWith(slow), pages }, monthWith(usual)]);
    expect(missesOf({ pushSpeed: null, companies: [missing] }).join('\n')).to.match(
      /^.* 1,001 ms.*\/slow .*\n.*"audit" costs .* first month.*\n.* 512 MB of memory$/,
    );
  });

  it('only an unexpected error is shown with its stack trace', () => {
    for (const error of [
      new Failure('X', "use 'a'"),
      new ConfigError(["use 'a'"]),
      new StackError("use 'a'"),
    ])
      expect(errorText(error)).to.equal(error.message);
    expect(errorText(new Error('bug'))).to.match(/\n +at /);
    expect(errorLine(new Error('bug'))).to.equal('bug');
  });

  it('verify lists all rules, and explains only those with findings or a failed check', () => {
    const [a, b, c] = [rules[0]!, rules[1]!, rules[2]!];
    const clean = { outcome: 'OK', findingCount: 0, findings: [], tookMs: 1, error: null } as const;
    const findings = ['7', '8'].map((targetId) => ({ targetType: 'BILL', targetId, detail: { rent: '1' } }));
    const lines = verifyText(rules, [
      { ...clean, code: a.code },
      { ...clean, code: b.code, outcome: 'FINDINGS', findingCount: 2, findings },
      { ...clean, code: c.code, outcome: 'BROKEN', error: 'timeout' },
    ]);
    expect(lines.filter(Boolean).map((line) => line.trim().replace(/ +/g, ' '))).to.deep.equal([
      'rule',
      `OK ${a.code} ${a.title.en}`,
      `2 findings ${b.code} ${b.title.en}`,
      `BROKEN ${c.code} ${c.title.en}`,
      `${b.code}: ${b.looksFor.en}`,
      'BILL 7 {"rent":"1"}',
      'BILL 8 {"rent":"1"}',
      `what to do: ${b.whatToDo.en}`,
      `${c.code}: ${c.looksFor.en}`,
      'the check failed: timeout',
      'NOT VERIFIED: 3 rules, 1 with findings, 1 that could not be checked',
    ]);
  });
});
