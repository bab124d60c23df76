/**
 * A server or proxy that keeps connections open but refuses statements on them for a while. The test uses a user with
 * a limit of statements for each hour.
 */
import { expect } from 'chai';
import { isDatabaseUnavailable } from '../../src/store/database-unavailable.ts';
import { sql } from '../../src/store/statement.ts';
import type { Store } from '../../src/store/store.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { plain } from '../support/database/plain-sql.ts';

/** More than a test's pool has connections. If each attempt lost a connection, the later ones would get none. */
const ATTEMPTS = 15;
/**
 * Each case has the number of statements that the server allows; it refuses the next one. Statements 1 and 2 prepare the
 * session, 3 begins the transaction, 4 reads, and 5 commits.
 */
const REFUSED = [
  [1, 'that is not prepared yet'],
  [2, 'at the start of its transaction'],
  [3, 'in its transaction'],
  [4, 'at the commit'],
] as const;

describe('store: a connection that refuses statements', () => {
  let testStore: TestStore;
  before(async () => {
    testStore = await openTestStore();
  });
  after(() => testStore.drop());

  async function openLimited(user: string, statementsMax: number): Promise<Store> {
    const { store, databaseUrl, openAnother } = testStore;
    await store.change(
      plain(`CREATE USER ${user}@'%' IDENTIFIED BY 'limited' WITH MAX_QUERIES_PER_HOUR ${statementsMax}`),
    );
    await store.change(plain(`GRANT SELECT ON *.* TO ${user}@'%'`));
    const url = new URL(databaseUrl);
    url.username = user;
    url.password = 'limited';
    return openAnother({}, url.href);
  }

  for (const [allowed, what] of REFUSED) {
    it(`RUN-5 ENG-13 the connection is returned to the pool: one ${what}`, async () => {
      const user = `limited_${process.pid}_${allowed}`;
      const limited = await openLimited(user, allowed);
      try {
        for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
          // Resets the user's count of statements.
          await testStore.store.change(sql`FLUSH USER_RESOURCES`);
          const error = await limited
            .transaction('test', (tx) => tx.many(sql`SELECT 1 one`))
            .then(
              () => expect.fail('it was not refused'),
              (thrown) => thrown as Error,
            );
          expect(isDatabaseUnavailable(error), error.message).to.equal(true);
        }
      } finally {
        await testStore.store.change(plain(`DROP USER ${user}@'%'`));
      }
    });
  }
});
