/** Finds what an unread cell of a ledger says about a lease or an account, and station numbers that are none (IMP-25). */

interface End {
  readonly word: string;
  readonly isCertain: boolean;
}

const ENDS = {
  lease: /解约|解除|终止|退租|拆除|退出|作废|注销|销户|停租|拆迁|[无失]效/,
  account: /销户|注销|停用|作废|挂失|销卡|冻结|久悬|不再使用|[无失]效/,
};
const IS_IN_FORCE = /是否(在[租用]|有效|启用|正常|继续|支付|付租)/;
const NO = /^([否无不未×/-]|no?$|0$|正常)/i;

/** The words for the lease or the account that a row describes. */
const SUBJECTS = {
  lease:
    '合同|合约|协议|租约|租赁|出租|[计付]租|签约|履[约行]|执行|光伏|电站|站点|项目|资产|屋顶|房屋|并网|发电|运[行营维]|[农客用]户|contract|lease|station',
  account: '[账帐][户号]|银行|储蓄|借记|卡[号片]?|存折|[收付]款|结算|对公|开户|account|card|bank',
};
const STATUS =
  '状态|状况|情况|现状|标[志记识]|结果|日期|时间|是否|有效性?|在[租用]|[使启]用|正常|异常|提前|审[核批]|记录|数据|业务|status|state';
const REMARK = '备注|说明|附注|注释|注|其[他它]|信息|remarks?|notes?|comments?';
const FILLER = '当前|目前|最新|已经|[现新本该的已是否或及栏]|current|\\([a-z]{1,2}\\)|y/n|[^\\p{L}]';
const IS_REMARK = new RegExp(`^(${REMARK})`, 'i');

/** A heading made of only these words is about the row itself. Any other word, as in 原卡状态 or 变更原因, may name something else. */
const ownWords = (of: keyof typeof ENDS) =>
  new RegExp([ENDS[of].source, SUBJECTS[of], STATUS, REMARK, FILLER].join('|'), 'giu');
const OWN_WORDS = { lease: ownWords('lease'), account: ownWords('account') };
const WHY_LEASE_ENDED = /(?<=解约|终止|退租|停租)(原因|类型|方式)/;

function isOwnStatus(of: keyof typeof ENDS, heading: string): boolean {
  return (
    heading.normalize('NFKC').replace(/\s/g, '').replace(WHY_LEASE_ENDED, '').replace(OWN_WORDS[of], '') ===
    ''
  );
}

/** `isCertain`: the column is the row's own status, and the cell says nothing else, as in 2025年已销户. */
export function findEnd(of: keyof typeof ENDS, heading: string, cell: string): End | null {
  const end = findWordOfEnd(of, heading, cell);
  if (!end?.isCertain) return end;
  // A remark may say why the row replaces a former card.
  const mayBeReason = IS_REMARK.test(heading) && cell === '挂失';
  const isOfOther = cell.includes(of === 'lease' ? '账户' : '合同');
  return { ...end, isCertain: isOwnStatus(of, heading) && !mayBeReason && !isOfOther };
}

function findWordOfEnd(of: keyof typeof ENDS, heading: string, cell: string): End | null {
  const found = ENDS[of].exec(cell);
  if (found === null) {
    if (IS_IN_FORCE.test(heading) && /^(否|×|no?)$/i.test(cell)) return { word: '否', isCertain: false };
    const [word] = ENDS[of].exec(heading) ?? [];
    return word === undefined || NO.test(cell) ? null : { word, isCertain: /^(是|√|y(es)?)$/i.test(cell) };
  }
  const [word] = found;
  if (/([未无不非]|不含|不包括)已?$/.test(cell.slice(0, found.index))) return null;
  return { word, isCertain: /^(合同|账户|[已于经0-9年月日./ -])*。?$/.test(cell.replace(word, '')) };
}

const STOPS = `${ENDS.lease.source}|${ENDS.account.source}|回购|买断|过户|转让|出售`;
const STOP_BESIDE_VALUE = new RegExp(
  `已经?(${STOPS}|[故卖售拆])|(${STOPS})([)），,]|$)|([停止勿缓]|不再?支?)[付发]|暂[停缓不]|[卖拆][了给掉]|[去过离]世|[死身][亡故]`,
);

/** Clerks write a status into any cell, as in HT-009（已解约）. The place 拆迁安置小区 has none. */
export const hasStopBesideValue = (cell: string): boolean => STOP_BESIDE_VALUE.test(cell);

/** Villages tell namesakes apart as 张三（大） or 张三（二组）. Any other addition may say who is paid. */
export const hasRemarkBesideName = (name: string): boolean =>
  /[([【](?!([大小老东西南北前后男女甲乙A-Z]|[0-9一二三四五六七八九十]+[组队]?)[)\]】]$)[^)\]】]+[)\]】]?$/.test(
    name.normalize('NFKC'),
  );

export const speaksOfNewOwner = (cell: string): boolean =>
  /过户|转让|[售卖]|[去过离]世|死亡|[已身病]故|继承/.test(cell);

const GRAVE = new RegExp(
  [
    STOPS,
    STOP_BESIDE_VALUE.source,
    '售(?![电后])|[卖賣]|過戶|轉讓|法拍|抵债|易主|[更换]了?(名|人|房东|户主|业主|主人)|给了?([儿女侄孙]|别人)|新(房东|房主|户主|业主|主人)|买[方家主]|赠[与予]|拍卖',
    '亡|逝|殁|故去|过世|走了|火化|不在了|没了|[已身病]故|继承|遗[产孀属]',
    '到期|[期届]满|不(再|续)?租|拆|扒了|[倒坍]塌|[烧损]毁|征收',
    '已(经?预?[付转打]|结清)|付清|压着|打给|[停止缓扣][付发]|停止|先[别不]|[别勿]再?[付发打]|不[要用得予](再|支)?[付发打]',
    '纠纷|争[议房产]|异议|权属|扯皮|起诉|诉讼|打官司|法院|查封|离婚|失联',
    '\\b(sold|sale|buyer|died|dead|death|deceased|heir|ended|terminat|cancel|stop|suspend|on hold|do not pay|disput)',
  ].join('|'),
  'i',
);

/** Under such a heading, any date or word but "no" is grave. 到期日期 and 售电方式 are filled for every roof. */
export const isGraveHeading = (heading: string): boolean =>
  /死亡|[去过离]世|[已身病]故|过户|出售|转让|继承|[停止缓][付发]|暂停|纠纷|解约|退租|拆[除迁]|销户|回购/.test(
    heading,
  );

/** The word with which a text speaks of a sale, a death, an end, a stop or a dispute. It comes from our list, and is not private. */
export function findGraveWord(cell: string): string | undefined {
  // 未解约 and 无纠纷 say the opposite, and a place may be named after a demolition.
  const rest = cell.replace(
    /(未|无|没有)(解约|终止|退租|拆除|过户|到期|纠纷|争议|异议)|拆迁安置|[零销]售/g,
    '',
  );
  return GRAVE.exec(rest)?.[0].replace(/[)），,]$/, '');
}

/** No answer about another roof covers such a text. */
export const isGrave = (cell: string): boolean => findGraveWord(cell) !== undefined;

export const isOdd = (stationNo: string): boolean =>
  !/[0-9]/.test(stationNo) || /\p{sc=Han}/u.test(stationNo);

const HINT_WORD =
  /编[号码]|[站户]号$|[必选请勿]填|填写|[示样举]例|^例|^如[:：]|说明|唯一|文本|重复|required|example|number|e\.g\./i;
const SERIAL = /\p{Nd}|编[号码][-:：]?[〇零一二三四五六七八九十百甲乙丙丁A-Z]+号?$/u;
const INSTRUCTION =
  /[必选请勿]填|填写|输入|必须|不[能可得允超]|不重复|格式|文本|唯一(编|标识|值)|最[多长]|[0-9](位|个?字)|[,，;；。]|说明[0-9]?[:：]|required|e\.g\./i;
/** 示例001 is an example, and 示例村001 a station in a village. */
const EXAMPLE = /([例如]|[示样]例(编[号码]|站号|数据|行)|example)(?!\p{sc=Han})/iu;

/** A text with a serial number is a hint only if it gives an instruction or an example. 齐河编号001 does neither. */
export const saysHint = (stationNo: string): boolean =>
  HINT_WORD.test(stationNo) &&
  (!SERIAL.test(stationNo) || INSTRUCTION.test(stationNo) || EXAMPLE.test(stationNo));
