/** What an import would do, its undo, and the withdrawal of a bill. */
import { CONSEQUENCE_WORDS } from '../../../../src/domain/imports/outlook.ts';
import { wordsIn } from '../../../../src/domain/words.ts';

export const undo = {
  partners: '合作方',
  months: '账期',
  rows: (rows: string) => `${rows} 行`,
  monthRange: (first: string, last: string, count: number) => `${first} 至 ${last}，共 ${count} 个账期`,
  consequencesTitle: '请注意对款项的影响',
  consequences: wordsIn('zh', CONSEQUENCE_WORDS),
  checkTheMonth: '请检查文件中的账期是否写对。',
  stop: '停止',
  stopping: '正在停止…',
  resume: '继续',
  stopped: (done: string, total: string) => `已停止：${total} 行中已处理 ${done} 行，其余尚未写入。`,
  action: '撤销此次导入',
  title: (kind: string) => `撤销导入：${kind}`,
  requested: (by: string, time: string) => `${by} 于 ${time} 发起`,
  running: (done: string, total: string) => `正在撤销：${done} / ${total} 行。可以关闭此页面。`,
  checked: (rows: string) => `尚未撤销。确认后 ${rows} 行将恢复原值或被撤回。`,
  done: (rows: string) => `已撤销 ${rows} 行。`,
  nothing: '没有可以撤销的行。',
  left: (rows: string) => `${rows} 行保持不变，原因见下表。排除原因后，可在原导入页面再次撤销。`,
  confirm: '确认撤销',
  seeImport: '查看原导入',
  undone: '已撤销',
  partlyUndone: '部分撤销',
  seeUndo: '查看撤销结果',
  outcomes: { CHANGED: '撤销', UNCHANGED: '此前已撤销', REFUSED: '保持不变' },
  withdraw: { PARTNER: '撤回合作方账单', PLATFORM: '撤回我方账单' },
  withdrawAbout: {
    PARTNER: '用于账期写错且尚未付款的账单。撤回后不再付款；合作方会收到通知，可以重新推送。',
    PLATFORM: '用于账期写错且尚未付款的账单。该账期的合作方账单须重新校核。我方账单可以重新导入。',
  },
  withdrawn: '账单已撤回。',
};
