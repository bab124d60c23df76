/**
 * The data that a restore may have lost, by subject, in the order in which it is entered again (HLD-8). The page of the
 * hold and `after-restore.md` show this table.
 */
import type { Text } from '../../text.ts';

export const LOST_DATA: Readonly<Record<string, Record<'what' | 'todo', Text>>> = {
  users: {
    what: { en: 'Users, roles, passwords, API tokens', zh: '用户、角色、密码、程序令牌' },
    todo: {
      en: 'Add them again. Step 6 deals with access that was revoked after the backup.',
      zh: '重新添加。已取消的权限在第 6 步处理。',
    },
  },
  partners: {
    what: { en: 'Partners, their terms, approvers and API keys', zh: '合作方及其条款、审核人和密钥' },
    todo: {
      en: 'Enter them again. Requests with a lost API key are refused (401), so create a new key.',
      zh: '重新录入。丢失的密钥会得到 401，须新建。',
    },
  },
  stations: {
    what: {
      en: 'Stations, mappings, and changes of owner, company or number',
      zh: '电站、站号对照，以及户主、项目公司和站号的变更',
    },
    todo: { en: 'Import or enter them again.', zh: '重新导入或录入。' },
  },
  'household-events': {
    what: { en: 'Sales, deaths and closed cards', zh: '房屋出售、户主去世、银行卡注销' },
    todo: {
      en: 'Report and approve them again, or the former owner is paid.',
      zh: '重新登记并批准，否则会付给原户主。',
    },
  },
  register: {
    what: { en: 'Household details, and their erasures', zh: '农户资料及其删除记录' },
    todo: {
      en: 'Import or enter them again. Details that were erased since the backup are back, so erase them again.',
      zh: '重新导入或录入。备份之后删除的资料已被恢复，须再次删除。',
    },
  },
  payees: {
    what: { en: 'Payees, paying accounts, and their holds', zh: '收款账户、付款账户及其止付' },
    todo: { en: 'Enter, approve or hold them again.', zh: '重新录入、批准或止付。' },
  },
  'rent-plans': {
    what: { en: 'Rent plans and their changes', zh: '租金计划及其变更' },
    todo: {
      en: 'Enter the rent plans again. Rooftally then generates our bills from them.',
      zh: '重新录入，系统会据此生成我方账单。',
    },
  },
  pushes: {
    what: { en: 'Partners’ bills', zh: '合作方账单' },
    todo: {
      en: 'Import them again, or have them pushed again with the same Idempotency-Key. A push that is still there is not processed twice.',
      zh: '重新导入，或请合作方用原幂等键重新报送。仍在的报送不会重复处理。',
    },
  },
  ledger: {
    what: {
      en: 'Our own bills, verdicts, and approvals of held bills',
      zh: '我方账单、核对结果、待批准账单的批准',
    },
    todo: {
      en: 'Enter, verify and approve again, with the same amounts.',
      zh: '按原金额重新录入、核对和批准。',
    },
  },
  owed: {
    what: {
      en: 'Decisions about owners’ accounts, such as supplementary payments',
      zh: '户主账目的处理，如补付',
    },
    todo: {
      en:
        'Request and approve the decisions again before step 4. Otherwise a supplementary ' +
        'payment that was already made matches no bill, or counts as an overpayment.',
      zh: '在第 4 步之前重新申请并批准，否则已补付的金额对不上账单，或被记为多付。',
    },
  },
  payments: {
    what: {
      en:
        'Payment stops, earlier payments, overpayment settlements, bank ' +
        'templates, order approvals; orders and their results',
      zh: '止付、历史付款、多付处理、银行模板、审核；付款单及其结果',
    },
    todo: {
      en:
        'Enter the payment stops, earlier payments, settlements, templates and ' +
        'approvals again. Do not resubmit a lost order: steps 3 and 4 book its ' +
        'payments. An API client resends its results with the same event id (eventId).',
      zh: '前五项重新录入。丢失的付款单不要重新提交，其付款在第 3、4 步入账。程序用原事件编号（eventId）重发结果。',
    },
  },
  bank: {
    what: { en: 'Bank statements, matches, rules, sign-offs', zh: '银行流水、勾对、规则、对账确认' },
    todo: {
      en: 'Import the bank statements in step 3, and reconcile again.',
      zh: '在第 3 步导入流水，然后重新对账。',
    },
  },
  statements: {
    what: { en: 'Entries of the monthly statements', zh: '应付月报的记录' },
    todo: {
      en:
        'Re-entered data is booked in the current month. Ask accounting to ' +
        'export the monthly statements since the data loss again.',
      zh: '补录的内容记入当月，请会计重新导出此后各月。',
    },
  },
  events: {
    what: { en: 'Callbacks and events', zh: '回调和事件' },
    todo: {
      en:
        'Add lost callbacks again. Cursors stay valid, but events may repeat with ' +
        'new ids, so each receiver must read the current state again.',
      zh: '重新添加丢失的回调。游标仍有效，但事件可能以新编号重复，接收方须重新读取一次当前状态。',
    },
  },
  imports: {
    what: {
      en: 'Uploaded files, undone imports, remembered headings',
      zh: '上传的文件、已撤销的导入、记住的表头',
    },
    todo: {
      en: 'If an import was undone or a file was removed after the backup, undo or remove it again.',
      zh: '当时撤销的导入和删除的文件，须再次撤销或删除。',
    },
  },
  tasks: {
    what: { en: 'Pauses, and stopped or cancelled tasks', zh: '暂停，以及已停止或撤销的任务' },
    todo: { en: 'Pause, stop or cancel again.', zh: '重新暂停、停止或撤销。' },
  },
  secrets: {
    what: { en: 'A change of the encryption key', zh: '加密密钥的更换' },
    todo: { en: 'Keep the old key, and run rotate-key again.', zh: '保留旧密钥，并重新运行 rotate-key。' },
  },
  audit: {
    what: { en: 'Notes, and the audit log', zh: '备注和操作记录' },
    todo: {
      en: 'Write the notes again. The log cannot be brought back.',
      zh: '备注须重新填写，操作记录无法找回。',
    },
  },
};
