/**
 * The headings of our own exports of bills and payments, in this release and in 0.7.0. An export that comes back has
 * many columns that only repeat the books (IMP-71). A test compares this list with the exports.
 */

const EXPORTED: ReadonlySet<string> = new Set(
  [
    'Partner|Partner’s station number|Household|Our station number|Our station|Month|Amount|Paid at|Remark',
    'Status|Recorded by|Created at|Reversed by|Reversed at|Reversed because|Settlement|Rent|Pre-rent',
    'Frozen|Deduction|Verification|Reason for rejection|Payment|Paid|Payable|Push|Note|Note by|Note at',
    'Verified by the rule|Last rejected at|Last rejected because|Deduction approved by',
    'Deduction approved because|Comparison|Difference of rent|Verified despite a difference of rent',
    'Verified despite a difference by|Verified despite a difference because|Partner’s reason',
    'Partner’s remark|Unit price|Share ratio|Period|Number of sharing blocks|Settlement batch|Supplement',
    'Changed by the last push|Explanation for the partner|Project company|Basis of payment',
    'Beyond our books|Due in|Proposal approved by|Approved beyond our books|Proposal approved because',
    'State|Reasons|Adjusted upward to|Adjusted downward to|Paid by our rent|Order bill|Payment result',
    'Why the payment failed|Lock|Released because|Payee|Payee’s bank|Payee’s account ends with|Payer',
    'Payer’s bank|Paying account ends with|About the accounts|Concerns|Deleted|Why unqualified|Raised to',
    'Cut to',
    '合作方|合作方站号|户主姓名|我方站号|我方电站名称|账期|金额|付款时间|备注|状态|录入人|创建时间',
    '冲销人|冲销时间|冲销原因|结算金额|租金|预付租金|冻结金额|抵扣金额|核对状态|不合格原因|付款状态',
    '已付金额|当前应付|报送编号|备注人|备注时间|按规则自动核对|最近不合格时间|最近不合格原因|抵扣批准人',
    '抵扣批准原因|差异状态|租金差异|带差异核对的租金差异|带差异核对人|带差异核对原因|合作方填写的原因',
    '合作方备注|单价|分成比例|期数|分成块数|结算批次|是否补发|最近一次报送的变更|给合作方的说明',
    '项目公司|付款依据|超出我方账面|到期付款月份|拟付租金批准人|批准超出账面的金额|拟付租金批准原因',
    '账单状态|状态说明|调增至|调减至|按我方租金付款|付款单明细编号|付款结果|付款失败原因|锁定状态',
    '解锁原因|收款户名|收款开户行|收款账号后四位|付款户名|付款开户行|付款账号后四位|账户提示|关注事项',
    '已删除|平台站号|平台电站名称|校核状态|推送编号|按规则自动校核|带差异校核的租金差异|带差异校核人',
    '带差异校核原因|最近一次推送的变更',
  ].flatMap((line) => line.split('|')),
);

/** Only our exports have one of these. In any other file, a heading such as 已付金额 is news. */
const SIGN = /^(Our station|(我方|平台)电站名称|Note by|备注人|Lock|锁定状态)$/;

/** @returns those of a file's headings that our export has written; none if the file is no export */
export function findExportedHeadings(headings: readonly string[]): string[] {
  return headings.some((one) => SIGN.test(one)) ? headings.filter((one) => EXPORTED.has(one)) : [];
}
