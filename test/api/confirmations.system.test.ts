/** Goes through all confirmations that the operators' OpenAPI document marks, so that none can be optional. */
import { expect } from 'chai';
import { CONFIRMS } from '../../src/api/confirmations.ts';
import { consoleOpenApiDocument } from '../../src/control/openapi.ts';
import type { Store } from '../../src/store/store.ts';
import { openOffice } from '../owed/decisions-set-up.ts';
import { openTreasury } from '../payments/lists/transfers-set-up.ts';
import { plain } from '../support/database/plain-sql.ts';
import { AT_THE_BANK, IN_OFFICE, type Scenario } from './confirmation-scenarios.ts';

/** An optional switch may skip a safeguard, and so may an optional field with such a name. */
const CONFIRMING_NAME =
  /accept(?!No)|acknowledg|confirm|despite|allow(?!ance)|force|ignor|overrid|skip|anyway|again|seen|shown|expected|basedOn|version$|checkNo|fingerprint|warning/i;

/** Fields that look like a confirmation, by the reason why they are none. A name alone holds for every route. */
const NO_CONFIRMATIONS: Readonly<Record<string, readonly string[]>> = {
  'it is a setting, or a fact that the request states': [
    ...['comparesDeductions', 'keepsVerdicts', 'paysToPayees', 'versioned', 'paused', 'disabled'],
    ...['hasHeadings', 'isOfBank', 'splitsByBank', 'blamesAccount', 'downloadedLater'],
  ],
  'it chooses the form of the answer, or filters': [
    ...['dateCells', 'masked', 'byWorker', 'askedAgain'],
    'POST /import-recognitions expected',
  ],
  'without it, the request does less': [
    ...['everywhere', 'allAccounts', 'keepsExcess', 'takesOldest', 'withTransfer'],
    'POST /bank-account-approvals acceptedWarnings',
    'POST /imports/{id}/payees/approve acceptedWarnings',
  ],
  'the request changes nothing': ['POST /own-stations/{id}/rent-plan-previews basedOn'],
  'a submit pays nothing, and the approver judges the order as it was built': [
    'POST /payment-sessions/{id}/submit expected',
  ],
  'it answers the check of a file, which has modes of its own': [
    'allPaid',
    'resultsConfirmedBecause',
    'checkNo',
  ],
};

interface Schema {
  readonly type?: string;
  readonly enum?: readonly unknown[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly [CONFIRMS]?: readonly string[];
}

interface Operation {
  readonly parameters?: readonly { readonly name: string; readonly in: string; readonly schema: Schema }[];
  readonly requestBody?: { readonly content: Readonly<Record<string, { readonly schema: Schema }>> };
  readonly responses: Readonly<Record<string, { readonly content: object }>>;
}

interface Field {
  readonly route: string;
  readonly name: string;
  readonly schema: Schema;
}

function listOptionalFields(route: string, schema: Schema): Field[] {
  const { properties = {}, required = [], items = [], anyOf = [], oneOf = [] } = schema;
  return [
    ...Object.entries(properties).flatMap(([name, one]) =>
      required.includes(name) ? [] : { route, name, schema: one },
    ),
    ...[Object.values(properties), items, anyOf, oneOf]
      .flat()
      .flatMap((one) => listOptionalFields(route, one)),
  ];
}

/** The optional fields and query parameters of all changes and downloads. A read that answers JSON is a download only if it has a marked parameter. */
const FIELDS = Object.entries(
  consoleOpenApiDocument().paths as Record<string, Record<string, Operation>>,
).flatMap(([path, operations]) =>
  Object.entries(operations).flatMap(([method, { parameters = [], requestBody, responses }]) => {
    const isRead = method === 'get' && 'application/json' in responses[200]!.content;
    if (isRead && parameters.every(({ schema }) => schema[CONFIRMS] === undefined)) return [];
    const route = `${method.toUpperCase()} ${path.replace('/admin/api/v1', '')}`;
    return [
      ...parameters.flatMap(({ name, schema, ...one }) =>
        one.in === 'query' ? { route, name, schema } : [],
      ),
      ...listOptionalFields(route, requestBody?.content['application/json']?.schema ?? {}),
    ];
  }),
);

const sorted = (texts: readonly string[]) => [...new Set(texts)].sort();

/** A checksum for each table, except the guards: taking a lock changes its row. */
async function readAllData(store: Store): Promise<Record<string, unknown>> {
  const tables = await store.many<Record<string, string>>(plain('SHOW TABLES'));
  const names = tables
    .flatMap(Object.values)
    .filter((name) => name !== 'station_guard')
    .map((name) => `\`${name}\``);
  const sums = await store.many<{ Table: string; Checksum: unknown }>(
    plain(`CHECKSUM TABLE ${names.join(', ')}`),
  );
  return Object.fromEntries(sums.map(({ Table, Checksum }) => [Table.split('.').at(-1), Checksum]));
}

function describeScenarios<
  World extends { readonly world: { readonly store: Store; close(): Promise<unknown> } },
>(title: string, open: () => Promise<World>, scenarios: readonly Scenario<World>[]): void {
  describe(title, () => {
    let opened: World;
    before(async () => {
      opened = await open();
    });
    after(() => opened.world.close());

    for (const { route, fields, code, isOwnKnowledge, choice, renews = [], prepare } of scenarios)
      it(`CNF-1 ${route} without ${fields.join(' and ')} gets ${code} and writes nothing, and succeeds with toConfirm`, async () => {
        const send = await prepare(opened);
        const before = await readAllData(opened.world.store);
        const listChangedTables = async () =>
          Object.entries(await readAllData(opened.world.store)).flatMap(([table, sum]) =>
            sum === before[table] || renews.includes(table) ? [] : table,
          );
        const refused = await send({});
        expect([refused.status, refused.body?.code], refused.text).to.deep.equal([409, code]);
        const suggested = fields.filter((name) => name in refused.body.toConfirm);
        expect(suggested).to.deep.equal(isOwnKnowledge || choice ? [] : fields);
        for (const [name, value] of Object.entries(choice ?? {})) {
          expect(refused.body.toChoose[name]).to.include(value);
          expect((await send(refused.body.toConfirm)).body.code).to.equal(code);
        }
        expect(await listChangedTables()).to.deep.equal([]);

        const repeated = await send({ ...refused.body.toConfirm, ...choice });
        expect(repeated.status, repeated.text).to.be.below(300);
        expect(await listChangedTables()).not.to.deep.equal([]);
      });
  });
}

describe('api: confirmations', () => {
  it('CNF-1 every marked field has a scenario for each of its codes, and every scenario has its mark', () => {
    const marked = FIELDS.flatMap(({ route, name, schema }) =>
      (schema[CONFIRMS] ?? []).map((code) => `${route} ${name} ${code}`),
    );
    const tried = [...IN_OFFICE, ...AT_THE_BANK].flatMap(({ route, fields, code }) =>
      fields.map((name) => `${route} ${name} ${code}`),
    );
    expect(sorted(tried)).to.deep.equal(sorted(marked));
  });

  it('CNF-1 an optional field that looks like a confirmation is marked, or is listed with the reason why it is none', () => {
    const isSwitch = (schema: Schema) => schema.type === 'boolean' || schema.enum?.includes('true');
    const unmarked = FIELDS.filter(
      ({ name, schema }) =>
        schema[CONFIRMS] === undefined && (isSwitch(schema) || CONFIRMING_NAME.test(name)),
    );
    const listed = Object.values(NO_CONFIRMATIONS).flat();
    const keys = unmarked.map(({ route, name }) => (listed.includes(name) ? name : `${route} ${name}`));
    expect(sorted(keys)).to.deep.equal(sorted(listed));
  });

  describeScenarios('of bills, accounts and terms', openOffice, IN_OFFICE);
  describeScenarios('of payment orders', openTreasury, AT_THE_BANK);
});
