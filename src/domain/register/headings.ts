/** The headings of the register's fields in a ledger (REG-3). A review reads them, and asks nothing about them (IMP-37). */
import { REGISTER_FIELDS, type RegisterField } from './fields.ts';

const OWNER = '(户主|农户|业主|客户|用户|房主|房东|屋主|出租[人方]|本人)?';
const OF_PLACE = `${OWNER}(所[属在])?`;
const OWNER_EN = '((owner|household)(’?s)?)?';

/** Each pattern matches a whole heading in lower case, without spaces. */
export const REGISTER_HEADINGS: Readonly<Record<RegisterField, string>> = {
  phone: `(${OWNER}|联系人)((联系|移动)?(电话|手机)(号码?)?[12]?|联系(方式|号码))|${OWNER_EN}((tele)?phone|mobile)(number)?`,
  idNumber: `${OWNER}((居民)?身份证件?(号码?)?|证件(号码?)?|公民身份号码)|${OWNER_EN}id(number|card)`,
  county: `${OF_PLACE}(区?县区?|[区县]/[区县]|县市区|县\\((市、?)?区\\))(名称)?|county`,
  township: `${OF_PLACE}(乡镇?|镇街?|街道|乡/镇|乡\\(镇\\)|乡?镇?/街道|乡镇街道|乡镇\\(街道\\))(名称)?|town(ship)?`,
  village: `${OF_PLACE}((行政|自然)?村[庄名组]?|社区|村/社区|村\\(社区\\))(名称)?|village`,
  address: `${OWNER}(详细|家庭|安装|电站|项目|房屋|屋顶|通讯|联系)?${OWNER}(地址|住址|地点)|address`,
  contractNo: '(屋顶)?(租赁)?(合同|协议)(编号|号码?|文号)|contract(no\\.?|number)',
  note: '备注(说明|信息)?|notes?|remarks?',
};

const PATTERNS = REGISTER_FIELDS.map(
  (field) => [field, new RegExp(`^(${REGISTER_HEADINGS[field]})$`, 'u')] as const,
);

/** @param heading in lower case, without spaces */
export const fieldOfHeading = (heading: string): RegisterField | null =>
  PATTERNS.find(([, pattern]) => pattern.test(heading))?.[0] ?? null;

/** Such a heading gives way to another one for the same field, as 自然村 (hamlet) does to 行政村 (village). */
export const isSecondChoice = (heading: string): boolean =>
  /自然村|村组|(?<![/(])(社区|街道)|联系人|客户|用户|2$|通讯|项目|地点|联系[地住]址/.test(heading);
