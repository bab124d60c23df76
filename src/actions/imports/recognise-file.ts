/** Says what a file contains and whom it concerns, from its upper rows. Nothing of the file is stored (IMP-20, IMP-21). */

import { createHash } from 'node:crypto';
import type { ImportKindName } from '../../domain/imports/import.ts';
import {
  BILL_KINDS,
  chooseKind,
  type Fit,
  findOwnerOfMost,
  findPartnerNamedIn,
  mayBeBills,
  saysPaid,
  speaksOfOtherKind,
} from '../../domain/imports/recognition.ts';
import { findPossibleReferences } from '../../domain/payments/lists/payment-reference.ts';
import { readUpperRows, TABLE_LIMITS, tooManyBytes } from '../../files/read-table.ts';
import { ownTexts, type SheetRow } from '../../files/sheet.ts';
import { appendToTemporaryFile, openTemporaryFile } from '../../files/temporary-file.ts';
import type { UpperRows } from '../../files/upper-rows.ts';
import type { Db } from '../../store/db.ts';
import { listAllAssignments, listOwnersOfHeading } from '../../store/imports/import-files.ts';
import { listNamedPartners } from '../../store/overview/today.ts';
import { listLinesByReference } from '../../store/payments/lists/payment-list-lines.ts';
import { listMappingsNamed, listPartnersNamed, listStationsNamed } from '../../store/stations/named.ts';
import type { Store } from '../../store/store.ts';
import type { FoundSubject, ImportKind, UpperValues } from './import-kind.ts';
import { KINDS } from './kinds.ts';
import { findTables, fitOf, layoutKeyOf, readValues } from './recognise-kind.ts';

const ROWS_MAX = 300;

const NO_SUBJECT = { partnerOrgId: null, paymentOrderId: null, batchNo: null, batches: [], lacks: null };

export interface Hints {
  /** The kind, if a person has chosen it for this file. */
  readonly kind: ImportKindName | null;
  /** The kind that the clicked button names. The file may contradict it. */
  readonly expected: 'bills' | null;
  readonly fileName: string | null;
}

/** @throws RefusedError if the file cannot be read */
export async function recogniseFile(
  db: Store,
  content: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  { kind: given, expected, fileName }: Hints,
) {
  const { digest, sheets, sheetNames, isWhole } = await readFile(content);
  const assignments = await listAllAssignments(db);
  const rememberedFor = (name: ImportKindName) =>
    Object.fromEntries(
      assignments.filter((one) => one.kind === name).map((one) => [one.heading, one.assignedTo]),
    );
  const fits = Object.values(KINDS).flatMap((one) => fitOf(one, sheets, rememberedFor(one.name)));
  const tablesAs = ({ name, columns }: ImportKind) => findTables(sheets, columns, rememberedFor(name));
  let { choices, kind: found } = chooseKind(fits);
  const hasReferences =
    found === null && (await hasOnlyOurReferences(db, tablesAs(KINDS.results)[0]?.rows ?? []));
  if (hasReferences) {
    // A bank statement has our references too, so another kind that fits leaves the choice to a person.
    choices = [...new Set([...choices, 'results' as const])];
    found = choices.length === 1 ? 'results' : null;
  }
  const rowsAs = ({ name, columns }: ImportKind) =>
    readValues(sheets, { partnerName: KINDS.stations.columns.partnerName!, ...columns }, rememberedFor(name));
  const asBills = fits.find(({ kind }) => choices.includes(kind) && BILL_KINDS.includes(kind));
  const labelsAs = (kind: ImportKind) => [
    fileName ?? '',
    ...(tablesAs(kind)[0]?.above ?? []).flatMap(ownTexts),
  ];
  const billTables = tablesAs(KINDS.bills);
  const titles = [
    fileName ?? '',
    ...sheetNames,
    ...billTables.flatMap(({ above }) => above.flatMap(ownTexts)),
  ];
  const headings = billTables.flatMap((table) => table.headings.rows.flatMap(ownTexts));
  const isExpected =
    expected === 'bills' && !hasReferences && mayBeBills(fits, choices) && !speaksOfOtherKind(headings);
  const findKindOfBills = async () => {
    const side = await findSide(db, asBills, rowsAs(KINDS.bills), isExpected);
    // Remembered headings do not help here: a partner may list its paid rent under the headings of its bills.
    const cells = billTables.flatMap((table) => table.rows.flatMap(ownTexts));
    return side === 'bills' && (speaksOfOtherKind(titles) || saysPaid(cells)) ? null : side;
  };
  const name = given ?? found ?? (asBills || isExpected ? await findKindOfBills() : null);
  const answer = (subject: FoundSubject, namedPartnerOrgId: string | null = null) => ({
    ...NO_SUBJECT,
    ...subject,
    namedPartnerOrgId,
    digest,
    kind: name,
    choices,
  });
  if (name === null) return answer({ lacks: 'kind' });
  const kind = KINDS[name];
  // The check finds the account of a statement.
  if (kind.needs === 'account') return answer({});
  const rows = rowsAs(kind);
  if (kind.findSubject === undefined) {
    const subject = await findPartner(db, kind, rows, isWhole);
    if (subject.lacks !== 'partner') return answer(subject);
    return answer(subject, findPartnerNamedIn(labelsAs(kind), await listNamedPartners(db)));
  }
  const texts = sheets.flat().map((row) => ownTexts(row).join('|'));
  const columns = (tablesAs(kind)[0]?.headings.columns ?? []).map((one) => ({
    heading: one.text,
    name: one.name,
  }));
  return answer((await kind.findSubject(db, { rows, texts, columns, isWhole })) ?? { lacks: 'order' });
}

const FOOTER = /^(合计|总计|小计|总笔数|总金额|制表|打印|total)/i;

/** Whether every row, apart from totals and notes, has the reference of a payment list. */
async function hasOnlyOurReferences(db: Db, rows: readonly SheetRow[]): Promise<boolean> {
  const ofRows = rows
    .map(ownTexts)
    .filter((cells) => cells.length > 1 && !FOOTER.test(cells[0]!.replace(/\s/g, '')))
    .map((cells) => findPossibleReferences(cells.join('|')));
  const known = await listLinesByReference(db, ofRows.flat());
  return known.size > 0 && ofRows.every((references) => references.some((one) => known.has(one)));
}

/**
 * Either side may have copied the other's headings. So bills are a partner's only if it has sent such a file, we have
 * not, and all stations are its own. They are ours only if no single partner could have sent them.
 * @param isExpected a person has announced a partner's bills, so the partner need not have sent such a file before
 */
async function findSide(
  db: Db,
  fit: Fit | undefined,
  rows: UpperValues,
  isExpected: boolean,
): Promise<ImportKindName | null> {
  const senders = fit === undefined ? [] : await listOwnersOfHeading(db, layoutKeyOf(fit.headings));
  const wasOurs = senders.some(({ kind }) => kind === 'own-bills');
  const numbers = [...new Set(rows.flatMap((row) => row.partnerStationNo ?? []))];
  const known = (await ownersOfNumbers(db, numbers, [])).filter((owners) => owners.length > 0);
  if (numbers.length > 0 && known.length === 0) {
    // The partner's stations may be new, unless the numbers are ours.
    const mayBeNew = isExpected && !wasOurs && (await listStationsNamed(db, numbers, [])).length === 0;
    return mayBeNew ? 'bills' : null;
  }
  const couldSend = (known[0] ?? []).filter((id) => known.every((owners) => owners.includes(id)));
  if (wasOurs) return couldSend.length === 0 ? 'own-bills' : null;
  if (isExpected && (couldSend.length > 0 || numbers.length === 0)) return 'bills';
  return senders.some(({ partnerOrgId }) => couldSend.includes(partnerOrgId)) ? 'bills' : null;
}

async function readFile(
  content: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): Promise<UpperRows & { digest: string }> {
  await using file = await openTemporaryFile();
  const hash = createHash('sha256');
  let bytes = 0;
  for await (const chunk of content) {
    bytes += chunk.length;
    if (bytes > TABLE_LIMITS.bytesMax) throw tooManyBytes();
    hash.update(chunk);
    await appendToTemporaryFile(file, chunk);
  }
  const columns = Object.values(KINDS).flatMap((kind) => Object.entries(kind.columns));
  return {
    ...(await readUpperRows({ file }, Object.fromEntries(columns), ROWS_MAX)),
    digest: hash.digest('hex'),
  };
}

async function findPartner(
  db: Db,
  kind: ImportKind,
  rows: UpperValues,
  isWhole: boolean,
): Promise<FoundSubject> {
  const valuesOf = (name: string) => [...new Set(rows.flatMap((row) => row[name] ?? []))];
  const [names, numbers] = [valuesOf('partnerName'), valuesOf('partnerStationNo')];
  const owners =
    names.length > 0
      ? await ownersOfNames(db, names)
      : await ownersOfNumbers(db, numbers, valuesOf('platformStationNo'));
  const most = findOwnerOfMost(owners);
  const ofAll = owners.every((ofRow) => ofRow.length === 1 && ofRow[0] === most) ? most : null;
  // New numbers of one partner may be the old ones of another.
  const bringsNumbers = 'activeFromMonth' in kind.columns;
  if (kind.needs === 'partner' || (bringsNumbers && names.length === 0 && numbers.length > 0)) {
    const partnerOrgId = bringsNumbers || names.length > 0 ? ofAll : most;
    return partnerOrgId === null ? { lacks: 'partner' } : { partnerOrgId };
  }
  // Without a partner, each row finds its own. With one, the file is read by that partner's headings and terms.
  return { partnerOrgId: isWhole ? ofAll : null };
}

async function ownersOfNames(db: Db, texts: readonly string[]): Promise<string[][]> {
  const partners = await listPartnersNamed(db, texts);
  return texts.map((text) =>
    partners.filter((one) => Object.values(one).includes(text)).map((one) => one.partnerOrgId),
  );
}

async function ownersOfNumbers(
  db: Db,
  theirs: readonly string[],
  ours: readonly string[],
): Promise<string[][]> {
  const stationIds = theirs.length > 0 ? [] : (await listStationsNamed(db, ours, [])).map(({ id }) => id);
  const byNumber = Map.groupBy(await listMappingsNamed(db, stationIds, theirs), (one) =>
    theirs.length > 0 ? one.partnerStationNo : one.platformStationNo,
  );
  return (theirs.length > 0 ? theirs : ours).map((no) =>
    (byNumber.get(no) ?? []).map((one) => one.partnerOrgId),
  );
}
