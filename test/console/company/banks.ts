/** Three simulated banks. They pay the files that they are given, and write results and statements. Amounts are fen. */
import { CFB, read, utils } from '@e965/xlsx';
import { expect } from 'chai';
import { type Moved, type Posted, statementFile, withBalances } from '../../bank/statement-files.ts';
import { type ChosenFile, csv, workbook } from '../chosen-files.ts';
import { type BankName, type Company, type ProjectCompany, receiptKey } from './company.ts';

interface Bank {
  readonly template: string;
  /** The headings of card, holder, amount and, if the bank returns it, the purpose with our reference. */
  readonly transfer: string;
  /** A result's row number and, after the columns of `transfer`, its state, reason and date. */
  readonly result: string;
  readonly states: { readonly paid: string; readonly failed: string };
  /** The statement has one debit per batch, and one refund for its failures. */
  readonly debitsBatches: boolean;
  statement(lines: readonly Posted[], accountNo: string): string;
}

const LAYOUTS: Record<BankName, Bank> = {
  建设银行: {
    template: '序号 收款账号 收款户名 金额 收款开户行 用途',
    transfer: '收款账号 收款户名 金额 用途',
    result: '序号 交易状态 失败原因 交易日期',
    states: { paid: '交易成功', failed: '交易失败' },
    debitsBatches: false,
    statement: (lines, accountNo) => statementFile('CCB', lines, accountNo),
  },
  工商银行: {
    template: '币种 日期 顺序号 付款账号 付款账号名称 收款账号开户行 收款账号 收款账号名称 金额 汇款用途',
    transfer: '收款账号 收款账号名称 金额 汇款用途',
    result: '顺序号 指令状态 银行反馈信息 日期',
    states: { paid: '处理成功', failed: '处理失败' },
    debitsBatches: false,
    statement: (lines, own) =>
      [
        '[HISTORYDETAIL]\n本方账号,交易时间,对方单位,对方账号,转入金额,转出金额,用途,余额',
        ...lines.map((one) => [
          own,
          one.day,
          one.name,
          one.accountNo,
          one.into,
          one.out,
          one.text,
          one.balance,
        ]),
      ].join('\n'),
  },
  农业银行: {
    template: '编号 收款方账号 收款方户名 是否农业银行 开户行支行名称 金额 用途（附言）',
    transfer: '收款方账号 收款方户名 金额',
    result: '编号 处理结果 失败原因 交易日期',
    states: { paid: '成功', failed: '失败' },
    debitsBatches: true,
    statement: (lines, accountNo) => `账号:${accountNo}\n${statementFile('ABC', lines, accountNo)}`,
  },
};

const FAILURES = ['收款账户已销户', '账号户名不符', '账户状态异常', '卡已挂失'];

export const templateFile = (bank: BankName): Promise<ChosenFile> =>
  workbook(`${bank}代发模板.xlsx`, [LAYOUTS[bank].template.split(' ')]);

export class Banks {
  readonly #movements: Map<ProjectCompany, Moved[]>;
  /** The reason for each card that takes no more money. */
  readonly #failures = new Map<string, string>();

  constructor({ companies }: Company) {
    this.#movements = new Map(companies.map((company) => [company, []]));
  }

  refuseCard(card: string): void {
    this.#failures.set(card, FAILURES[this.#failures.size % FAILURES.length]!);
  }

  /** @returns a result file for each batch, and the amount that each person has received, by `receiptKey` */
  pay(zip: Buffer, day: string): { results: ChosenFile[]; receipts: Record<string, number> } {
    const results: ChosenFile[] = [];
    const receipts: Record<string, number> = {};
    const { FullPaths, FileIndex } = CFB.read(zip, { type: 'buffer' });
    for (const [at, path] of (FullPaths as string[]).entries()) {
      const [, folder, file] = Buffer.from(path, 'latin1').toString().split('/');
      if (!file) continue;
      const payer = [...this.#movements.keys()].find(({ name }) => folder!.includes(name))!;
      const { result, transfer, states } = LAYOUTS[payer.bank];
      const transfers = this.#payBatch(payer, Buffer.from(FileIndex[at].content), day);
      for (const { name, accountNo, fen } of transfers.filter(({ failure }) => failure === null)) {
        const key = receiptKey(payer, name, accountNo);
        receipts[key] = (receipts[key] ?? 0) + fen;
      }
      const rows = transfers.map(({ cells, failure }, no) => {
        return [no + 1, ...cells, failure === null ? states.paid : states.failed, failure, day];
      });
      const headings = result.split(' ').toSpliced(1, 0, ...transfer.split(' '));
      results.push(
        csv(`${payer.bank}代发结果${day}-${results.length + 1}.csv`, [headings, ...rows].join('\n')),
      );
    }
    return { results, receipts };
  }

  #payBatch(payer: ProjectCompany, file: Buffer, day: string) {
    const { template, transfer, debitsBatches } = LAYOUTS[payer.bank];
    const [headings = [], ...rows] = readRows(file);
    expect(headings.join(' '), `the headings for ${payer.bank}`).to.equal(template);
    const transfers = rows.map((row) => {
      expect(row, `a transfer for ${payer.bank}`).not.to.include('');
      const cells = transfer.split(' ').map((heading) => row[headings.indexOf(heading)]!);
      const [accountNo = '', name = '', amount, text = ''] = cells;
      const failure = this.#failures.get(accountNo) ?? null;
      return { cells, accountNo, name, text, fen: Math.round(100 * Number(amount)), failure };
    });
    const { paid = [], failed = [] } = Object.groupBy(transfers, (one) => (one.failure ? 'failed' : 'paid'));
    const sumOf = (some: typeof transfers) => some.reduce((sum, { fen }) => sum + fen, 0);
    const movements = this.#movements.get(payer)!;
    if (debitsBatches) {
      movements.push({ day, fen: -sumOf(transfers), text: '批量代发' });
      if (failed.length > 0) movements.push({ day, fen: sumOf(failed), text: '代发失败退回' });
    } else movements.push(...paid.map((one) => ({ ...one, day, fen: -one.fen })));
    return transfers;
  }

  /** Books the month's other business, and returns each account's statement. */
  closeMonth(month: string): ChosenFile[] {
    return [...this.#movements].map(([{ bank, county, accountNo }, movements], at) => {
      movements.push(
        { day: `${month}-15`, fen: 18_234_567 + 1_013 * at, name: `${county}供电公司`, text: '上网电费' },
        { day: `${month}-20`, fen: -9_876_543 - 977 * at, name: '岚汀融资租赁有限公司', text: '融资租赁款' },
        { day: `${month}-25`, fen: -1_500 - 50 * at, text: '手续费' },
      );
      const lines = withBalances(movements).filter(({ day }) => day.startsWith(month));
      return csv(`${bank}明细${month}-${at + 1}.csv`, LAYOUTS[bank].statement(lines, accountNo));
    });
  }
}

function readRows(file: Buffer): string[][] {
  const { Sheets, SheetNames } = read(file);
  return utils
    .sheet_to_json<unknown[]>(Sheets[SheetNames[0]!]!, { header: 1, defval: '' })
    .map((row) => row.map(String));
}
