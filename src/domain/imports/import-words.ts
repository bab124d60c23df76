/** Words for imports. */
import type { Words } from '../words.ts';
import type { ImportKindName, RowOutcome } from './import.ts';
import type { ImportState } from './import-state.ts';

export const IMPORT_KIND_WORDS: Words<ImportKindName> = {
  stations: { en: 'Our stations', zh: '我方电站' },
  mappings: { en: 'Station mappings', zh: '站号对照' },
  'own-bills': { en: 'Our bills', zh: '我方账单' },
  bills: { en: 'Partner’s bills', zh: '合作方账单' },
  'earlier-payments': { en: 'Earlier payments', zh: '历史付款' },
  results: { en: 'Bank results', zh: '银行结果' },
  payees: { en: 'Payees', zh: '收款账户' },
  'bank-lines': { en: 'Bank statement', zh: '银行流水' },
  'rent-plans': { en: 'Rent plans', zh: '租金计划' },
  'paying-accounts': { en: 'Paying accounts', zh: '付款账户' },
};

export const ROW_OUTCOME_WORDS: Words<RowOutcome> = {
  CREATED: { en: 'New', zh: '新建' },
  CHANGED: { en: 'Changed', zh: '更改' },
  UNCHANGED: { en: 'Unchanged', zh: '不变' },
  REFUSED: { en: 'Refused by Rooftally', zh: '拒绝' },
};

export const IMPORT_STATE_WORDS: Words<ImportState> = {
  CHECKING: { en: 'Being checked', zh: '正在检查' },
  REFUSED: { en: 'File refused', zh: '文件被拒绝' },
  CHECKED: { en: 'Checked', zh: '已检查' },
  RUNNING: { en: 'In progress', zh: '正在导入' },
  STOPPED: { en: 'Stopped', zh: '已停止' },
  DONE: { en: 'Imported', zh: '已导入' },
  FAILED: { en: 'Failed', zh: '失败' },
};

/** The column that a download of refused rows adds (IMP-5). */
export const REFUSAL_HEADING = { en: 'Why the import refused it', zh: '导入被拒原因' } as const;
