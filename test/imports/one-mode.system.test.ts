/** A program's upload and `rooftally import` follow the same rules as the console: a doubtful row waits. */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import { importCommand } from '../../src/cli/commands/import.ts';
import { addMonths, daysOf } from '../../src/domain/month.ts';
import { readCurrentMonth } from '../../src/store/clock.ts';
import { findImport } from '../../src/store/imports/imports.ts';
import { ADMIN_TOKEN } from '../support/api/control-plane.ts';
import { Imports } from '../support/database/tables.ts';
import { changeRow } from '../support/rows/factory.ts';
import { cardNo, TEST_KEYS } from '../support/rows/payees.ts';
import { runCommand } from '../support/system/commands.ts';
import { until } from '../support/system/rooftally.ts';
import { ask, openPayments, type Payments, verify } from '../support/worlds/payments.ts';
import { AUGUST, BILLS, OCTOBER, openOffice, SEPTEMBER } from './office.ts';

const LEDGER = '电站编号,户主姓名,项目公司,起租日期,到期日期,月租金';
const LEASE = '#公司,2024-01-01,2059-12-31,100';
/** Its owner's name is one partner's alone, so that no roof of another test looks like it. */
const ROOF = `#7,#户主,${LEASE}`;
const SOLD = [LEDGER, `#7,买方,${LEASE}`];

type Upload = { readonly id: string };

describe('imports: one set of rules for every upload', () => {
  const folder = mkdtempSync(join(tmpdir(), 'rooftally-import-'));
  let world: Payments;
  let office: Awaited<ReturnType<typeof openOffice>>;
  let now: string;

  before(async () => {
    world = await openPayments();
    world.store.secretKeys = TEST_KEYS;
    now = await readCurrentMonth(world.store);
  });
  beforeEach(async () => {
    office = await openOffice(world);
  });
  after(async () => {
    rmSync(folder, { recursive: true });
    await world.close();
  });

  const get = async <Path extends string>(path: Path) => (await world.plane.ask('GET', path)).body;
  const answer = ({ id }: Upload, answers: object) => office.imports.checkAgain(id, { answers });
  const runImports = () => office.imports.runTasks();
  const dueAmount = async () => (await get(`/partners/${office.partnerOrgId}/due-payment`)).amount;

  /** The inbox's lines that lead to this import, as code and count. */
  async function inboxOf({ id }: Upload): Promise<string[]> {
    const lines = (await get('/inbox')).lines.flatMap((line) => [line, ...line.details]);
    return lines.filter(({ page }) => page === `/imports/${id}`).map(({ code, count }) => `${code} ${count}`);
  }

  /** A further roof earns 100 a month, and its last three months are verified and due. */
  async function oweThreeMonths(): Promise<void> {
    const months = [-3, -2, -1].map((count) => addMonths(now, count));
    const { id } = await office.check('stations', LEDGER, ROOF);
    const choices = { answers: { RENT_PLANS: 'take' }, billFromMonth: months[0] };
    await office.start(await office.imports.checkAgain(id, choices));
    await office.run('bills', BILLS, ...months.map((month) => `#7,${month},100`));
    await verify(world, (await Promise.all(months.map(office.billsOf))).flat());
    expect(await dueAmount()).to.equal('300.00');
  }

  function argumentsOf(kind: string, lines: readonly string[]): string[] {
    const file = join(folder, 'file.csv');
    writeFileSync(file, lines.join('\n').replaceAll('#', office.code));
    return [kind, file, '--partner', office.code, '--url', world.plane.url, '--token', ADMIN_TOKEN];
  }

  /** Runs no task, so the command ends only if it needs no worker. */
  function beginCommand(kind: string, lines: readonly string[], flags: string) {
    return runCommand(importCommand(), `${argumentsOf(kind, lines).join(' ')} ${flags}`);
  }

  async function command(kind: string, lines: readonly string[], flags = '') {
    let hasEnded = false;
    const running = beginCommand(kind, lines, flags);
    const noteEnd = () => (hasEnded = true);
    running.then(noteEnd, noteEnd);
    await until('the command to end', 60_000, async () => {
      await runImports();
      return hasEnded || null;
    });
    await office.drain();
    const { exitCode, lines: printed } = await running;
    return { exitCode, text: printed.join('\n') };
  }

  const latestImport = async () => (await get('/imports?limit=1')).items[0]!;

  describe('a file that would move wrong money', () => {
    const monthsAgo = (count: number) => addMonths(now, -count);
    /** `option` is printed with the question. `answered` is the amount that is due after it was chosen. */
    const CASES = [
      {
        name: 'a buyer’s name',
        question: 'OTHER_OWNER',
        lines: () => SOLD,
        option: 'outdated',
        answered: '300.00',
      },
      {
        name: 'a death in a remark',
        question: 'UNEXPLAINED',
        lines: () => [`${LEDGER},备注`, `${ROOF},户主已故`],
        option: 'stop',
        answered: '0.00',
      },
      {
        name: 'a lease that has ended',
        question: 'LEASE_ENDS',
        lines: () => [`${LEDGER},解约日期`, `${ROOF},${daysOf(monthsAgo(3)).lastDay}`],
        option: 'take',
        answered: '100.00',
      },
      {
        name: 'a lease that has ended, in a ledger whose rents are not read',
        question: 'LEASE_ENDS',
        lines: () => ['站号,月租金,解约日期', `#7,100,${daysOf(monthsAgo(3)).lastDay}`],
        given: { RENT_PLANS: 'skip' },
        option: 'outdated',
        answered: '300.00',
      },
      {
        name: 'rent that is paid ahead',
        question: 'PAID_IN_LEDGER',
        lines: () => [`${LEDGER},租金已付至`, `${ROOF},${daysOf(addMonths(now, 5)).lastDay}`],
        option: 'outdated',
        answered: '300.00',
      },
      {
        name: 'rent that is paid ahead, in a list without prices',
        question: 'PAID_IN_LEDGER',
        lines: () => ['站号,租金已付至', `${ROOF.split(',')[0]},${daysOf(addMonths(now, 5)).lastDay}`],
        given: { RENT_PLANS: 'take' },
        option: 'outdated',
        answered: '300.00',
      },
      {
        name: 'rent that is paid ahead, in a ledger whose rents are not read',
        question: 'PAID_IN_LEDGER',
        lines: () => [
          '站号,年租金,租金已付至',
          `${ROOF.split(',')[0]},1200,${daysOf(addMonths(now, 5)).lastDay}`,
        ],
        given: { RENT_PLANS: 'skip' },
        option: 'outdated',
        answered: '300.00',
      },
      {
        name: 'a stored roof under new numbers',
        question: 'NEW_NUMBER',
        lines: () => [LEDGER, `NEW#7,#户主,${LEASE}`],
        given: { RENT_PLANS: 'take' },
        option: 'renumber',
        answered: '300.00',
      },
      {
        name: 'an earlier payment to another household',
        kind: 'earlier-payments',
        question: 'OTHER_HOUSEHOLD',
        lines: () => ['合作方站号,户主姓名,账期,已付金额', `#7,户主2,${monthsAgo(3)},100`],
        waiting: '200.00',
        option: 'take',
        answered: '200.00',
      },
      {
        name: 'an earlier payment to another payee',
        kind: 'earlier-payments',
        question: 'OTHER_HOUSEHOLD',
        lines: () => ['合作方站号,收款人,账期,已付金额', `#7,户主2,${monthsAgo(3)},100`],
        waiting: '200.00',
        option: 'take',
        answered: '200.00',
      },
    ];
    /** All that the file could change. The payment status changes while a question waits. */
    const readBooks = async () => ({
      ...(await office.books()),
      bills: (await office.list('/partner-bills')).map((one) => `${one.householdName} ${one.paidAmount}`),
    });

    beforeEach(oweThreeMonths);

    for (const [name, headings, cells] of [
      ['a paid-until date', '租金已付至', () => daysOf(addMonths(now, 5)).lastDay],
      ['a paid-until date under a short heading', '已付至', () => daysOf(addMonths(now, 5)).lastDay],
      [
        'a lease’s end',
        '起租日期,组件块数,单价,解约日期',
        () => `2024-01-01,40,30,${daysOf(monthsAgo(3)).lastDay}`,
      ],
    ] as const)
      it(`IMP-65 ${name} stops its roof while the question about the file’s rents waits`, async () => {
        await office.run('stations', `站号,${headings}`, `${ROOF.split(',')[0]},${cells()}`);
        expect(await dueAmount()).to.equal('0.00');
      });

    for (const [heading, cell] of [
      ['备注', '户主已故'],
      ['解约日期', '2025-10-08'],
    ])
      it(`IMP-37 IMP-67 ${heading} ${cell} in a file of mappings stops its roof, also after the answer “stop”`, async () => {
        const lines = [`合作方站号,${heading}`, `#7,${cell}`];
        const first = await command('mappings', lines, '--yes');
        expect([first.exitCode, await dueAmount()], first.text).to.deep.equal([1, '0.00']);
        const [flag] = /(?<=\[ \] )--answer \w+=stop\b/.exec(first.text) ?? [];
        expect(flag, first.text).to.be.a('string');
        const second = await command('mappings', lines, `--yes ${flag}`);
        expect([second.exitCode, await dueAmount()], second.text).to.deep.equal([0, '0.00']);
        expect(await inboxOf(await latestImport())).to.deep.equal([]);
      });

    for (const {
      name,
      kind = 'stations',
      question,
      lines,
      given = {},
      waiting = '0.00',
      option,
      answered,
    } of CASES) {
      it(`IMP-7 IMP-65 through the API, ${name} waits, and its money is not paid`, async () => {
        const before = await readBooks();
        const done = await office.start(await answer(await office.check(kind, ...lines()), given));
        expect(await office.codesOf(done)).to.deep.equal([question]);
        expect(await readBooks()).to.deep.equal(before);
        expect(await dueAmount()).to.equal(waiting);
        if (kind === 'stations') expect(await inboxOf(done)).to.deep.equal(['IMPORT_UNANSWERED 1']);
        else expect(await office.list('/payment-reports?status=OPEN')).to.have.length(1);
      });

      it(`IMP-6 with --yes, ${name} gives the exit code 1, and the printed answer settles it`, async () => {
        const before = await readBooks();
        const flags = ['--yes', ...Object.entries(given).map((pair) => `--answer ${pair.join('=')}`)].join(
          ' ',
        );
        const first = await command(kind, lines(), flags);
        const firstImport = await latestImport();
        expect([first.exitCode, await dueAmount()], first.text).to.deep.equal([1, waiting]);
        expect(await readBooks()).to.deep.equal(before);

        const [flag] = new RegExp(`(?<=\\[ \\] )--answer \\w+=${option}\\b`).exec(first.text) ?? [];
        expect(flag, first.text).to.be.a('string');
        const second = await command(kind, lines(), `${flags} ${flag}`);
        expect([second.exitCode, await dueAmount()], second.text).to.deep.equal([0, answered]);
        expect(await inboxOf(firstImport)).to.deep.equal([]);
        expect(await office.list('/payment-reports?status=OPEN')).to.deep.equal([]);
        expect(await office.list('/station-mappings')).to.have.length(4);
      });
    }
  });

  describe('the command', () => {
    beforeEach(oweThreeMonths);

    it('IMP-6 --yes writes the clean rows beside a waiting one', async () => {
      const { exitCode, text } = await command('stations', [...SOLD, 'W#9,户主9,#公司,,,'], '--yes');
      expect(exitCode).to.equal(1);
      expect(text).to.contain('1 new').and.contain('Waiting for an answer: 1').and.contain('=sale:YYYY-MM');
      expect((await office.list('/station-mappings')).map((one) => one.householdName)).to.have.members([
        '户主1',
        '户主2',
        '户主3',
        '户主9',
        `${office.code}户主`,
      ]);
    });

    it('IMP-6 a ledger that equals the books asks nothing', async () => {
      const { exitCode, text } = await command('stations', [LEDGER, ROOF], '--yes');
      expect([exitCode, await dueAmount()], text).to.deep.equal([0, '300.00']);
      expect(text).not.to.contain('--answer');
    });

    it('IMP-6 IMP-65 without --yes, it prints the questions, and leaves nothing that stops a payment', async () => {
      const { exitCode, text } = await command('stations', SOLD);
      expect([exitCode, await dueAmount(), await inboxOf(await latestImport())]).to.deep.equal([
        1,
        '300.00',
        [],
      ]);
      expect(text).to.contain('=sale:YYYY-MM').and.not.contain('not paid until then');
    });

    it('IMP-6 IMP-65 without --yes, a refused answer code leaves no stop, although the file is checked afterwards', async () => {
      const error = await beginCommand('stations', SOLD, '--answer REPLACES_PLAN=take').catch(String);
      expect(error).to.contain('There is no question REPLACES_PLAN').and.contain('OTHER_TERMS');
      await runImports();
      expect([await dueAmount(), await inboxOf(await latestImport())]).to.deep.equal(['300.00', []]);
    });

    for (const [how, interrupt] of [
      ['Ctrl-C', (child) => child.kill('SIGINT')],
      ['a closed pipe', (child) => child.stdout!.destroy()],
    ] as [string, (child: ChildProcess) => unknown][])
      it(`IMP-6 IMP-65 without --yes, ${how} leaves no stop`, async () => {
        const before = await latestImport();
        const child = spawn(process.execPath, [
          'bin/rooftally.mjs',
          'import',
          ...argumentsOf('stations', SOLD),
        ]);
        await until('the upload', 30_000, async () => (await latestImport()).id !== before.id || null);
        interrupt(child);
        await until('the command to end', 60_000, async () => {
          await runImports();
          return child.exitCode ?? child.signalCode;
        });
        await runImports();
        expect([await dueAmount(), await inboxOf(await latestImport())]).to.deep.equal(['300.00', []]);
      });

    it('IMP-6 IMP-65 without --yes, it does not lift the stop of an earlier upload', async () => {
      const earlier = await office.run('stations', ...SOLD);
      for (const lines of [SOLD, [LEDGER, ROOF]]) {
        await command('stations', lines);
        expect([await dueAmount(), await inboxOf(earlier)]).to.deep.equal(['0.00', ['IMPORT_UNANSWERED 1']]);
      }
    });
  });

  describe('answers', () => {
    const NEW_ROOF = [
      '电站编号,户主姓名,项目公司,起租日期,组件块数,单价,银行卡号,开户行',
      `W#9,户主9,#公司,2024-01-01,40,30,${cardNo(9)},农业银行`,
    ];

    it('IMP-27 no lease term, rent plan or card is assumed, unless the upload asks for presets', async () => {
      const plain = await office.run('stations', ...NEW_ROOF);
      expect(plain.questions.filter((one) => one.answer !== null || one.isPreset)).to.deep.equal([]);
      expect(await office.codesOf(plain)).to.deep.equal(['RENT_PLANS']);
      expect((await command('stations', NEW_ROOF, '--yes')).exitCode).to.equal(1);
      expect(await office.list('/station-mappings')).to.have.length(3);
      for (const presets of ['likely', 'review']) {
        const { questions, rows } = await office.check(`stations&answers=${presets}`, ...NEW_ROOF);
        expect([
          Object.fromEntries(questions.map((one) => [one.code, one.answer])),
          rows.CREATED,
        ]).to.deep.equal([
          { RENT_PLANS: 'take', PRICE_UNIT: 'year', LEASE_TERM: '25', OWNERS_HOLD_CARDS: 'take' },
          1,
        ]);
      }
    });

    it('IMP-30 an unknown answer code is refused with the valid ones, and starts no check', async () => {
      const { id, checkNo } = await office.check('stations', ...NEW_ROOF);
      for (const code of ['RENT_PLAN', 'MARKED_ENDED', 'REVIEW']) {
        const answers = { RENT_PLANS: 'take', [code]: 'take' };
        const { status, body } = await world.plane.ask('POST', `/imports/${id}/checks`, { answers });
        expect([status, body.code]).to.deep.equal([422, 'NO_SUCH_QUESTION']);
        expect(body.detail)
          .to.contain(`no question ${code}.`)
          .and.contain('RENT_PLANS')
          .and.contain('UNEXPLAINED');
      }
      expect(await office.imports.show(id)).to.include({ state: 'CHECKED', checkNo });
    });

    it('AMT-9 IMP-34 bills with a proposal that would not be paid wait, and the answer holds for the same headings', async () => {
      const upload = (month: string, heading = '拟付租金') =>
        office.check('bills', `${BILLS},${heading}`, `#1,${month},100,30`);
      const open = await upload(AUGUST);
      expect(await office.codesOf(open)).to.deep.equal(['PROPOSAL_NOT_PAID']);
      const answered = await answer(open, { PROPOSAL_NOT_PAID: 'take' });
      expect(await office.codesOf(await upload(SEPTEMBER)), 'before the start').to.deep.equal([
        'PROPOSAL_NOT_PAID',
      ]);
      expect((await office.start(answered)).amount).to.equal('100.00');
      const next = await upload(SEPTEMBER);
      expect(await office.codesOf(next)).to.deep.equal([null]);
      expect(next.warnings.join()).to.contain('The rent will be paid');
      expect(await office.codesOf(await upload(SEPTEMBER, '拟付金额'))).to.deep.equal(['PROPOSAL_NOT_PAID']);
    });
  });

  describe('after an upgrade', () => {
    /** As release 0.7.0 has stored the check of a program's upload. */
    async function makeOutdated({ id }: Upload): Promise<void> {
      const { layout, choices } = (await findImport(world.store, id))!;
      await changeRow(
        world.store,
        Imports,
        { id },
        {
          layout: JSON.stringify({ ...layout, checkVersion: undefined, questions: undefined }),
          choices: JSON.stringify({ ...choices, statements: {} }),
        },
      );
    }

    it('IMP-36 a preview of an earlier release is refused until it is checked again', async () => {
      const { id, isCheckOutdated } = await office.check('own-bills', BILLS, `#1,${AUGUST},100`);
      await makeOutdated({ id });
      expect([isCheckOutdated, (await office.imports.show(id)).isCheckOutdated]).to.deep.equal([false, true]);
      const { status, body } = await world.plane.ask('POST', `/imports/${id}/start`, {});
      expect([status, body.code]).to.deep.equal([409, 'IMPORT_CHECK_OUTDATED']);
      const checked = await office.imports.checkAgain(id, {});
      expect([checked.isCheckOutdated, (await office.start(checked)).rows.CREATED]).to.deep.equal([false, 1]);
    });

    for (const [kind, heading, answers] of [
      ['own-bills', '预付租金', {}],
      ['bills', '拟付租金', { PROPOSAL_NOT_PAID: 'take' }],
    ] as const)
      for (const state of ['running', 'stopped'])
        it(`IMP-36 a ${state} import of ${kind} from an earlier release finishes`, async () => {
          const { id } = await answer(
            await office.check(kind, `${BILLS},${heading}`, `#1,${AUGUST},100,30`),
            answers,
          );
          const steer = (how: string) => world.plane.ask('POST', `/imports/${id}/${how}`, {});
          const started = await steer('start');
          if (state === 'stopped')
            expect((await office.imports.drain(await steer('stop'))).state).to.equal('STOPPED');
          await makeOutdated({ id });
          const done = await office.imports.drain(state === 'stopped' ? await steer('resume') : started);
          expect(done).to.include({ state: 'DONE', amount: '100.00', isCheckOutdated: false });
        });

    it('IMP-36 every check stores the marker from which a worker of release 0.7.0 takes the rules', async () => {
      const answersOf = async ({ id }: Upload) =>
        (await findImport(world.store, id))!.choices!.statements.answers;
      const plain = await office.check('stations', LEDGER, ROOF);
      expect(await answersOf(plain)).to.deep.equal({ REVIEW: 'take' });
      await makeOutdated(plain);
      expect(await answersOf(await office.imports.checkAgain(plain.id, {}))).to.deep.equal({
        REVIEW: 'take',
      });
      expect(await answersOf(await office.check('stations&answers=likely', LEDGER, ROOF))).to.deep.equal({
        LIKELY_ANSWERS: 'take',
        REVIEW: 'take',
      });
    });
  });

  for (const [kind, path] of [
    ['bills', '/partner-bills'],
    ['own-bills', '/platform-bills'],
  ] as const)
    describe(`an unanswered row of ${kind}`, () => {
      const WAITS = ['IMPORT_ROWS_UNANSWERED 1'];
      const run = (...rows: string[]) => office.run(kind, `${BILLS},户主姓名`, ...rows);
      const storedBills = async () =>
        (await office.list(path)).map((one) => `${one.billYearMonth} ${one.rent}`);
      let first: Upload;

      beforeEach(async () => {
        first = await run(`#1,${AUGUST},100,别人`, `#2,${AUGUST},200,户主2`);
        expect([await inboxOf(first), await storedBills()]).to.deep.equal([WAITS, [`${AUGUST} 200.00`]]);
      });

      it('IMP-33 waits in the inbox until the import is continued with an answer', async () => {
        const continueWith = async ({ id }: Upload) =>
          office.imports.drain(await world.plane.ask('POST', `/imports/${id}/continue`, {}));
        const second = await office.start(await continueWith(first));
        expect([await inboxOf(first), await inboxOf(second)]).to.deep.equal([[], WAITS]);
        const third = await office.start(
          await answer(await continueWith(second), { OTHER_HOUSEHOLD: 'take' }),
        );
        expect([await inboxOf(second), await inboxOf(third), third.amount]).to.deep.equal([[], [], '100.00']);
        expect(await storedBills()).to.have.members([`${AUGUST} 100.00`, `${AUGUST} 200.00`]);
      });

      it('IMP-33 leaves the inbox when it is declined with a reason', async () => {
        await ask(world, `/imports/${first.id}/decline`, { reason: 'Not our roof' });
        expect([await inboxOf(first), await storedBills()]).to.deep.equal([[], [`${AUGUST} 200.00`]]);
      });

      it('IMP-33 is settled by a later file with its station and month, and by no other', async () => {
        await run(`#1,${SEPTEMBER},100,户主1`, `#1,${OCTOBER},100,户主1`, `#3,${AUGUST},100,户主3`);
        expect(await inboxOf(first)).to.deep.equal(WAITS);
        await run(`#1,${AUGUST},100,户主1`);
        expect(await inboxOf(first)).to.deep.equal([]);
      });
    });
});
