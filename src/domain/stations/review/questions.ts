/** The questions about a file that differs from the books. None has a preset answer (CHG-1). */
import { OUT_OF_DATE } from '../../imports/difference.ts';
import { option } from '../../imports/doubt.ts';
import type { Question } from '../../imports/question.ts';

/** A change further ahead is a typing error, or a price step that the ledger must state itself. */
export const CHANGE_MONTHS_AHEAD_MAX = 12;

const CORRECTION = option('correct', 'A correction: the books were wrong', '更正：系统中原来录错了');

export const OTHER_OWNER: Question = {
  code: 'OTHER_OWNER',
  text: { en: 'The file names another owner. What happened?', zh: '文件中的户主与系统不同，是什么原因？' },
  options: [
    option('spelling', 'The same person: correct the name', '是同一个人，更正姓名'),
    { ...option('sale', 'A sale, from this month', '房屋已出售，自该账期起归买方'), takes: 'month' },
    option('death', 'A death: this is the heir', '原户主已去世，此人是继承人'),
    OUT_OF_DATE,
  ],
  isRowByRow: true,
};

export const OTHER_TERMS: Question = {
  code: 'OTHER_TERMS',
  text: {
    en: 'The file has a different price or panel count. Since when does it apply?',
    zh: '文件中的单价或组件块数与系统不同，从何时起适用？',
  },
  options: [
    CORRECTION,
    { ...option('from', 'A change, from this date', '变更：自该日起适用'), takes: 'date' },
    OUT_OF_DATE,
  ],
};

export const OTHER_START: Question = {
  code: 'OTHER_START',
  text: {
    en: 'The lease begins on another date in the file. Which date is right?',
    zh: '文件中的起租日期与系统不同，以哪个为准？',
  },
  options: [CORRECTION, OUT_OF_DATE],
};

export const LEASE_ENDS: Question = {
  code: 'LEASE_ENDS',
  text: {
    en: 'The file has an earlier end date. Does the lease end then?',
    zh: '文件中的解约日期或到期日期早于系统中的到期日期，租约是否在该日终止？',
  },
  options: [option('take', 'End the lease on the file’s date', '按文件中的日期终止租约'), OUT_OF_DATE],
};

export const LEASE_RUNS_ON: Question = {
  code: 'LEASE_RUNS_ON',
  text: {
    en: 'The lease runs longer in the file than in the books. Is rent owed for that time?',
    zh: '文件中的租期比系统中的长，多出的时间是否计租？',
  },
  options: [option('take', 'Extend the lease to the file’s date', '按文件中的日期延长租约'), OUT_OF_DATE],
};

export const OTHER_LAST_MONTH: Question = {
  code: 'OTHER_LAST_MONTH',
  text: {
    en: 'The file has another month under “Active to”. Is it the roof’s last month with this partner?',
    zh: '文件中的失效月份与系统不同，它是该电站在此合作方的最后一个账期吗？',
  },
  options: [option('take', 'Use the file’s last month', '以文件中的失效月份为准'), OUT_OF_DATE],
};

export const OTHER_FIRST_MONTH: Question = {
  code: 'OTHER_FIRST_MONTH',
  text: {
    en: 'The file has another month under “Active from”. Is it the roof’s first month with this partner?',
    zh: '文件中的生效月份与系统不同，它是该电站在此合作方的第一个账期吗？',
  },
  options: [option('take', 'Use the file’s first month', '以文件中的生效月份为准'), OUT_OF_DATE],
};

export const OTHER_CYCLE: Question = {
  code: 'OTHER_CYCLE',
  text: {
    en: 'The file has another payment cycle. Which cycle is right?',
    zh: '文件中的付款周期与系统不同，以哪个为准？',
  },
  options: [option('take', 'Use the file’s payment cycle', '以文件中的付款周期为准'), OUT_OF_DATE],
};

export const OTHER_OPENING_BALANCE: Question = {
  code: 'OTHER_OPENING_BALANCE',
  text: {
    en: 'The file has another opening balance. Which amount is right?',
    zh: '文件中的期初余额与系统不同，以哪个为准？',
  },
  options: [option('take', 'Use the file’s opening balance', '以文件中的期初余额为准'), OUT_OF_DATE],
};

export const OTHER_COMPANY: Question = {
  code: 'OTHER_COMPANY',
  text: {
    en: 'The file names another project company. Since when does that company pay the rent?',
    zh: '文件中的项目公司与系统不同，从何时起由它付款？',
  },
  options: [
    CORRECTION,
    { ...option('from', 'A move, from this month', '划转：自该账期起'), takes: 'month' },
    OUT_OF_DATE,
  ],
};

export const FORMER_CARD: Question = {
  code: 'FORMER_CARD',
  text: {
    en: 'The file has a card that was replaced or rejected in Rooftally. Should it be used again?',
    zh: '文件中的银行卡已在系统中被更换或驳回，是否重新使用？',
  },
  options: [
    option('take', 'Enter it again, for a second clerk to approve', '重新录入，由另一位财务批准'),
    OUT_OF_DATE,
  ],
};

export const NEW_NUMBER: Question = {
  code: 'NEW_NUMBER',
  text: {
    en: 'A new station number has the owner and lease of an existing station. Is it the same roof?',
    zh: '新站号的户主和租约与已有电站相同，是同一个屋顶吗？',
  },
  options: [
    option('renumber', 'The same roof: change its number', '是同一屋顶，更改站号'),
    option('second', 'A second roof, with its own rent', '是另一个屋顶，另计租金'),
    OUT_OF_DATE,
  ],
};

export const ROOF_MISSING: Question = {
  code: 'ROOF_MISSING',
  text: {
    en: 'The ledger lacks roofs that still earn rent. Have their leases ended?',
    zh: '台账中缺少仍在计租的电站，它们的租约是否已终止？',
  },
  options: [
    { ...option('end', 'End the lease, with this last day', '终止租约，计租至该日'), takes: 'date' },
    OUT_OF_DATE,
  ],
};

export const PAID_IN_LEDGER: Question = {
  code: 'PAID_IN_LEDGER',
  text: {
    en: 'The file shows rent as paid that Rooftally would still pay. If it was paid outside Rooftally, import these earlier payments before the next payment order, and then upload the ledger again.',
    zh: '文件显示已付的租金，在系统中仍待支付。如已在系统外支付，请在生成下一张付款单之前导入这些历史付款，再重新上传台账。',
  },
  options: [
    option(
      OUT_OF_DATE.value,
      'The rent was not paid outside Rooftally: pay it',
      '这些租金未在系统外支付，照常付款',
    ),
  ],
};

export const PLAN_WAS_REMOVED: Question = {
  code: 'PLAN_WAS_REMOVED',
  text: {
    en: 'The file has a lease whose rent plan was removed in Rooftally. Should the roof earn rent again?',
    zh: '文件中的租约，其租金计划已在系统中删除。是否恢复计租？',
  },
  options: [option('take', 'Create the rent plan from the file', '按文件重新建立租金计划'), OUT_OF_DATE],
};

export const OTHER_ID_NUMBER: Question = {
  code: 'OTHER_ID_NUMBER',
  text: {
    en: 'The file has another ID number for the same name. Is it the same person? For a new owner, write the new name too.',
    zh: '户主姓名未变，但文件中的身份证号与系统不同，是同一个人吗？如户主已变更，请同时填写新户主的姓名。',
  },
  options: [
    option('take', 'The same person: correct the ID number', '是同一个人，更正身份证号'),
    OUT_OF_DATE,
  ],
};

export const ID_NUMBER_OF_OTHER: Question = {
  code: 'ID_NUMBER_OF_OTHER',
  text: {
    en: 'An ID number also stands beside another name. The column may have shifted. Is the number this owner’s?',
    zh: '同一身份证号对应了不同的姓名，表格可能有错行。该号码是这位户主的吗？',
  },
  options: [
    option('take', 'It is this owner’s number: store it', '是该户主的号码，予以保存'),
    option(
      OUT_OF_DATE.value,
      'The file is wrong: leave the row’s phone and ID number out',
      '文件有误，不导入此行的电话和身份证号',
    ),
  ],
  isRemembered: true,
};

export const OTHER_DETAIL: Question = {
  code: 'OTHER_DETAIL',
  text: {
    en: 'The file differs in a detail that may have been edited on the household’s page. Which value is right?',
    zh: '文件中的档案信息与系统不同，而系统中的值可能已在农户页面修改过，以哪个为准？',
  },
  options: [option('take', 'Use the file’s value', '以文件为准'), OUT_OF_DATE],
};
