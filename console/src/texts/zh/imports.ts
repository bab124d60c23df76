/** Chinese texts for importing station mappings from a file. `../en/imports.ts` has the same entries in English. */
import { IMPORT_STATE_WORDS, ROW_OUTCOME_WORDS } from '../../../../src/domain/imports/import-words.ts';
import { wordsIn } from '../../../../src/domain/words/words.ts';
export const imports = {
  title: '导入电站映射',
  about: '先检查文件，再确认导入。检查时不会更改任何数据。',
  choose: '选择 CSV 或 Excel 文件',
  chosen: (name: string) => `文件：${name}`,
  partnerFirst: '请先选择合作方。',
  columns: '可以直接使用导出的电站映射：更正后再上传。只有“合作方站号”列是必需的，空单元格不更改任何内容。',
  check: '检查文件',
  checking: '正在检查…',
  earlier: '以前的导入',
  noneYet: '还没有导入过。',
  of: (partner: string) => `${partner}的电站映射`,
  uploaded: (by: string, time: string) => `${by} 于 ${time} 上传`,
  started: (by: string, time: string, reason: string) => `${by} 于 ${time} 导入：${reason}`,
  outcomes: wordsIn('zh', ROW_OUTCOME_WORDS),
  states: wordsIn('zh', IMPORT_STATE_WORDS),
  willChange: (created: string, changed: string) => `将新建 ${created} 个映射，更改 ${changed} 个。`,
  nothingToDo: '没有需要更改的内容。',
  refusedToo: (count: string) => `${count} 行被拒绝，不会导入。请按说明更正后重新上传。`,
  running: (left: string) => `正在导入，还剩 ${left} 行。可以关闭此页面。`,
  done: '导入完成。',
  stopped: '导入已停止。请在任务页面恢复。',
  failed: '导入未能完成，原因见任务页面。重试后会从中断处继续。',
  ignored: (headings: string) => `未读取的列：${headings}`,
  start: '开始导入',
  startAbout: (created: string, changed: string) =>
    `新建 ${created} 个映射，更改 ${changed} 个。检查之后被他人更改的映射会跳过并列出。`,
  rows: '每行的结果',
  noRows: '没有这样的行。',
  row: '行',
  station: '合作方站号',
  result: '结果',
  details: '说明',
  fields: {
    partnerStationId: '合作方电站编号',
    platformStationId: '平台电站',
    projectCompanyId: '项目公司编号',
    projectCompanyName: '项目公司',
    activeFromMonth: '生效月份',
    activeToMonth: '失效月份',
    overlapReason: '重叠原因',
  },
};

export type ImportTexts = typeof imports;
