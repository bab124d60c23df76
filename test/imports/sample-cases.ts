/** Uploads a sample file for a new partner as a clerk does, who accepts all presets, and compares the outcome. */
import { readFileSync } from 'node:fs';
import { type CellObject, read, type WorkBook } from '@e965/xlsx';
import { expect } from 'chai';
import { approveVersions, lockVersions } from '../../src/actions/payees/decide-accounts.ts';
import type { ImportView } from '../../src/api/imports/import-view.ts';
import { ACCOUNT_WARNINGS } from '../../src/domain/payees/bank-account.ts';
import { listStationsNamed } from '../../src/store/stations/named.ts';
import { decideOrder } from '../support/api/approval.ts';
import { ADMIN_TOKEN } from '../support/api/control-plane.ts';
import { importsOn } from '../support/api/imports.ts';
import { givePayingAccounts, TEST_KEYS } from '../support/rows/payees.ts';
import { ask, listPushedBills, openPayments, submitAll, verify } from '../support/worlds/payments.ts';

type Details = Record<string, unknown>;

/** Except with `asks`, `question`, `itemsAtMost` and `textColumns`, no question may be open and no row refused. */
export interface Outcome {
  /** Our bills after the import, by station and month; null for no bill. */
  readonly rents?: Record<string, Record<string, string | null>>;
  /** New values in the changes of the first row. */
  readonly stores?: Record<string, string>;
  /** The revealed details after the import, by station. */
  readonly register?: Record<string, Details>;
  /** These columns of the export, and their cells, have the format Text. */
  readonly textColumns?: readonly string[];
  /** The open questions ask at most this many things; each item counts. */
  readonly itemsAtMost?: number;
  readonly writtenRows?: number;
  readonly amounts?: readonly string[];
  readonly stations?: readonly string[];
  /** There is no warning. */
  readonly quiet?: boolean;
  /** A refusal, a warning, an open question or one of its open items has one of these words. */
  readonly asks?: readonly string[];
  /** An open question, or its code. */
  readonly question?: true | string;
}

export interface SampleCase {
  /** These files are imported first, and their cards approved. */
  readonly after?: readonly string[];
  /** A clerk then changes these details, by station. */
  readonly edit?: Record<string, Details>;
  /** There is no such file: the upload is the partner's exported ledger, in this language. */
  readonly export?: string;
  readonly answers?: Record<string, string>;
  /** One of these outcomes is enough. */
  readonly right: readonly Outcome[];
}

interface Books {
  readonly company: { readonly name: string; readonly accountNo: string };
  readonly billFromMonth: string;
  /** The clerk answers `take` for each item of the files that are imported first. */
  readonly takesItems?: boolean;
}

/** The library's types lack the styles. */
type StyledWorkbook = WorkBook & { Styles: { CellXf: { numFmtId: number }[] } };

const TEXT_FORMAT_ID = 49;
const REASON = 'The ledger of this month';

export type SampleCases = Awaited<ReturnType<typeof openSampleCases>>;

/** @param folder has a folder for each kind of import */
export async function openSampleCases(folder: string, { company, billFromMonth, takesItems }: Books) {
  const world = await openPayments();
  const { store, plane } = world;
  store.secretKeys = TEST_KEYS;
  const imports = importsOn(plane, world.engine);
  await imports.run('kind=stations', `电站编号,项目公司\nFIRST-1,${company.name}`);
  const [stored] = (await plane.ask('GET', '/project-companies')).body.items;
  await givePayingAccounts(store, [stored!.projectCompanyId], { accountNo: company.accountNo });
  let partnerCount = 0;

  async function upload(partnerOrgId: string, path: string, exported?: Buffer): Promise<ImportView> {
    const [kind] = path.split('/');
    const file = exported ?? readFileSync(new URL(`${folder}/${path}`, import.meta.url));
    const query = `kind=${kind}&answers=review`;
    if (kind === 'bank-lines' || kind === 'paying-accounts') return imports.check(query, file);
    if (kind !== 'results') return imports.check(`${query}&partner=${partnerOrgId}`, file);
    const { orderId, reference } = await sendToBank(partnerOrgId);
    const filledIn = file.toString('latin1').replace('RT000000000001', reference);
    return imports.check(`${query}&order=${orderId}`, Buffer.from(filledIn, 'latin1'));
  }

  async function exportLedger(partnerOrgId: string, language: string): Promise<Buffer> {
    const query = `partnerOrgId=${partnerOrgId}&format=xlsx&lang=${language}`;
    const response = await fetch(`${plane.url}/admin/api/v1/household-ledger?${query}`, {
      headers: { authorization: `Bearer ${ADMIN_TOKEN}` },
    });
    expect(response.status).to.equal(200);
    return Buffer.from(await response.arrayBuffer());
  }

  async function takeItems(checked: ImportView): Promise<ImportView> {
    const items = takesItems ? checked.questions.flatMap(({ items = [] }) => items) : [];
    const answers = Object.fromEntries(items.map(({ code }) => [code, 'take']));
    return items.length === 0 ? checked : imports.checkAgain(checked.id, { answers });
  }

  async function registerPathOf(stationNo: string) {
    const [station] = await listStationsNamed(store, [stationNo], []);
    return station && (`/own-stations/${station.id}/register` as const);
  }

  async function reveal(stationNo: string): Promise<Details> {
    const path = await registerPathOf(stationNo);
    if (path === undefined) return {};
    const { body } = await plane.ask('POST', `${path}/reveal`, { reason: REASON });
    return { ...body, ...body.people[0] };
  }

  async function sendToBank(partnerOrgId: string) {
    await verify(world, await listPushedBills(store, partnerOrgId));
    const { orderId, versionId } = await submitAll(world, { partnerOrgId, months: [billFromMonth] });
    await world.drain(partnerOrgId);
    const path = `/payment-orders/${orderId}` as const;
    const version = { paymentOrderVersionId: versionId };
    await decideOrder(world, path, { ...version, eventId: orderId, result: 'APPROVED' });
    await ask(world, `${path}/payment-list`, version);
    return { orderId, reference: (await plane.ask('GET', `${path}/bills`)).body.items[0]!.reference! };
  }

  async function start(partnerOrgId: string, { id }: ImportView): Promise<void> {
    await imports.start(id, { reason: REASON });
    await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
    await world.drain(partnerOrgId);
    const ids = (await plane.ask('GET', '/bank-accounts?status=WAITING')).body.items.map((one) => one.id);
    const approval = { actor: '复核员', reason: null, acceptedWarnings: ACCOUNT_WARNINGS };
    if (ids.length > 0)
      await store.transaction('approve cards', async (tx) =>
        approveVersions(tx, await lockVersions(tx, ids), approval),
      );
  }

  async function observe(partnerOrgId: string, checked: ImportView, right: readonly Outcome[]) {
    const rows = await imports.rowsOf(checked.id);
    const open = checked.questions.filter(({ answer }) => answer === null);
    const refusals = [checked.refusal ?? [], rows.filter(({ outcome }) => outcome === 'REFUSED')].flat();
    const written = rows.filter(({ outcome }) => outcome === 'CREATED' || outcome === 'CHANGED');
    const isClear = open.length + refusals.length === 0;
    const needsImport = right.some(({ rents, register }) => rents ?? register);
    if (needsImport && isClear && written.length > 0) await start(partnerOrgId, checked);
    const bills = (await plane.ask('GET', `/platform-bills?partnerOrgId=${partnerOrgId}&limit=200`)).body;
    const openItems = open.flatMap(({ items = [] }) => items.filter(({ answer }) => answer === null));
    const register: Record<string, Details> = {};
    for (const stationNo of right.flatMap((one) => Object.keys(one.register ?? {})))
      register[stationNo] = await reveal(stationNo);
    return {
      isClear,
      register,
      askedCount: openItems.length + open.filter(({ items }) => items === undefined).length,
      open: open.map(({ code }) => code),
      warnings: checked.warnings,
      said: [
        ...checked.warnings,
        ...refusals.map((one) => one.message),
        ...open.map((one) => one.text),
        ...openItems.map(({ heading, value }) => `${heading} ${value ?? ''}`),
      ],
      changes: rows[0]?.changes,
      amounts: written.map(({ amount }) => amount),
      stations: written.map(({ values }) => values.platformStationNo),
      rents: Object.fromEntries(
        bills.items.map((one) => [`${one.partnerStationNo} ${one.billYearMonth}`, one.rent]),
      ),
    };
  }

  function isMet(wanted: Outcome, seen: Awaited<ReturnType<typeof observe>>, exported?: Buffer): boolean {
    const { asks, question, itemsAtMost, textColumns, rents = {}, stores = {}, register = {} } = wanted;
    if (textColumns) return textColumns.every((heading) => isTextColumn(exported!, heading));
    if (itemsAtMost !== undefined) return seen.askedCount <= itemsAtMost;
    if (asks) return asks.some((word) => seen.said.join().includes(word));
    if (question) return seen.open.some((code) => question === true || question === code);
    return [
      seen.isClear,
      !wanted.quiet || seen.warnings.length === 0,
      (wanted.writtenRows ?? seen.amounts.length) === seen.amounts.length,
      (wanted.amounts ?? seen.amounts).join() === seen.amounts.join(),
      (wanted.stations ?? seen.stations).join() === seen.stations.join(),
      ...Object.entries(stores).map(([name, value]) => seen.changes?.[name]?.[1] === value),
      ...Object.entries(register).flatMap(([stationNo, details]) =>
        Object.entries(details).map(([field, value]) => seen.register[stationNo]![field] === value),
      ),
      ...Object.entries(rents).flatMap(([stationNo, months]) =>
        Object.entries(months).map(([month, rent]) => (seen.rents[`${stationNo} ${month}`] ?? null) === rent),
      ),
    ].every(Boolean);
  }

  async function expectRight(path: string, sample: SampleCase): Promise<void> {
    const { after = [], edit = {}, answers = {}, right } = sample;
    const orgCode = `CASE${++partnerCount}`;
    const { partnerOrgId } = await ask(world, '/partners', {
      orgCode,
      name: orgCode,
      paymentFlow: 'ENABLED',
    });
    const check = async (own: string, file?: Buffer) => {
      const checked = await upload(partnerOrgId, own, file);
      const isFirst = own === (after[0] ?? path) && own.startsWith('stations/');
      return isFirst ? imports.checkAgain(checked.id, { billFromMonth }) : checked;
    };
    for (const earlier of after) await start(partnerOrgId, await takeItems(await check(earlier)));
    for (const [stationNo, details] of Object.entries(edit))
      await ask(world, (await registerPathOf(stationNo))!, { ...details, reason: REASON });
    const exported = sample.export ? await exportLedger(partnerOrgId, sample.export) : undefined;
    let checked = await check(path, exported);
    if (checked.questions.some(({ code }) => code in answers))
      checked = await imports.checkAgain(checked.id, { answers });
    const seen = await observe(partnerOrgId, checked, right);
    expect(
      right.some((outcome) => isMet(outcome, seen, exported)),
      `wanted ${JSON.stringify(right)}, but saw ${JSON.stringify(seen, null, 1)}`,
    ).to.equal(true);
  }

  return { expectRight, close: () => world.close() };
}

/** Excel gives a typed value the format of its cell, or of its column if the file lacks the cell. */
function isTextColumn(workbook: Buffer, heading: string): boolean {
  const { Sheets, SheetNames, Styles } = read(workbook, {
    dense: true,
    cellNF: true,
    cellStyles: true,
  }) as StyledWorkbook;
  const sheet = Sheets[SheetNames[0]!]!;
  const [headings = [], ...rows]: CellObject[][] = sheet['!data']!;
  const at = headings.findIndex((cell) => cell?.v === heading);
  const { style } = (sheet['!cols']?.[at] ?? {}) as { style?: string };
  const isText = Styles.CellXf[Number(style)]?.numFmtId === TEXT_FORMAT_ID;
  return isText && rows.every((row) => row[at] === undefined || row[at].z === '@');
}
