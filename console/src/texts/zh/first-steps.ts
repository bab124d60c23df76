/** Chinese texts for the guide to the first payment. `../en/first-steps.ts` has the same entries in English. */
import type { FirstStepCode } from '../codes.ts';

const STEPS: Readonly<Record<FirstStepCode, { name: string; about: string }>> = {
  SECOND_CLERK: {
    name: '添加第二位财务',
    about: '付款需要两个人：一人提交，另一人审核。请为同事添加用户，并勾选“财务”角色。',
  },
  PARTNER: {
    name: '建立合作方',
    about: '合作方是运营电站、每月送来账单的公司。新建时请选择“由我方付款”，否则其账单不能付款。',
  },
  STATIONS: {
    name: '导入电站',
    about: '用一张表导入我方的电站和项目公司，以及每个电站在合作方那里的站号（电站映射）。',
  },
  OWN_BILLS: {
    name: '导入我方账单',
    about: '我方自己算出的每月租金。合作方的账单会与它逐张比对，不一致的会列出来。',
  },
  PARTNER_BILLS: {
    name: '导入合作方账单',
    about: '上传合作方发来的表格，不必先改格式。合作方也可以用 API 密钥直接推送。',
  },
  VERIFICATION: {
    name: '校核账单',
    about: '只有校核过的账单才能付款。请先看“差异”，再在账单列表中点“批量校核”。',
  },
  ORDER: { name: '提交付款单', about: '选择要付款的账单并提交，生成一张付款单。' },
  AUDIT: {
    name: '由另一位财务审核',
    about: '提交付款单的人不能审核。请另一位财务登录，打开付款单，录入审核结果。',
  },
  RESULTS: {
    name: '录入银行的付款结果',
    about: '导出付款单的账单，交给银行付款。银行返回结果后，在付款单中导入结果文件。',
  },
};

export const firstSteps = {
  title: '完成第一次付款',
  progress: (done: number, all: number) => `共 ${all} 步，已完成 ${done} 步`,
  steps: STEPS,
  done: '已完成',
  next: (step: string) => `下一步：${step}`,
  thisStep: '这一步',
  go: '去完成这一步',
  partnerNotPaid: '已有合作方，但还不是由我方付款。请在合作方的条款中点“更改付款方”，选择“由我方付款”。',
  earlierAbout: '有些账期在使用 Rooftally 之前已经付过？请在提交付款单之前导入，以免重复付款。',
  earlier: '导入历史付款（可选）',
  fold: '收起',
  unfold: '展开',
};

export type FirstStepsTexts = typeof firstSteps;
