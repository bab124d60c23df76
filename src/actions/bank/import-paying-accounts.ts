/** The import of the project companies' paying accounts. Each new version then waits for another person (PYE-10). */

import { companyNotUnique, fault } from '../../domain/stations/naming-faults.ts';
import type { TableColumns } from '../../files/table.ts';
import type { StepwiseKind } from '../imports/import-kind.ts';
import type { AccountRequest } from '../payees/account-rows.ts';
import { judgeAccountRows } from '../payees/account-rows.ts';
import { PAYEE_COLUMNS, PAYEE_HINTS, PayeesInFile, readPayee, writePayees } from '../payees/payee-rows.ts';
import { findCompanies } from '../stations/find-companies.ts';
import { MAPPING_COLUMNS } from '../stations/import/mapping-rows.ts';
import { readRow } from '../stations/import/read-row.ts';

const { projectCompanyName: company } = MAPPING_COLUMNS;
const { accountNo, bankName, bankCode } = PAYEE_COLUMNS;

const COLUMNS = {
  projectCompanyName: {
    ...company,
    otherHeadings: [...company.otherHeadings, '公司', '公司名称', '单位名称', 'Company'],
    required: true,
  },
  accountNo: {
    ...accountNo,
    heading: { en: 'Paying account', zh: '付款账号' },
    otherHeadings: ['账号', '银行账号', '对公账号', '付款账户', 'Account number'],
    required: true,
  },
  holder: {
    kind: 'text',
    heading: { en: 'Account name', zh: '付款户名' },
    otherHeadings: ['户名', '账户名', '账户名称', '开户名', 'Holder'],
  },
  bankName: { ...bankName, otherHeadings: ['开户银行', '银行', '银行名称', '付款银行'], required: true },
  branch: {
    kind: 'text',
    heading: { en: 'Branch', zh: '支行' },
    otherHeadings: ['开户支行', '支行名称', '开户网点'],
  },
  bankCode,
  customerNo: { kind: 'code', heading: { en: 'Customer number', zh: '客户号' } },
} as const satisfies TableColumns;

export const payingAccountsKind: StepwiseKind<keyof typeof COLUMNS, AccountRequest> = {
  name: 'paying-accounts',
  role: 'clerk',
  needs: 'partner-or-column',
  needsReasonToChange: true,
  columns: COLUMNS,
  hints: {
    accountNo: PAYEE_HINTS.accountNo,
    holder: { en: 'If the cell is empty, the project company’s name is used.', zh: '留空即为项目公司名称。' },
    branch: { en: 'Optional. It is added to the bank’s name.', zh: '可不填。将接在开户行名称之后。' },
    bankCode: PAYEE_HINTS.bankCode,
  },

  async *check(store, _context, table) {
    const inFile = new PayeesInFile(store);
    for await (const tableRows of table.rows()) {
      const known = await findCompanies(store, {
        names: tableRows.map((row) => row.cells.projectCompanyName),
      });
      const rows = tableRows.map((tableRow) => {
        const { row, cells, faults } = readRow(COLUMNS, tableRow);
        const name = cells.projectCompanyName;
        const named = name === null ? [] : known.named(name);
        if (name !== null && named.length !== 1)
          faults.push(named.length === 0 ? unknownCompany(name) : companyNotUnique(name));
        const [bank, branch] = [cells.bankName ?? '', cells.branch ?? ''];
        const whole = {
          holder: cells.holder ?? name,
          bankName: branch.includes(bank) ? branch : bank + branch,
        };
        const { payee, faults: ofAccount } = readPayee({ ...row, cells: { ...cells, ...whole } });
        return { row, faults: [...faults, ...ofAccount], payee, subjectId: named[0]?.id };
      });
      yield await judgeAccountRows(store, 'PAYING', rows, inFile);
    }
  },

  write: (tx, context, requests) => writePayees(tx, context, requests, 'PAYING'),
};

const unknownCompany = (name: string) =>
  fault(
    'NO_SUCH_COMPANY',
    `No project company has the name “${name}”. Write it as in the file of stations, and import that file first.`,
    `没有名为“${name}”的项目公司。请按电站台账中的名称填写，并先导入台账。`,
  );
