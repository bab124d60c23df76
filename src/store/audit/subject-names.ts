/**
 * Names for the entries of the audit, such as the partner's name or the order's number.
 *
 * An entry stores only its `action` and its `target`, an id or key. The action says which kind of thing the target is.
 * The subject is this thing as the console shows it: with a name and a link.
 */

import { type SubjectKind, subjectKind } from '../../domain/audit/operation-subject.ts';
import { ID_PATTERN } from '../../domain/ids.ts';
import { versionOfReleaseKey } from '../../domain/payments/locks/lock-release.ts';
import type { Db } from '../db.ts';
import { PartnerAccount, PartnerBill } from '../entities/income.ts';
import { PartnerTable, ProjectCompanyTable, PropStation, StationMappingTable } from '../entities/partner.ts';
import { PaymentOrderTable, PaymentOrderVersionTable } from '../entities/payment.ts';
import { SelectionSessionTable } from '../entities/selection.ts';
import { householdOfStation } from '../lists/names.ts';
import { AS, alias, joined, pick, type Statement, sql } from '../statement.ts';
import { listRenumbered } from '../stations/number-changes.ts';

const account = alias(PartnerAccount, 'a');
const bill = alias(PartnerBill, 'b');
const mapping = alias(StationMappingTable, 'm');
const mappings = alias(StationMappingTable);
const partner = alias(PartnerTable, 'p');
const ownStation = alias(PropStation, 's');
const company = alias(ProjectCompanyTable, 'c');
const session = alias(SelectionSessionTable, 's');
const paymentOrder = alias(PaymentOrderTable, 'o');
const orderVersion = alias(PaymentOrderVersionTable, 'v');

export interface Subject {
  readonly kind: SubjectKind;
  /** The id for the link. A bill links to its station (ours to the platform station), a session or lock release to its order. Null: no link. */
  readonly id: string | null;
  /** Null if the thing was not found, or if its kind has no names. */
  readonly name: string | null;
}

interface Entry {
  readonly action: string;
  readonly target: string;
}

interface TargetName {
  readonly target: string;
  readonly id: string | null;
  readonly name: string | null;
}

/** One statement for each kind whose target is a plain id. */
const namesOf = (ids: readonly string[]): Partial<Record<SubjectKind, Statement<TargetName>>> => ({
  PARTNER: sql`SELECT ${partner.partnerOrgId.as('target')}, ${partner.partnerOrgId.as('id')},
    ${partner.name.as('name')} FROM ${partner}
             WHERE ${partner.partnerOrgId} IN (${ids})`,
  OWN_STATION: sql`SELECT ${ownStation.id.as('target')}, ${ownStation.id.as('id')},
    ${ownStation.stationNo.as('name')} FROM ${ownStation} WHERE ${ownStation.id} IN (${ids})`,
  COMPANY: sql`SELECT ${company.id.as('target')}, ${company.id.as('id')}, ${company.name.as('name')}
   FROM ${company} WHERE ${company.id} IN (${ids})`,
  ORDER: sql`SELECT ${paymentOrder.id.as('target')}, ${paymentOrder.id.as('id')}, ${paymentOrder.orderNo.as('name')}
   FROM ${paymentOrder} WHERE ${paymentOrder.id} IN (${ids})`,
  SESSION: sql`SELECT ${session.id.as('target')}, ${session.targetPaymentOrderId.as('id')},
                        COALESCE(${paymentOrder.orderNo}, ${partner.name}) ${AS.text('name')}
              FROM ${session} JOIN ${partner} ON ${partner.partnerOrgId} = ${session.partnerOrgId}
              LEFT JOIN ${paymentOrder} ON ${paymentOrder.id} = ${session.targetPaymentOrderId}
             WHERE ${session.id} IN (${ids})`,
  BILL: sql`SELECT ${bill.id.as('target')}, ${mapping.id.as('id')},
                CONCAT(COALESCE(${mapping.householdName}, ${householdOfStation(mapping)}, ${account.householdName},
                                ${account.partnerStationNo}), ' ', ${bill.billYearMonth}) ${AS.text('name')}
           FROM ${bill}
           JOIN ${account} ON ${account.id} = ${bill.customerAccountId}
           LEFT JOIN ${mapping}
             ON ${mapping.partnerOrgId} = ${account.partnerOrgId}
            AND ${mapping.partnerStationNo} = ${account.partnerStationNo}
          WHERE ${bill.id} IN (${ids})`,
});

export async function findSubjects(db: Db, entries: readonly Entry[]): Promise<Map<Entry, Subject>> {
  const byKind = Map.groupBy(entries, ({ action }) => subjectKind(action));
  const subjects = new Map<Entry, Subject>();
  for (const [kind, ofKind] of byKind) {
    const names = await findNames(db, kind, [...new Set(ofKind.map(({ target }) => target))]);
    for (const entry of ofKind) {
      const found = names.get(entry.target);
      subjects.set(entry, { kind, id: found?.id ?? null, name: found?.name ?? null });
    }
  }
  return subjects;
}

async function findNames(
  db: Db,
  kind: SubjectKind,
  targets: readonly string[],
): Promise<ReadonlyMap<string, TargetName>> {
  const rows = await listTargetNames(db, kind, targets);
  return new Map(rows.map((row) => [String(row.target), row]));
}

function listTargetNames(db: Db, kind: SubjectKind, targets: readonly string[]): Promise<TargetName[]> {
  if (kind === 'STATION') return listStations(db, targets);
  if (kind === 'OTHER') return listOwnBills(db, targets);
  if (kind === 'RELEASE') return listReleases(db, targets);

  const ids = targets.filter((target) => ID_PATTERN.test(target));
  const statement = namesOf(ids)[kind];
  return statement === undefined || ids.length === 0 ? Promise.resolve([]) : db.many(statement);
}

/** Each target is `partner:station number`. */
async function listStations(db: Db, targets: readonly string[]): Promise<TargetName[]> {
  const named = await listPresentStations(db, targets);
  const unnamed = new Set(targets);
  for (const { target } of named) unnamed.delete(target);
  // An entry keeps the number of its time (NUM-5).
  const renumbered = await listRenumbered(
    db,
    [...unnamed].map((target) => target.slice(target.indexOf(':') + 1)),
  );
  const presentTargets = renumbered.map((one) => `${one.partnerOrgId}:${one.partnerStationNo}`);
  const present = new Map((await listPresentStations(db, presentTargets)).map((one) => [one.target, one]));
  const formerlyNamed = renumbered.flatMap(({ partnerOrgId, formerNo }, at) => {
    const [target, station] = [`${partnerOrgId}:${formerNo}`, present.get(presentTargets[at]!)];
    return station !== undefined && unnamed.has(target) ? { ...station, target } : [];
  });
  return [...named, ...formerlyNamed];
}

function listPresentStations(db: Db, targets: readonly string[]): Promise<TargetName[]> {
  const pairs = targets.flatMap((target) => {
    const [, partnerOrgId, stationNo] = /^(\d+):(.+)$/.exec(target) ?? [];
    if (partnerOrgId === undefined) return [];
    return sql`(${mappings.partnerOrgId} = ${partnerOrgId} AND ${mappings.partnerStationNo} = ${stationNo!})`;
  });
  if (pairs.length === 0) return Promise.resolve([]);
  return db.many<TargetName>(
    sql`SELECT CONCAT(${mappings.partnerOrgId}, ':', ${mappings.partnerStationNo}) ${AS.text('target')},
                 ${pick(mappings, 'id')},
            COALESCE(${mappings.householdName}, ${householdOfStation(mappings)}, ${mappings.partnerStationNo})
              ${AS.textOrNull('name')}
       FROM ${mappings}
      WHERE ${joined(pairs, ' OR ')}`,
  );
}

/** The target of one of our bills is `partner:platform station:month`. */
async function listOwnBills(db: Db, targets: readonly string[]): Promise<TargetName[]> {
  const bills = targets
    .map((target) => /^\d+:(\d+):(\d{4}-\d\d)$/.exec(target))
    .filter((parts) => parts !== null);
  const stations = await findNames(
    db,
    'OWN_STATION',
    bills.map((parts) => parts[1]!),
  );
  return bills.flatMap(([target, stationId, month]) => {
    const station = stations.get(stationId!);
    return station === undefined ? [] : { target, id: station.id, name: `${station.name} ${month}` };
  });
}

/** Each target is the key of a lock release, which contains the id of an order's version. */
async function listReleases(db: Db, targets: readonly string[]): Promise<TargetName[]> {
  const versionOf = new Map(targets.map((target) => [target, versionOfReleaseKey(target)]));
  const versions = [...versionOf.values()].filter((version) => version !== undefined);
  if (versions.length === 0) return [];
  const orders = await db.many(
    sql`SELECT ${orderVersion.id.as('versionId')}, ${pick(paymentOrder, 'id')}, ${paymentOrder.orderNo.as('name')}
       FROM ${orderVersion}
       JOIN ${paymentOrder} ON ${paymentOrder.id} = ${orderVersion.paymentOrderId}
      WHERE ${orderVersion.id} IN (${versions})`,
  );
  return targets.flatMap((target) => {
    const order = orders.find(({ versionId }) => versionId === versionOf.get(target));
    return order === undefined ? [] : [{ target, id: order.id, name: order.name }];
  });
}
