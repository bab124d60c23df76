/** Finds what an unread cell of a ledger says about a lease or an account, and station numbers that are none (IMP-25). */

const ENDS = {
  lease: /解约|解除|终止|退租|拆除|退出|作废|注销|销户|停租|拆迁|[无失]效/,
  account: /销户|注销|停用|作废|挂失|销卡|冻结|久悬|不再使用|[无失]效/,
};
const IS_IN_FORCE = /是否(在[租用]|有效|启用|正常|继续|支付|付租)/;
const NO = /^([否无不未×/-]|no?$|0$|正常)/i;

/** `isCertain`: the cell says nothing else, as in 2025年已销户. */
export function findEnd(
  of: keyof typeof ENDS,
  heading: string,
  cell: string,
): { word: string; isCertain: boolean } | null {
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

const TERM_HEADING =
  /单价|租金|租价|元\/[年块]|[块片]数|组件总?数|[付计]租|递[增减]|[调涨降]价|涨幅|免租|[起止]租|到期|期限|租期|年限|结束|截止|(?<![0-9])[0-9]{1,2}年/;
const OTHER_MONEY = /电价|造价|累计|已[付发]|采购|[wW瓦]/;
const TERM_WORDS =
  /单价|[调涨降]价|递[增减]|[上下][调浮]|调整|[改调]为|免租|减[免半]|暂停|停[付发]|付[清至]|一次性|到期|[起止]租|[续延]期|续[签租]|(?<=[0-9])(元|[年月日]起)|(?<=[第前后][0-9一二三四五六七八九十]{1,3})年|(?<=20[0-9]{2}[年./-][0-9]{1,2}[-月./0-9日]*)\p{sc=Han}{2}(?<![月日].)/u;

/** A number under a heading that speaks of the rent, or a remark about a price, a step or a date. */
export function findTerm(heading: string, cell: string): { word: string } | null {
  const [ofHeading] = TERM_HEADING.exec(heading) ?? [];
  if (ofHeading !== undefined && !OTHER_MONEY.test(heading) && /[1-9]/.test(cell)) return { word: ofHeading };
  const [word] = TERM_WORDS.exec(cell.slice(0, 500)) ?? [];
  // The question about ends has these.
  return word === undefined || findEnd('lease', heading, cell) !== null ? null : { word };
}

/** A title or a footnote has dates and units of its own, so only a step or a price counts. */
export function findPriceInNote(text: string): string | null {
  return (
    /[前后第][0-9一二三四五六七八九十]{1,2}年|递[增减]|[调涨降]价|免租|[0-9]元[/每]|每块[0-9]/.exec(
      text,
    )?.[0] ?? null
  );
}

export const isOdd = (stationNo: string): boolean =>
  !/[0-9]/.test(stationNo) || /\p{sc=Han}/u.test(stationNo);

export const saysHint = (stationNo: string): boolean =>
  /编[号码]|[站户]号$|[必选请勿]填|填写|[示样举]例|^例|^如[:：]|说明|唯一|文本|重复|required|example|number|e\.g\./i.test(
    stationNo,
  );
