/**
 * Chinese texts for the dialog in which a user confirms a change. `../en/actions.ts` has the same entries in English.
 */
export const actions = {
  reason: '原因',
  reasonOptional: '原因（可不填）',
  reasonHint: '会与您的用户名一起记入操作记录',
  reasonMissing: '请填写原因。',
  cancel: '取消',
  done: (label: string) => `已执行：${label}`,
};

export type ActionTexts = typeof actions;
