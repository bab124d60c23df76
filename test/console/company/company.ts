/**
 * An invented company with three banks and four partners, and the rent that its leases state. It uses no code of the
 * product. Amounts are fen. The books begin in December, and the quarterly partners' fourth quarter is unpaid.
 */
import { Random } from '../../../examples/generator/random.ts';
import { cardNo } from '../../support/rows/card-no.ts';

export const QUARTER = ['2025-10', '2025-11', '2025-12'] as const;
export const [DECEMBER, JANUARY] = ['2025-12', '2026-01'] as const;
export type BillMonth = typeof DECEMBER | typeof JANUARY;

/** The prices are yuan per panel and year, for years 1 to 5, 6 to 10, and 11 to 25. */
export const PARTNERS = [
  { code: 'XT', name: '旭田光伏', share: 0.42, isQuarterly: false, prices: [60, 48, 36] },
  { code: 'LW', name: '朗屋能源', share: 0.33, isQuarterly: false, prices: [54, 42, 30] },
  { code: 'JW', name: '金瓦新能', share: 0.17, isQuarterly: true, prices: [50, 40, 30] },
  { code: 'FY', name: '丰檐科技', share: 0.08, isQuarterly: true, prices: [45, 36, 27] },
] as const;
export type Partner = (typeof PARTNERS)[number];

export const BANKS = ['建设银行', '工商银行', '农业银行'] as const;
export type BankName = (typeof BANKS)[number];
const CARD_BANKS = ['中国邮政储蓄银行', '中国建设银行', '中国农业银行', '农村商业银行'];

export interface ProjectCompany {
  readonly county: string;
  readonly name: string;
  readonly bank: BankName;
  readonly accountNo: string;
}

interface Owner {
  readonly name: string;
  readonly idNumber: string;
  readonly phone: string;
  readonly village: string;
  readonly holder: string;
  readonly card: string | null;
  readonly cardBank: string;
  /** The card that the owner names after a failed transfer. */
  readonly newCard: string;
}

/** The share of a partner's roofs with each exception. Each partner has at least one, so all sizes need the same decisions. */
const MONTHLY_SHARES = { BILLED_MORE: 0.01, BILLED_LESS: 0.01, NOT_BILLED: 0.01, TRANSFER_FAILS: 0.015 };
const LEDGER_SHARES = { CHILDS_CARD: 0.013, MISTYPED_CARD: 0.002, NO_CARD: 0.001, SECOND_ROOF: 0.01 };
type Exception = keyof typeof MONTHLY_SHARES | keyof typeof LEDGER_SHARES;

export interface Roof {
  readonly ourNo: string;
  readonly partnerNo: string;
  readonly partner: Partner;
  readonly company: ProjectCompany;
  readonly owner: Owner;
  readonly panels: number;
  readonly leaseMonth: string;
  readonly exception: { readonly kind: Exception; readonly month: BillMonth } | undefined;
}

export interface CompanySize {
  readonly roofs: number;
  /** At most 20. */
  readonly companies: number;
}

export interface Company {
  readonly companies: readonly ProjectCompany[];
  readonly roofs: readonly Roof[];
}

export function makeCompany(size: CompanySize): Company {
  const random = new Random('a company of realistic size');
  const companies = Array.from({ length: size.companies }, (_, at): ProjectCompany => {
    const county = `${'青云柳望桃'[at % 5]}${'禾岭塬汀'[at % 4]}县`;
    const accountNo = `370501526018159${8301 + 7 * at}`;
    return { county, name: `${county}晖禾新能源有限公司`, bank: BANKS[at % 3]!, accountNo };
  });
  const roofs: Roof[] = [];
  for (const partner of PARTNERS) {
    const count = Math.round(size.roofs * partner.share);
    const exceptions = exceptionsOf(partner, count);
    const ordinary = count - exceptions.length;
    if (ordinary < 1)
      throw new Error(`${size.roofs} roofs are too few for the exceptions of ${partner.name}`);
    const first = roofs.length;
    for (let no = 0; no < count; no++) {
      const at = first + no;
      const exception = exceptions[no - ordinary];
      const firstRoof = exception?.kind === 'SECOND_ROOF' ? roofs[first + (no % ordinary)] : undefined;
      roofs.push({
        ourNo: `HH${220_001 + at}`,
        partnerNo: `${partner.code}${3_100_000 + 7 * at}`,
        partner,
        company: firstRoof?.company ?? companies[at % companies.length]!,
        owner: firstRoof?.owner ?? makeOwner(random, at, exception?.kind),
        panels: random.between(24, 80),
        leaseMonth: `${random.between(2020, 2024)}-${String(random.between(1, 12)).padStart(2, '0')}`,
        exception,
      });
    }
  }
  return { companies, roofs };
}

function exceptionsOf({ isQuarterly }: Partner, roofs: number): Roof['exception'][] {
  const list = (shares: Partial<Record<Exception, number>>, month: BillMonth) =>
    Object.entries(shares).flatMap(([kind, share]) =>
      Array(Math.max(1, Math.round(share * roofs))).fill({ kind, month }),
    );
  return [
    ...list(MONTHLY_SHARES, DECEMBER),
    ...(isQuarterly ? [] : [...list(MONTHLY_SHARES, JANUARY), ...list(LEDGER_SHARES, DECEMBER)]),
  ];
}

/** There are 1,440 names, so a large company has many namesakes. */
function makeOwner(random: Random, at: number, exception: Exception | undefined): Owner {
  const name = ['王李张刘杨赵黄周吴徐孙朱', '秀庆志金桂建德国永文', '梅生华海英平兰林军山芳珍']
    .map((characters) => random.pick([...characters]))
    .join('');
  const digits = `990101${1950 + (at % 41)}0${random.between(1, 9)}${random.between(10, 28)}${101 + (at % 97)}`;
  const weighted = [...digits].reduce((sum, digit, place) => sum + Number(digit) * 2 ** (17 - place), 0);
  const card = cardNo(at + 1);
  const mistyped = `${card.slice(0, -1)}${(Number(card.at(-1)) + 1) % 10}`;
  return {
    name,
    idNumber: digits + '10X98765432'[weighted % 11],
    phone: String(19_900_000_000 + at),
    village: random.pick(['东沟村', '李家庄村', '前营村', '后屯村', '柳树村']),
    holder: exception === 'CHILDS_CARD' ? `${name[0]}小${name[2]}` : name,
    card: exception === 'NO_CARD' ? null : exception === 'MISTYPED_CARD' ? mistyped : card,
    cardBank: random.pick(CARD_BANKS),
    newCard: cardNo(1_000_001 + at),
  };
}

export const hasException = ({ exception }: Roof, kind: Exception, month: string): boolean =>
  exception?.kind === kind && exception.month === month;

/** Whether the bank refuses the card in the ledger when the bills of this month are paid. */
export const failsIn = (roof: Roof, month: BillMonth): boolean =>
  hasException(roof, 'TRANSFER_FAILS', month) || hasException(roof, 'MISTYPED_CARD', month);

export function rentOf(roof: Roof, months: readonly string[], panels = roof.panels): number {
  const indexOf = (month: string) => 12 * Number(month.slice(0, 4)) + Number(month.slice(5));
  return months.reduce((sum, month) => {
    const step = Math.min(2, Math.floor((indexOf(month) - indexOf(roof.leaseMonth)) / 60));
    return sum + Math.round((100 * panels * roof.partner.prices[step]!) / 12);
  }, 0);
}

/**
 * The months that are sent to the bank with the bills of `month`. Failed transfers are repeated a month later. The monthly
 * partners send a missing bill a month later, and the quarterly ones have sent nothing by then.
 */
export function monthsSentIn(roof: Roof, month: BillMonth): readonly string[] {
  if (roof.owner.card === null || hasException(roof, 'NOT_BILLED', month)) return [];
  if (roof.partner.isQuarterly) return month === DECEMBER || failsIn(roof, DECEMBER) ? QUARTER : [];
  const isBehind = failsIn(roof, DECEMBER) || hasException(roof, 'NOT_BILLED', DECEMBER);
  return month === JANUARY && isBehind ? [DECEMBER, JANUARY] : [month];
}

export const receiptKey = (payer: ProjectCompany, holder: string, card: string): string =>
  `${payer.name} ${holder} ${card}`;

/** The amount that each person must receive with the bills of `month`, by `receiptKey`. */
export function expectedReceipts({ roofs }: Company, month: BillMonth): Record<string, number> {
  const receipts: Record<string, number> = {};
  for (const roof of roofs) {
    const fen = rentOf(roof, monthsSentIn(roof, month));
    if (fen === 0 || failsIn(roof, month)) continue;
    const { holder, card, newCard } = roof.owner;
    const key = receiptKey(roof.company, holder, failsIn(roof, DECEMBER) ? newCard : card!);
    receipts[key] = (receipts[key] ?? 0) + fen;
  }
  return receipts;
}
