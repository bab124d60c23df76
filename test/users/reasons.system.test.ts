/** People say why they change our own bills, tolerances, roles and passwords, and the audit keeps it (USR-14). */
import { expect } from 'chai';
import { z } from 'zod';
import type { Route } from '../../src/api/route.ts';
import { ROUTES } from '../../src/api/routes.ts';
import { isBlank } from '../../src/domain/blank-text.ts';
import { USER_ROLES } from '../../src/domain/users/user-role.ts';
import {
  ADMIN_TOKEN,
  type ControlPlane,
  listAudit,
  startControlPlane,
} from '../support/api/control-plane.ts';
import { importsOn } from '../support/api/imports.ts';
import { addUser, asClientOf, PASSWORD, signedInAs } from '../support/api/users.ts';
import type { TestStore } from '../support/database/database.ts';
import { makeEngine, openToyStore } from '../support/engine/engine.ts';

const INVISIBLE = '\u200b \u3164\u2800\ufe0f\u0000';

describe('control: reasons', () => {
  let testStore: TestStore;
  let plane: ControlPlane;
  let imports: ReturnType<typeof importsOn>;
  let headers: Record<string, string>;
  const partnerOrgId = '7';
  const mapping = { partnerOrgId, partnerStationNo: 'A-1' };

  before(async () => {
    testStore = await openToyStore();
    const { engine } = makeEngine(testStore.store);
    plane = await startControlPlane({ engine });
    imports = importsOn(plane, engine);
    headers = signedInAs(ADMIN_TOKEN, await addUser(testStore.store, 'Lin', USER_ROLES));
    const projectCompanyName = 'Company';
    for (const [path, body] of Object.entries({
      '/partners': { partnerOrgId, orgCode: 'P', name: 'Partner' },
      '/project-companies': { projectCompanyName },
      '/own-stations': { platformStationNo: 'S-1', projectCompanyName },
      '/station-mappings': { ...mapping, platformStationNo: 'S-1', activeFromMonth: '2025-01' },
    })) {
      const { status, text } = await plane.ask('POST', path, body);
      expect(status, text).to.equal(201);
    }
  });
  after(async () => {
    await plane.close();
    await testStore.drop();
  });

  const asLin = (method: string, path: string, body: object) => plane.ask(method, path, body, { headers });
  const lastReason = async () => (await listAudit(testStore.store)).at(-1)!.reason;

  it('USR-14 a person gives a visible reason, which the audit keeps; a program needs none', async () => {
    const user = `/users/${await addUser(testStore.store, 'Wang', [])}`;
    const client = await asClientOf(testStore.store, await addUser(testStore.store, 'Zhao', ['admin']));
    const bills = [{ platformStationNo: 'S-1', billYearMonth: '2025-01', rent: '1.00' }];
    for (const [method, path, body] of [
      ['POST', '/platform-bills', { partnerOrgId, bills }],
      ['PUT', `/partners/${partnerOrgId}`, { tolerance: '5.00' }],
      ['PUT', user, { roles: ['clerk'] }],
      ['POST', `${user}/password`, { password: PASSWORD }],
    ] as const) {
      expect((await asLin(method, path, body)).body.code, path).to.equal('REASON_REQUIRED');
      expect((await asLin(method, path, { ...body, reason: INVISIBLE })).status, path).to.equal(400);
      const reason = path.padEnd(500, '因');
      expect((await asLin(method, path, { ...body, reason })).status, path).to.equal(200);
      expect(await lastReason()).to.equal(reason);
      expect(
        (await plane.ask(method, path, body, path.startsWith(user) ? client : {})).status,
        path,
      ).to.equal(200);
    }
  });

  it('USR-14 an import of our own bills needs a reason only if it changes stored bills', async () => {
    const check = async (rent: string) => {
      const file = `platformStationNo,billYearMonth,rent\nS-1,2025-02,${rent}\n`;
      return `/imports/${(await imports.check('kind=own-bills', file)).id}/start`;
    };
    await imports.drain(await asLin('POST', await check('1.00'), {}));
    const start = await check('2.00');
    expect((await asLin('POST', start, {})).body.code).to.equal('REASON_REQUIRED');
    await imports.drain(await asLin('POST', start, { reason: 'meter read again' }));
    const changed = (await listAudit(testStore.store)).findLast(
      ({ action }) => action === 'PLATFORM_BILL_CHANGED',
    );
    expect(changed?.reason).to.equal('meter read again');
  });

  it('USR-14 the reason is kept if only the name of a household changes', async () => {
    await asLin('POST', '/station-mappings', { ...mapping, householdName: '王芳', reason: 'inherited' });
    expect(await lastReason()).to.equal('inherited');
  });

  it('USR-14 no body accepts invisible characters as a reason', () => {
    const accepting = new Set<string>();
    let reasons = 0;
    for (const { address, body } of ROUTES as readonly Route[]) {
      if (body === undefined) continue;
      // The conversion is only used to visit every part of the schema.
      z.toJSONSchema(body, {
        io: 'input',
        unrepresentable: 'any',
        override({ zodSchema }) {
          if (!(zodSchema instanceof z.ZodObject) || zodSchema.shape.reason === undefined) return;
          reasons += 1;
          if (zodSchema.shape.reason.safeParse(INVISIBLE).success) accepting.add(address);
        },
      });
    }
    expect(reasons).to.be.above(20);
    // Here `reason` is a filter: the code with which work has failed.
    expect([...accepting]).to.deep.equal(['POST /bulk-retries']);
    expect(['?', '误', '👍', 'a\u200b'].filter(isBlank)).to.deep.equal([]);
  });
});
