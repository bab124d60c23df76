/**
 * The files in `samples/` differ from `clean.csv` in one way each; `expected.json` says how. Here the reader alone must
 * give the clean values. Files whose outcome depends on a kind of import are tested with that kind.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import type { ColumnKind, TableColumns } from '../../src/files/table.ts';
import { read, refusalOf } from './read-files.ts';

const column = (kind: ColumnKind, zh: string, ...otherHeadings: string[]) => ({
  kind,
  heading: { en: zh, zh },
  otherHeadings,
});
const station = { ...column('code', '合作方站号', '电站编号'), required: true };
const COLUMNS: Record<string, TableColumns> = {
  bills: {
    partnerStationNo: station,
    householdName: column('text', '户主姓名'),
    billYearMonth: column('month', '账期'),
    rent: column('amount', '租金'),
  },
  mappings: {
    partnerStationNo: station,
    partnerStationId: column('code', '合作方电站编号'),
    projectCompanyId: column('code', '项目公司编号'),
    projectCompanyName: column('text', '项目公司'),
    activeFromMonth: column('month', '生效月份'),
    activeToMonth: column('month', '失效月份'),
  },
  payments: {
    partnerStationNo: station,
    billYearMonth: column('month', '账期'),
    amount: column('amount', '金额'),
    result: column('text', '付款结果', '交易状态'),
    paidTime: column('time', '付款时间'),
    failureReason: column('text', '付款失败原因', '失败原因'),
  },
};

const sample = (path: string) => readFileSync(join(import.meta.dirname, 'samples', path));
const { clean, files } = JSON.parse(sample('expected.json').toString()) as {
  clean: Record<string, Record<string, string>[]>;
  files: Record<string, { right: { rows?: unknown; refusal?: true; says?: string[] }[] }>;
};
const REFUSED = ['bills/totals-row-disagrees.csv', 'bills/months-as-columns.csv'];

describe('files: samples', () => {
  for (const [folder, columns] of Object.entries(COLUMNS))
    it(`FIL-1 FIL-2 ${folder} as people save them give the values of the clean file`, async () => {
      const paths = Object.keys(files).filter(
        (path) =>
          path.startsWith(folder) && files[path]!.right[0]!.rows === 'clean' && !REFUSED.includes(path),
      );
      expect(paths.length).to.be.above(5);
      // The words for results are the business of the import.
      const linesOf = async (path: string) =>
        (await read(sample(path), {}, columns)).lines.map((line) =>
          line.replace(/(交易|支付|处理)(?=成功|失败)/, ''),
        );
      const reference = await linesOf(`${folder}/clean.csv`);
      for (const [at, { result: _, paidTime: __, ...values }] of clean[folder]!.entries())
        expect(reference[at]!.split(' ')).to.include.members(Object.values(values));
      for (const path of paths) expect(await linesOf(path), path).to.deep.equal(reference);
    });

  it('FIL-3 FIL-7 the refusal of an ambiguous file names the cause', async () => {
    for (const path of REFUSED) {
      const { message } = await refusalOf(sample(path), {}, COLUMNS.bills!);
      expect(
        files[path]!.right.at(-1)!.says!.some((words) => message.includes(words)),
        message,
      ).to.equal(true);
    }
  });
});
