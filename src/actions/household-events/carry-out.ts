/**
 * Changes the owner and enters the card of a household event. The approval keeps these changes. A preview and the
 * filing make the same ones and roll them back, so they show and refuse exactly as the approval would (HAP-4).
 *
 * Protected by: the guard of the platform station, which the caller holds.
 */

import { type EventMoney, moneyOf, type Person } from '../../domain/household-events/event-money.ts';
import { type Happening, makesCardUnusable } from '../../domain/household-events/household-event.ts';
import { addMonths, earlierMonth, laterMonth, shanghaiMonth } from '../../domain/month.ts';
import type { AccountDetails } from '../../domain/payees/bank-account.ts';
import { type Period, type PeriodEdit, type Periods, periodIn } from '../../domain/stations/edit-periods.ts';
import { noSuchStation } from '../../domain/stations/station.ts';
import { assert } from '../../errors/errors.ts';
import { readMonthTimeMs } from '../../store/clock.ts';
import { readRoofs } from '../../store/owed/roofs.ts';
import { listVersions, type StoredVersion } from '../../store/payees/versions.ts';
import { ignoreRollback, Rollback } from '../../store/rollback.ts';
import { listHistories } from '../../store/stations/history.ts';
import type { Transaction } from '../../store/transaction.ts';
import type { Author } from '../payees/account-audit.ts';
import { enterAccounts, judgeEntries, renewWarnings } from '../payees/enter-accounts.ts';
import { planOrThrow, writeHistory } from '../stations/change-history.ts';
import { type HistoryPlan, planHistory } from '../stations/plan-history.ts';
import { listPayeesOf, lockCardsElsewhere } from './other-roofs.ts';
import * as refusals from './refusals.ts';

export interface ReportedEvent {
  readonly platformStationId: string;
  readonly happening: Happening;
  /** Has passed `faultsOfDetails`. */
  readonly card: AccountDetails | null;
}

export interface Outcome {
  /** Null if the owner stays. */
  readonly plan: HistoryPlan | null;
  readonly payee: StoredVersion | null;
  readonly money: EventMoney;
  /** The same card at other stations. */
  readonly elsewhere: readonly StoredVersion[];
}

/** @throws RefusedError */
export async function getOwners(tx: Transaction, platformStationId: string): Promise<Periods> {
  const history = (await listHistories(tx, [platformStationId])).get(platformStationId);
  if (history === undefined) planOrThrow([{ refusal: noSuchStation(platformStationId) }]);
  return history!.owners;
}

/** The seller, the owner who has died, or the owner of the card. @throws RefusedError */
export function getOwnerConcerned(owners: Periods, happening: Happening): Period {
  if (happening.kind === 'SOLD') return periodIn(owners, happening.fromMonth);
  const owner = owners.findLast(({ id }) => id === (happening.ownerId ?? id));
  if (owner === undefined) throw refusals.ownerChanged();
  return owner;
}

/** @param enteredBy counts as having entered the card @throws RefusedError */
export async function carryOut(
  tx: Transaction,
  report: ReportedEvent,
  author: Author,
  enteredBy: string,
): Promise<Outcome> {
  const { platformStationId, happening } = report;
  const owners = await getOwners(tx, platformStationId);
  const owner = getOwnerConcerned(owners, happening);
  const elsewhere = await lockCardsElsewhere(
    tx,
    happening,
    owner,
    await listPayeesOf(tx, platformStationId, owner.id!),
  );
  const edit = editOf(happening, owner);
  const request = { platformStationId, subject: 'OWNER', partnerOrgId: null } as const;
  const plan = edit === null ? null : planOrThrow(await planHistory(tx, [{ ...request, edit }]));
  if (plan?.edits.length === 0 || (happening.kind === 'DIED' && owner.value === happening.newOwner))
    throw refusals.sameOwner();
  if (plan !== null) await writeHistory(tx, [plan], author);
  const money = await readMoney(tx, report, owner.id!);
  if (report.card === null) return { plan, money, elsewhere, payee: null };

  const fromMonth = happening.kind === 'SOLD' ? happening.fromMonth : await nearestMonthOf(tx, owners, owner);
  const entry = { ...report.card, subjectId: platformStationId, fromMonth };
  const [judged] = makesCardUnusable(happening) ? await judgeEntries(tx, 'PAYEE', [entry]) : [];
  if (judged !== undefined && 'before' in judged && judged.hasHeldNumber) throw refusals.sameCard();
  const [entered] = await enterAccounts(tx, 'PAYEE', [entry], { ...author, actor: enteredBy });
  assert(entered !== undefined && 'id' in entered, 'an entry with a month is not refused');
  const [payee] = await listVersions(tx, [entered.id]);
  if (payee!.status === 'HELD') throw refusals.sameCard();
  return {
    plan,
    money,
    elsewhere,
    payee: payee!.status === 'WAITING' ? (await renewWarnings(tx, [payee!]))[0]! : payee!,
  };
}

/**
 * An heir takes over the dead owner's period, and begins no new one. So unpaid months, later returns, advances and
 * debts all pass to the heir, and no payment has gone to another owner. Paid months keep their name (HIS-3).
 */
function editOf(happening: Happening, owner: Period): PeriodEdit | null {
  if (happening.kind === 'CARD_CLOSED') return null;
  const value = happening.newOwner;
  return happening.kind !== 'SOLD'
    ? { action: 'CORRECT', period: owner.fromMonth, value }
    : {
        action: 'NEW',
        fromMonth: happening.fromMonth,
        value,
        formerValue: happening.formerName ?? undefined,
      };
}

async function readMoney(
  tx: Transaction,
  { platformStationId, happening }: ReportedEvent,
  ownerId: string,
): Promise<EventMoney> {
  const owners = await getOwners(tx, platformStationId);
  const at = owners.findIndex(({ id }) => id === ownerId);
  const people = ROLES[happening.kind].map((role, later): Person => {
    const { id, value } = owners[at + later]!;
    return { role, ownerId: id!, householdName: value };
  });
  const books = (await readRoofs(tx, [platformStationId])).get(platformStationId);
  return moneyOf(books, people, shanghaiMonth(await readMonthTimeMs(tx)));
}

/** Of the owner concerned, and of the next one. */
const ROLES = {
  SOLD: ['SELLER', 'BUYER'],
  DIED: ['HEIR'],
  CARD_CLOSED: ['OWNER'],
  NAME_CORRECTED: ['OWNER'],
} as const;

async function nearestMonthOf(tx: Transaction, owners: Periods, owner: Period): Promise<string> {
  const month = laterMonth(shanghaiMonth(await readMonthTimeMs(tx)), owner.fromMonth ?? '');
  const next = owners[owners.indexOf(owner) + 1];
  return next === undefined ? month : earlierMonth(month, addMonths(next.fromMonth!, -1));
}

/** Returns the result of `work`, and rolls its changes back. */
export async function tryOut<Result>(
  tx: Transaction,
  work: (trial: Transaction) => Promise<Result>,
): Promise<Result> {
  let result!: Result;
  const trying = tx.nested(async (trial) => {
    result = await work(trial);
    throw new Rollback();
  });
  await trying.catch(ignoreRollback);
  return result;
}
