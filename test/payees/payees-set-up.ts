/** The operators' API with a key, two clerks, an operator and a viewer, and the worker of imports. */
import { importActor } from '../../actors/import.ts';
import { takeTurn } from '../../src/engine/take-turn.ts';
import { payeeIdOf } from '../../src/store/payees/in-force.ts';
import { AS, sql } from '../../src/store/statement.ts';
import { ADMIN_TOKEN, type Answer, startControlPlane } from '../support/api/control-plane.ts';
import { importsOn } from '../support/api/imports.ts';
import { addUser, signedInAs } from '../support/api/users.ts';
import { openTestStore, type TestStoreOptions } from '../support/database/database.ts';
import { makeEngine } from '../support/engine/engine.ts';
import { TEST_KEYS } from '../support/rows/payees.ts';

const ROLES = { li: 'clerk', wang: 'clerk', zhao: 'clerk', operator: 'operator', viewer: 'viewer' } as const;
export type Person = keyof typeof ROLES | 'admin-token';

export type PayeesWorld = Awaited<ReturnType<typeof startPayeesWorld>>;

export async function startPayeesWorld(options: TestStoreOptions = {}) {
  const database = await openTestStore({}, options);
  const { store } = database;
  store.secretKeys = TEST_KEYS;
  const { engine } = makeEngine(store);
  const plane = await startControlPlane({ engine });
  const imports = importsOn(plane, engine);
  const sessions = new Map<string, RequestInit>();
  for (const [name, role] of Object.entries(ROLES))
    sessions.set(name, { headers: signedInAs(ADMIN_TOKEN, await addUser(store, name, [role])) });

  const post = (person: Person, path: string, body: object = {}): Promise<Answer> =>
    plane.ask('POST', path, { reason: 'checked', ...body }, sessions.get(person));
  const get = async (path: string, person: Person = 'viewer') =>
    (await plane.ask('GET', path, undefined, sessions.get(person))).body;
  const upload = (person: Person, kind: string, lines: readonly string[]) =>
    imports.upload(`kind=${kind}`, lines.join('\n'), sessions.get(person));
  const work = () =>
    takeTurn(
      engine,
      importActor('import'),
      { stage: 'import', partnerOrgId: '0', slotNo: 1 },
      { contended: false },
    );
  /** Plays the worker until the last decision on the import has ended. */
  const finishDecision = async (importId: string) => {
    for (;;) {
      await work();
      const { last } = await get(`/imports/${importId}/payees/progress`);
      if (last.state !== 'RUNNING') return last;
    }
  };
  return {
    store,
    plane,
    imports,
    post,
    get,
    upload,
    finishDecision,
    async importFile(uploader: Person, kind: string, lines: readonly string[], starter = uploader) {
      const { id } = await imports.drain(await upload(uploader, kind, lines));
      return imports.drain(await post(starter, `/imports/${id}/start`));
    },
    /** Sends the decision for what is waiting now. */
    async decideImport(person: Person, importId: string, decision: 'approve' | 'reject', body: object = {}) {
      const { shown } = await get(`/imports/${importId}/payees`);
      return post(person, `/imports/${importId}/payees/${decision}`, { shown, ...body });
    },
    /** The version that a payment of this month would find. */
    async inForceId(stationId: string, month: string): Promise<string | null> {
      const { id } = await store.one(
        sql`SELECT ${payeeIdOf(sql`${stationId}`, sql`${month}`)} ${AS.textOrNull('id')}`,
      );
      return id;
    },
    async stop() {
      await plane.close();
      await database.drop();
    },
  };
}
