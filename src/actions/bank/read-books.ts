/** Reads the payments and sums that some lines of a statement can be about. */
import {
  type Entry,
  type Line,
  type Movement,
  type Payment,
  SEARCHED_DAYS,
  type Sum,
  sumKeyOf,
  TURNS,
  turnOf,
} from '../../domain/bank/candidate.ts';
import { fitsSum, type Matchables } from '../../domain/bank/match-lines.ts';
import { centsOf, toCents } from '../../domain/decimal-text.ts';
import { compareIds } from '../../domain/ids.ts';
import { moneyText, sumOf } from '../../domain/money.ts';
import { addDays, dayOf } from '../../domain/month.ts';
import { type Account, listRules } from '../../store/bank/accounts.ts';
import { listEntriesBy, type StoredEntry } from '../../store/bank/journal.ts';
import { listLinesBy, movementOf } from '../../store/bank/lines.ts';
import {
  findSentSums,
  listFailedBills,
  listReferencesOfPeople,
  listSentBills,
  type SentBill,
  type SentSum,
  sumPaymentsOf,
} from '../../store/bank/sent-payments.ts';
import type { Db } from '../../store/db.ts';
import { isoInstant } from '../../store/instant.ts';

export function entryFrom({ id, day, kind, amount }: StoredEntry): Entry {
  return { id, day, kind, cents: -toCents(amount) };
}

const centsOfAll = (rows: readonly { readonly amount: string }[]): bigint =>
  toCents(moneyText(sumOf(rows.map((one) => one.amount))));

export async function readSums(db: Db, sent: readonly SentSum[]): Promise<Sum[]> {
  if (sent.length === 0) return [];
  const paidOf = new Map((await sumPaymentsOf(db, sent.map(sumKeyOf))).map((one) => [one.sumKey, one]));
  const failedOf = Map.groupBy(await listFailedBills(db, sent), sumKeyOf);
  return sent.map((one): Sum => {
    const key = sumKeyOf(one);
    const { booked = null, unmatched = null, day = null, lastMatchId = '0' } = paidOf.get(key) ?? {};
    const failed = failedOf.get(key) ?? [];
    const [ordered, cents] = [-toCents(one.amount), -centsOf(unmatched)];
    const isAwaited = Number(one.isAtBank) === 1 && centsOf(booked) + centsOfAll(failed) < -ordered;
    return {
      ...{ key, ordered, isAwaited, resultDay: day, lines: [] },
      sentDay: dayOf(isoInstant(one.createTime)),
      createTime: one.createTime,
      count: Number(one.count),
      isProven: String(lastMatchId) !== '0',
      entries: cents === 0n ? [] : [{ id: key, day: day!, kind: 'PAID', cents }],
      debits: [
        ordered,
        ordered + centsOfAll(failed.filter(({ returned }) => returned === 0)),
        -centsOf(booked),
      ],
      credits: [failed, ...Map.groupBy(failed, ({ reference }) => reference).values()].map(centsOfAll),
    };
  });
}

/** The lists that are searched for lines without a reference. `sums` may be old; it only says which are read again. */
export interface RecentLists {
  readonly sent: readonly SentSum[];
  sums(): Promise<readonly Sum[]>;
}

/** @param lines of one turn, oldest first */
export async function readBooks(
  db: Db,
  account: Account,
  recent: RecentLists,
  lines: readonly Line[],
): Promise<Matchables> {
  const { payments, sent } = await readPaymentsOf(db, account, recent, lines);
  const earlier = await readEarlierLines(db, account, lines[0]!, [...payments.keys(), ...sent.keys()]);
  const impersonal = lines.filter(
    (one) => one.payees.length === 0 && payments.get(one.reference ?? '')?.ordered !== one.cents,
  );
  const searched = impersonal.length === 0 ? [] : await recent.sums();
  const fitting = searched.filter((sum) => impersonal.some((line) => fitsSum(line, sum)));
  const wanted = [...sent].filter(([key]) => earlier.has(key) || fitting.some((one) => one.key === key));
  const sums = new Map(
    (
      await readSums(
        db,
        wanted.map(([, one]) => one),
      )
    ).map((one) => [one.key, one]),
  );
  for (const one of [...payments.values(), ...sums.values()]) one.lines = earlier.get(one.key) ?? [];
  return {
    payments,
    sums,
    awaited: searched.filter(({ isAwaited }) => isAwaited),
    rules: await listRules(db, account.id),
  };
}

/** The open lines that were judged before this one, by what they count for. */
async function readEarlierLines(
  db: Db,
  account: Account,
  first: Line,
  keys: readonly string[],
): Promise<Map<string | null, Movement[]>> {
  const inTurn = (one: Omit<Line, 'payees'>, other: Omit<Line, 'payees'>) =>
    TURNS.indexOf(turnOf(one)) - TURNS.indexOf(turnOf(other)) ||
    one.day.localeCompare(other.day) ||
    compareIds(one.id, other.id);
  const open = (await listLinesBy(db, 'countsFor', keys)).filter(
    (one) => one.state === 'OPEN' && one.accountId === account.id,
  );
  const earlier = open.map((one) => ({ ...one, ...movementOf(one) })).filter((one) => inTurn(one, first) < 0);
  return Map.groupBy(earlier.sort(inTurn), (one) => one.countsFor);
}

async function readPaymentsOf(
  db: Db,
  account: Account,
  recent: RecentLists,
  lines: readonly Line[],
): Promise<{ payments: Map<string, Payment>; sent: Map<string, SentSum> }> {
  const bare = lines.filter(({ reference }) => reference === null);
  const stationIds = bare.flatMap(({ payees }) => payees.map(({ subjectId }) => subjectId));
  const names = bare.flatMap(({ payees, counterparty }) => (payees.length === 0 ? (counterparty ?? []) : []));
  const open = [
    ...(await listEntriesBy(db, 'platformStationId', stationIds, 'open')),
    ...(await listEntriesBy(db, 'holder', names, 'open')),
  ];
  const since = addDays(lines[0]!.day, -SEARCHED_DAYS);
  const searched = bare.length === 0 ? [] : recent.sent.filter(({ createTime }) => createTime >= since);
  const near = open.filter(({ day }) => day >= since);
  const references = [
    ...[...lines, ...near].flatMap(({ reference }) => reference ?? []),
    ...(await listReferencesOfPeople(db, searched, stationIds, names)),
  ];
  const bills = await listSentBills(db, references);
  const entriesOf = Map.groupBy(
    await listEntriesBy(db, 'reference', references, 'all'),
    (one) => one.reference,
  );
  const sent = new Map(recent.sent.map((one) => [sumKeyOf(one), one]));
  for (const [key, one] of await findSentSums(
    db,
    bills.map(sumKeyOf).filter((key) => !sent.has(key)),
  ))
    sent.set(key, one);
  const payments = [
    ...[...Map.groupBy(bills, (one) => one.reference)].map(([key, own]) =>
      paymentOf(account, own, sent.get(sumKeyOf(own[0]!))!, entriesOf.get(key) ?? []),
    ),
    ...[
      ...Map.groupBy(
        near.filter(({ reference }) => reference === null),
        (one) => [one.platformStationId, one.holder, one.projectCompanyId, one.kind, one.day].join(),
      ).values(),
    ].map((own) => unlistedPaymentOf(account, own)),
  ];
  return { payments: new Map(payments.map((one) => [one.key, one])), sent };
}

function paymentOf(
  account: Account,
  bills: readonly SentBill[],
  sum: SentSum,
  entries: readonly StoredEntry[],
): Payment {
  const { reference: key, holder, payeeId, lastFour, platformStationId, failedTime } = bills[0]!;
  const paid = entries.filter(({ kind }) => kind === 'PAID');
  const isAnswered = (bill: SentBill) =>
    bill.failedTime !== null || entries.some(({ months }) => months.includes(bill.billYearMonth));
  return {
    ...{ key, holder, payeeId, lastFour, platformStationId, lines: [] },
    sumKey: sumKeyOf(sum),
    createTime: sum.createTime,
    sentDay: dayOf(isoInstant(sum.createTime)),
    resultDay: paid.at(-1)?.day ?? (failedTime && dayOf(isoInstant(failedTime))),
    ordered: -centsOfAll(bills),
    isAwaited: Number(sum.isAtBank) === 1 && !bills.every(isAnswered),
    isProven: paid.some(({ matchId }) => (matchId ?? '0') !== '0'),
    isPaid: centsOfAll(entries) > 0n,
    isOfAccount:
      sum.payingAccountId === null
        ? account.companyIds.includes(sum.projectCompanyId)
        : account.versionIds.includes(sum.payingAccountId),
    entries: entries.filter(({ matchId }) => matchId === null).map(entryFrom),
  };
}

/** A refund, an earlier payment, or a payment of an order without a list. Each month's amount fits it, and their sum. */
function unlistedPaymentOf({ companyIds }: Account, entries: readonly StoredEntry[]): Payment {
  const { id, holder, platformStationId, day, projectCompanyId } = entries[0]!;
  return {
    ...{ key: `journal-${id}`, holder, platformStationId, resultDay: day, ordered: 0n, lines: [] },
    ...{ sumKey: null, payeeId: null, lastFour: null, isAwaited: false, isProven: false, isPaid: false },
    createTime: '',
    sentDay: addDays(day, -SEARCHED_DAYS),
    isOfAccount: companyIds.includes(projectCompanyId),
    entries: entries.map(entryFrom),
  };
}
