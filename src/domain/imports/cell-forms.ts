/**
 * The expected forms of the cells in harmless columns (IMP-37). A cell must have the shape of its kind, and no word of a
 * statement. These words have at least two characters where one alone occurs in names, as in 未央区 or 付家庄.
 */
import { MOUNTING } from '../rent-plans/lease-headings.ts';

export type CellForm = 'person' | 'place' | 'number' | 'code' | 'date' | 'label';

const STATEMENT = new RegExp(
  [
    '已|[了吗]($|[^\\p{sc=Han}])|[去过离逝]世|[病身亡]故|[死身]亡|继承|遗[产嘱]|改嫁|离[婚异]|分家|失[联踪]|服刑|入狱|联系不上',
    '[卖售租转给][给掉出了予]|[出转变拍售]卖|出售|转[让租手卖]|过户|易主|买[家方主断]|回购|抵[押债扣]|查封|法院|诉讼|起诉|纠纷|争议',
    '解[约除]|终止|退[租出款]|到期|作废|注销|销户|[无失]效|拆[除掉了]|拆迁(?!安置|小区|新村)|[搬迁][走出离]|倒塌|烧毁|损坏|被盗',
    '暂[停缓不]|停[止付发租用运机]|[勿别缓拒][付发打]|不[再要用予能同]|不[付发给租在]($|[^\\p{sc=Han}]|[租钱款])|冻结|挂失',
    '租金|[打付汇收欠扣]款|[付打发交]给|代[收领]|[改换][为成名人卡]|[变更][更换]|[新原前](户主|房主|业主|房东)|待[定核确查]|[0-9]元',
    '\\b(sold|sale|died|dead|deceased|passed|stop(ped)?|ended|terminated|cancell?ed|disputed?|removed|moved|pay|paid|rent|not|new owner)\\b',
  ].join('|'),
  'u',
);

const SURNAME =
  '[王李张刘陈杨黄赵吴周徐孙马朱胡郭何林高罗郑梁谢宋唐许邓韩冯曹彭曾肖萧田董潘袁蔡蒋余于杜叶程魏苏吕丁任卢姚沈钟姜崔谭陆范汪廖石金韦贾夏付傅方邹熊白孟秦邱侯江尹薛闫阎段雷龙黎史陶贺毛郝顾龚邵万覃武钱戴严欧莫孔向常汤康易乔赖文施洪辛柯庄温季鲁葛伍俞聂蓝申殷牛芦耿关兰焦岳毕单童齐倪詹祝翟庞樊颜包左尚舒纪梅凌盛成霍谷曲阮柳宁裴苗涂甘靳翁管路游华符冉辜蒲滕屈牟艾鲍时穆卓古吉缪简车项连麦褚娄窦戚岑景党宫费卜冷晏席卫米柏宗瞿桂全佟应臧闵苟邬边卞姬师和仇栾隋商刁沙荣巫寇桑郎甄丛仲虞敖巩明佘池查麻苑迟邝官封谈匡鞠惠荆乐冀郁胥南班储原栗燕楚鄢劳谌奚皮粟冼蔺楼盘满闻位厉伊仝区郜海阚花权强帅屠豆朴盖练廉禹井祖漆巴丰支卿国狄平计索宣晋相初门云容敬来扈晁芮都普阙浦戈伏鹿薄邸雍羊乌母裘亓修邰赫杭况那宿鲜印逯隆茹诸战慕危玉银亢嵇公哈湛宾戎勾茅利呼居揭干但尉冶斯元束檀衣信展阴昝智幸奉植衡富尧闭由房司邢章安代祁柴解喻饶阳蒙农骆刑蓟郗訾]';
const RELATION =
  '本人|户主|业主|同户主|配偶|夫妻|[父母][子女]|[其之]?([长次大小二三]?(儿子|女儿|[子女])|妻子?|丈夫|夫|爱人|老伴|父亲?|母亲?|儿媳妇?|女婿|外?孙[子女]?|侄[子女]|外甥女?|[兄弟姐妹哥]{1,2})|家[属人]|亲[属戚]|邻居';
const ROLE =
  '先生|女士|师傅|经理|主任|书记|村长|支书|会计|组长|队长|站长|老师|大[爷娘姐哥妈叔]|阿姨|村委会?|[总工]';
const NAME = `[老小]?${SURNAME}\\p{sc=Han}{0,2}|(欧阳|司马|上官|诸葛|皇甫|令狐|东方|夏侯)\\p{sc=Han}{1,2}|\\p{sc=Han}{1,6}(·\\p{sc=Han}{1,8})+`;
const PHONE_WORD = '电话|手机|座机|固话|微信(同号)?|同微信|tel|转';
const ORGANISATION =
  '\\p{sc=Han}{2,24}(公司|集团|合作社|供电[所局]|村委会|[部队组站])|admin(istrator)?|系统(管理员)?|管理员';
const PERSON_PART = new RegExp(
  `^((${RELATION})?(${NAME})?(${ROLE}|${RELATION})?(${PHONE_WORD})?|${ORGANISATION}|[a-z]{1,20})$`,
  'u',
);
const NUMBER_PART = new RegExp(
  `^([a-z]{0,4}|约|共|[号台块片个座年月日时分秒岁度瓦伏米°㎡]|千瓦时?|兆瓦|万度|平方?米?|[东西]经|[南北]纬|${PHONE_WORD})$`,
  'u',
);
const PLACE_END =
  /([省市州盟县区旗乡镇村庄屯寨组队社街道路巷弄号栋幢楼室户院园苑城湾沟营店堡集场厂坊里口头边侧旁角排段层米家东西南北]|单元|胡同|附近|对面|隔壁|[0-9a-z)#])$/u;
const SENTENCE_MARK = /[,;!?。]/;

const wordsOf = (text: string) => text.split(/[^\p{L}·]+/u).filter(Boolean);
const hanCount = (text: string) => text.match(/\p{sc=Han}/gu)?.length ?? 0;
const isPerson = (word: string) => PERSON_PART.test(word);

const HAS_SHAPE: Readonly<Record<CellForm, (text: string) => boolean>> = {
  person: (text) => wordsOf(text).every(isPerson),
  // A phone number may have its holder beside it.
  number: (text) =>
    /[0-9]/.test(text) && wordsOf(text).every((word) => NUMBER_PART.test(word) || isPerson(word)),
  date: (text) =>
    /[0-9〇一二]/.test(text) &&
    /^([^\p{L}]|[年月日号时分秒初底〇零一二三四五六七八九十tz]|[上中下][旬午]|[ap]m)+$/u.test(text),
  code: (text) =>
    /[0-9a-z]/.test(text) &&
    !SENTENCE_MARK.test(text.replace(/,(?= ?[0-9a-z])/g, '')) &&
    hanCount(text) <= 14,
  // Many villages have no usual ending, but their names are short.
  place: (text) =>
    (hanCount(text) <= 5 && !SENTENCE_MARK.test(text)) ||
    text
      .replace(/\)$/, '')
      .split(/[,;。(]/)
      .filter(Boolean)
      .every((part) => PLACE_END.test(part) || /[乡镇村]\p{sc=Han}{2,3}$/u.test(part)),
  label: (text) =>
    !SENTENCE_MARK.test(text) &&
    (hanCount(text.replace(new RegExp(MOUNTING, 'giu'), '')) <= 8 ||
      /(公司|集团|[所局队部变区])$/.test(text)),
};

const PLACE_PART =
  /\p{sc=Han}{1,4}?(?:[省市州盟县区旗乡镇村庄屯寨路街巷]|街道|苏木|嘎查|社区|小区|胡同)+|[东西南北中前后][头街边侧]|第?[0-9一二三四五六七八九十a-z]{1,4}(?:[号栋幢楼室组队社排户院村镇区]|单元)+/gu;
const CODE_PART =
  /\p{sc=Han}{1,4}?[省市县区]|不动产权|房权证|合同|租赁?|光伏?|户用|[第字号年]|[京津沪渝冀豫云辽黑湘皖鲁新苏浙赣鄂桂甘晋蒙陕吉闽贵粤青藏川宁琼]/gu;
const LABEL_PART = new RegExp(
  [
    `${ORGANISATION}|\\p{sc=Han}{2,12}(台区|[台公主]变|线)|${MOUNTING.source}`,
    '[男女]性?|\\p{sc=Han}{1,4}族|(居民|二代)?身份证|户口[本簿]|护照|营业执照',
    '[朝正偏]?[东西南北]{1,2}向?|全额上网|自发自用|余[电量]上网|[低高]压|[单三]相|[单多]晶硅?|[单双][面玻]|[np]型|组串式|微型',
    '(砖混|砖木|框架|混凝土|水泥|琉璃瓦|钢|木)(结构)?|屋[顶面]|支架|户用|分布式|光伏|电?站|项目',
    '隆基|乐叶|绿能|晶科|天合|光能|晶澳|正泰|阿特斯|通威|东方日升|协鑫|一道|英利|尚德|爱旭|华为|阳光电源|阳光|锦浪|固德威|古瑞瓦特|爱士惟|首航|上能|德业|禾迈|创维',
  ].join('|'),
  'giu',
);
const BANK = /([行社部所处]|中心|bank)\)?$/;

/** Whether nothing but these parts, signs, and Latin letters beside a digit make up the text. */
const consistsOf = (parts: RegExp) => (text: string) =>
  !/\p{L}/u.test(
    text
      .replace(/[!-~]*[0-9@][!-~]*/g, '0')
      .replace(parts, '')
      .replace(/k?[vw]p?\b/g, ''),
  );
/** These may be names, or words that happen to begin with a surname, such as 盘给亲戚 (sold to relatives). */
const DOUBTFUL_PERSON = /^(?!admin)[a-z]+$|^[老小]\p{sc=Han}{3}$|..(亲[属戚]|家[属人]|邻居)$/u;
const isKnownPerson = (word: string) => isPerson(word) && !DOUBTFUL_PERSON.test(word);

const IS_KNOWN: Readonly<Record<CellForm, (text: string) => boolean>> = {
  person: (text) => wordsOf(text).every(isKnownPerson),
  number: (text) =>
    /[0-9]/.test(text) &&
    wordsOf(text.replace(/[0-9] ?([km]?w[ph]?|m2?|x)\b|[a-z]+(?=[0-9+])/g, '0')).every(
      (word) => (NUMBER_PART.test(word) && !/^[a-z]+$/.test(word)) || isKnownPerson(word),
    ),
  date: HAS_SHAPE.date,
  code: consistsOf(CODE_PART),
  place: consistsOf(PLACE_PART),
  label: consistsOf(LABEL_PART),
};

function fits(shape: (text: string) => boolean, cell: string): boolean {
  const text = cell
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\p{Cf}/gu, '')
    .trim();
  if (/^([^\p{L}\p{N}]*|无|暂无|没有|不详|未知|同上|n\/a|none)$/u.test(text)) return true;
  return text.length <= 120 && !STATEMENT.test(text) && shape(text);
}

/** Whether the cell may be what its heading names. Any short text may be the name of a village or a brand. */
export const hasForm = (form: CellForm, cell: string): boolean => fits(HAS_SHAPE[form], cell);

/** Whether all of the cell is understood, so that it cannot be a statement in unknown words. */
export const hasKnownForm = (form: CellForm, cell: string): boolean =>
  fits((text) => /^[A-Z0-9_-]+$/.test(cell) || IS_KNOWN[form](text), cell);

export const isNameOfBank = (cell: string): boolean => fits((text) => BANK.test(text), cell);
