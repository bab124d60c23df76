/** Uploads a sample file for a new partner as a clerk does, who accepts all presets, and compares the outcome. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { approveVersions, lockVersions } from '../../src/actions/payees/decide-accounts.ts';
import type { ImportView } from '../../src/api/imports/import-view.ts';
import { ACCOUNT_WARNINGS } from '../../src/domain/payees/bank-account.ts';
import { importsOn } from '../support/api/imports.ts';
import { givePayingAccounts, TEST_KEYS } from '../support/rows/payees.ts';
import { ask, listPushedBills, openPayments, submitAll, verify } from '../support/worlds/payments.ts';

/** Except with `asks` and `question`, no question may be open and no row refused. */
export interface Outcome {
  /** Our bills after the import, by station and month; null for no bill. */
  readonly rents?: Record<string, Record<string, string | null>>;
  /** New values in the changes of the first row. */
  readonly stores?: Record<string, string>;
  readonly writtenRows?: number;
  readonly amounts?: readonly string[];
  readonly stations?: readonly string[];
  /** There is no warning. */
  readonly quiet?: boolean;
  /** A refusal, a warning or an open question has one of these words. */
  readonly asks?: readonly string[];
  /** An open question, or its code. */
  readonly question?: true | string;
}

export interface SampleCase {
  /** These files are imported first, and their cards approved. */
  readonly after?: readonly string[];
  readonly answers?: Record<string, string>;
  /** One of these outcomes is enough. */
  readonly right: readonly Outcome[];
}

interface Books {
  readonly company: { readonly name: string; readonly accountNo: string };
  readonly billFromMonth: string;
}

export type SampleCases = Awaited<ReturnType<typeof openSampleCases>>;

/** @param folder has a folder for each kind of import */
export async function openSampleCases(folder: string, mode: string, { company, billFromMonth }: Books) {
  const world = await openPayments();
  const { store, plane } = world;
  store.secretKeys = TEST_KEYS;
  const imports = importsOn(plane, world.engine);
  await imports.run('kind=stations', `电站编号,项目公司\nFIRST-1,${company.name}`);
  const [stored] = (await plane.ask('GET', '/project-companies')).body.items;
  await givePayingAccounts(store, [stored!.projectCompanyId], { accountNo: company.accountNo });
  let partnerCount = 0;

  async function upload(partnerOrgId: string, path: string): Promise<ImportView> {
    const [kind] = path.split('/');
    const file = readFileSync(new URL(`${folder}/${path}`, import.meta.url));
    const query = `kind=${kind}&answers=${mode}`;
    if (kind === 'bank-lines' || kind === 'paying-accounts') return imports.check(query, file);
    if (kind !== 'results') return imports.check(`${query}&partner=${partnerOrgId}`, file);
    const { orderId, reference } = await sendToBank(partnerOrgId);
    const filledIn = file.toString('latin1').replace('RT000000000001', reference);
    return imports.check(`${query}&order=${orderId}`, Buffer.from(filledIn, 'latin1'));
  }

  async function sendToBank(partnerOrgId: string) {
    await verify(world, await listPushedBills(store, partnerOrgId));
    const { orderId, versionId } = await submitAll(world, { partnerOrgId, months: [billFromMonth] });
    await world.settle(partnerOrgId);
    const path = `/payment-orders/${orderId}` as const;
    const version = { paymentOrderVersionId: versionId };
    await ask(world, `${path}/audit-results`, { ...version, eventId: orderId, result: 'APPROVED' });
    await ask(world, `${path}/payment-list`, version);
    return { orderId, reference: (await plane.ask('GET', `${path}/bills`)).body.items[0]!.reference! };
  }

  async function start(partnerOrgId: string, { id }: ImportView): Promise<void> {
    await imports.start(id, { reason: 'The ledger of this month' });
    await world.stages.turnsUpTo('bill-snapshot', partnerOrgId);
    await world.settle(partnerOrgId);
    const ids = (await plane.ask('GET', '/bank-accounts?status=WAITING')).body.items.map((one) => one.id);
    const approval = { actor: '复核员', reason: null, acceptedWarnings: ACCOUNT_WARNINGS };
    if (ids.length > 0)
      await store.transaction('approve cards', async (tx) =>
        approveVersions(tx, await lockVersions(tx, ids), approval),
      );
  }

  async function observe(partnerOrgId: string, checked: ImportView, needsBills: boolean) {
    const rows = await imports.rowsOf(checked.id);
    const open = checked.questions.filter(({ answer }) => answer === null);
    const refusals = [checked.refusal ?? [], rows.filter(({ outcome }) => outcome === 'REFUSED')].flat();
    const written = rows.filter(({ outcome }) => outcome === 'CREATED' || outcome === 'CHANGED');
    const isClear = open.length + refusals.length === 0;
    if (needsBills && isClear && written.length > 0) await start(partnerOrgId, checked);
    const bills = (await plane.ask('GET', `/platform-bills?partnerOrgId=${partnerOrgId}&limit=200`)).body;
    return {
      isClear,
      open: open.map(({ code }) => code),
      warnings: checked.warnings,
      said: [...checked.warnings, ...refusals.map((one) => one.message), ...open.map((one) => one.text)],
      changes: rows[0]?.changes,
      amounts: written.map(({ amount }) => amount),
      stations: written.map(({ values }) => values.platformStationNo),
      rents: Object.fromEntries(
        bills.items.map((one) => [`${one.partnerStationNo} ${one.billYearMonth}`, one.rent]),
      ),
    };
  }

  function isMet(wanted: Outcome, seen: Awaited<ReturnType<typeof observe>>): boolean {
    const { asks, question, rents = {}, stores = {} } = wanted;
    if (asks) return asks.some((word) => seen.said.join().includes(word));
    if (question) return seen.open.some((code) => question === true || question === code);
    return [
      seen.isClear,
      !wanted.quiet || seen.warnings.length === 0,
      (wanted.writtenRows ?? seen.amounts.length) === seen.amounts.length,
      (wanted.amounts ?? seen.amounts).join() === seen.amounts.join(),
      (wanted.stations ?? seen.stations).join() === seen.stations.join(),
      ...Object.entries(stores).map(([name, value]) => seen.changes?.[name]?.[1] === value),
      ...Object.entries(rents).flatMap(([stationNo, months]) =>
        Object.entries(months).map(([month, rent]) => (seen.rents[`${stationNo} ${month}`] ?? null) === rent),
      ),
    ].every(Boolean);
  }

  async function expectRight(path: string, { after = [], answers = {}, right }: SampleCase): Promise<void> {
    const orgCode = `CASE${++partnerCount}`;
    const { partnerOrgId } = await ask(world, '/partners', {
      orgCode,
      name: orgCode,
      paymentFlow: 'ENABLED',
    });
    const check = async (own: string) => {
      const checked = await upload(partnerOrgId, own);
      const isFirst = own === (after[0] ?? path) && own.startsWith('stations/');
      return isFirst ? imports.checkAgain(checked.id, { billFromMonth }) : checked;
    };
    for (const earlier of after) await start(partnerOrgId, await check(earlier));
    let checked = await check(path);
    if (checked.questions.some(({ code }) => code in answers))
      checked = await imports.checkAgain(checked.id, { answers });
    const seen = await observe(
      partnerOrgId,
      checked,
      right.some(({ rents }) => rents),
    );
    expect(
      right.some((outcome) => isMet(outcome, seen)),
      `wanted ${JSON.stringify(right)}, but saw ${JSON.stringify(seen, null, 1)}`,
    ).to.equal(true);
  }

  return { expectRight, close: () => world.close() };
}
