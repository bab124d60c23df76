/**
 * Chinese texts for the findings of each inspection rule, by its code: what is wrong, and what a user can do.
 * `../en/findings.ts` has the same entries in English.
 */
export interface FindingText {
  readonly title: string;
  readonly advice: string;
}

const ADVICE_TO_REFRESH = '刷新该合作方的应付。如果下次巡检仍然出现，请报告系统故障。';
const ADVICE_TO_REPORT = '请将此项发现报告为系统故障。';

export const findingRules: Readonly<Record<string, FindingText>> = {
  BILL_WITHOUT_DIFFERENCE: {
    title: '账单已入账，但没有进入差异台账',
    advice: '请合作方重推这张账单，并报告系统故障。',
  },
  COVERAGE_CONSERVED: { title: '推送的账单去向不明，或租金与推送时不同', advice: ADVICE_TO_REPORT },
  DIFFERENCE_WITHOUT_TASK: { title: '差异没有对应的应付更新', advice: ADVICE_TO_REFRESH },
  FAILED_VERSION_WITHOUT_RELEASE: {
    title: '付款提交已失败，但仍占用账单',
    advice: '在付款单中释放账单占用。',
  },
  GUARD_WITHOUT_STATION: { title: '有处理工作指向不存在的电站', advice: ADVICE_TO_REPORT },
  LEDGER_SIDES: {
    title: '差异台账中的金额与账单不一致',
    advice: '重新保存我方账单，或请合作方重推该账期。仍然出现时请报告系统故障。',
  },
  LOCK_WITHOUT_SUBMIT: {
    title: '账单被已经结束的付款提交占用',
    advice: '在付款单中查看提交结果；如果已经结束，释放账单占用。',
  },
  MAPPINGS_OVERLAP: {
    title: '同一电站同时映射到两个合作方',
    advice: '在电站映射中，结束已不再运营该电站的合作方的映射。',
  },
  MONTH_PAID_TWICE: {
    title: '同一电站同一账期向两个合作方付了款',
    advice: '如果未经批准：确认电站属于哪个合作方，追回另一笔付款，然后结束其映射。',
  },
  OVERPAID: { title: '已付金额超过账单应付金额', advice: '与合作方商定追回，或撤销付款。系统不会自动扣回。' },
  PARTNER_ACCOUNT_TOTALS: { title: '合作方电站账户的合计与账单不符', advice: ADVICE_TO_REFRESH },
  PLACE_DOES_NOT_FIT: {
    title: '推送账单的处理位置有误',
    advice: '查看推送。如果处理已经中断，请合作方重推，并报告系统故障。',
  },
  PLATFORM_ACCOUNT_TOTALS: { title: '我方电站账户的合计与账单不符', advice: ADVICE_TO_REFRESH },
  PLATFORM_BILL_GIVEN_UP: {
    title: '我方账单没有进入差异台账',
    advice: '重新保存这张我方账单，或将其删除。',
  },
  PRE_RENT_NOT_CHECKED: {
    title: '有抵扣的账单未核对预付租金就可以付款',
    advice: '刷新该合作方的应付以完成核对。如果账单已在付款单中且核对不通过，请作废付款单。',
  },
  PROJECTION_NOT_FACTS: { title: '应付金额与账单和付款记录不符', advice: ADVICE_TO_REFRESH },
  PROJECTION_TABLES_DIFFER: { title: '账单与差异台账的付款数据不一致', advice: ADVICE_TO_REFRESH },
  PUBLISHED_LOCK_RELEASED: {
    title: '正在付款的账单被提前释放',
    advice: '暂缓该电站该账期的其他付款，核对是否重复付款，并报告系统故障。',
  },
  PUSH_TOTALS: { title: '推送的合计与其账单不符', advice: ADVICE_TO_REPORT },
  RUNNING_WITHOUT_SLOT: {
    title: '任务显示运行中，但没有进程在处理',
    advice: '请报告系统故障。修复之前，可请合作方重推相关账单。',
  },
  SLOT_WITHOUT_OWNER: {
    title: '处理进程已停止，任务尚未被接手',
    advice: '检查是否有进程以 worker 和 scheduler 角色运行。',
  },
  SNAPSHOT_BEHIND: { title: '付款选单使用的账单快照已过期', advice: ADVICE_TO_REFRESH },
  SUBMIT_WITHOUT_TASK: {
    title: '付款提交停滞，没有任务继续处理',
    advice: '如果尚未发布：取消选单会话并重新提交。如果已经发布：请报告系统故障。',
  },
  SUMMARY_TOTALS: { title: '项目公司的月度汇总与差异不符', advice: ADVICE_TO_REPORT },
  TASK_STUCK: {
    title: '任务反复运行但没有进展',
    advice: '查看失败原因，排除后重试；如有影响，请先停止或取消任务。',
  },
  TWO_LOCKS_FOR_ONE_MONTH: {
    title: '同一账期被两笔付款占用',
    advice: '暂缓两笔付款，确认哪一笔正确，释放另一笔的账单占用。',
  },
};

export const refreshPartner = {
  label: '刷新应付',
  title: '重新计算该合作方所有账单的应付？',
  about: '会根据账单、校核和付款记录重新计算，不会更改账单。电站较多时需要几分钟。',
};
