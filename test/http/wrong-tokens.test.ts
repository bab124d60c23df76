/**
 * Attempts to guess partners' keys are limited, cost the database little, and never delay a request with a correct
 * key.
 */
import { expect } from 'chai';
import type { Request } from 'express';
import { WrongTokens } from '../../src/http/wrong-tokens.ts';
import { CredentialLookup } from '../../src/partner-api/credential-lookup.ts';
import { type Statement, sql } from '../../src/store/statement.ts';
import { type PartnerApi, startPartnerApi } from '../support/api/partner-api.ts';
import { openTestStore, type TestStore } from '../support/database/database.ts';
import { Credentials } from '../support/database/tables.ts';
import { withStoppedClock } from '../support/engine/clock.ts';
import { signal } from '../support/engine/engine.ts';
import { type MadePartner, makeCredential, makePartner } from '../support/rows/factory.ts';

const WRONG_MAX = 10;

describe('wrong API keys', () => {
  let database: TestStore;
  let api: PartnerApi;
  let partner: MadePartner;

  before(async () => {
    database = await openTestStore();
    partner = await makePartner(database.store);
  });
  after(() => database.drop());
  beforeEach(async () => {
    api = await startPartnerApi(database.store, { trustProxy: 1 });
  });
  afterEach(() => api.close());

  let guesses = 0;
  const askFrom = (address: string, key = `guess-${++guesses}`) =>
    api.ask('/api/v1/pushes', { headers: { authorization: `Bearer ${key}`, 'x-forwarded-for': address } });

  it('RUN-6 after ten wrong keys from one address the response is 429 with Retry-After, but correct keys still work there', async () => {
    for (let at = 0; at < WRONG_MAX; at++) expect((await askFrom('192.0.2.1')).status).to.equal(401);
    const refused = await askFrom('192.0.2.1');
    expect([refused.status, refused.body.code]).to.deep.equal([429, 'TOO_MANY_WRONG_TOKENS']);
    expect(Number(refused.headers.get('retry-after'))).to.be.within(1, 15 * 60);
    expect((await askFrom('192.0.2.1', partner.key)).status).to.equal(200);
    const fresh = await makeCredential(database.store, partner.partnerOrgId);
    expect((await askFrom('192.0.2.1', fresh)).status, 'a key that was never seen here').to.equal(200);
    expect((await askFrom('192.0.2.1')).status, 'a correct key does not reset the count').to.equal(429);
    expect((await askFrom('192.0.2.2')).status, 'another address').to.equal(401);
  });

  it('RUN-6 all addresses of an IPv6 network count as one', async () => {
    for (let at = 0; at < WRONG_MAX; at++) await askFrom(`2001:db8:1:2::${at + 1}`);
    expect((await askFrom('2001:db8:1:2::ffff')).status).to.equal(429);
    expect((await askFrom('2001:db8:2::1')).status).to.equal(401);
  });

  it('RUN-6 requests without a key are not counted', async () => {
    for (let at = 0; at <= WRONG_MAX; at++) expect((await api.ask('/api/v1/pushes')).status).to.equal(401);
  });

  it('RUN-6 wrong tokens count for 15 minutes from the first one, and the remaining time is given in seconds', () =>
    withStoppedClock((setMs) => {
      const wrong = new WrongTokens();
      // Counts a wrong token. Returns null up to the limit, and then the seconds to wait.
      const count = () => wrong.count({ ip: '192.0.2.1' } as Request);
      for (let at = 0; at < WRONG_MAX; at++) count();
      expect(count()).to.equal(900);
      setMs(899_999);
      expect(count()).to.equal(1);
      setMs(900_000);
      expect(count()).to.equal(null);
    }));

  it('RUN-6 the number of stored addresses is limited, and the oldest is removed for a new one', () => {
    const wrong = new WrongTokens();
    const countFrom = (ip: string) => wrong.count({ ip } as Request);
    for (let at = 0; at < WRONG_MAX; at++) expect(countFrom('192.0.2.1')).to.equal(null);
    expect(countFrom('192.0.2.1')).to.be.greaterThan(0);
    // At most 10,000 addresses are stored.
    for (let at = 0; at < 10_000; at++) countFrom(`10.1.${at >> 8}.${at & 255}`);
    expect(countFrom('192.0.2.1')).to.equal(null);
  });

  it('RUN-6 many wrong keys cause one short statement at a time, and a key that has worked before does not wait', async () => {
    const store = await database.openAnother();
    const many = store.many;
    const asked: number[] = [];
    const firstAsked = signal();
    const goOn = signal();
    // Records the number of keys in each statement. The second statement, for the first wrong key, waits for `goOn`.
    store.many = (async (statement: Statement) => {
      const keys = statement.values[0] as readonly string[];
      asked.push(keys.length);
      if (asked.length === 2) {
        firstAsked.give();
        await goOn.given;
      }
      return many.call(store, statement);
    }) as typeof many;
    const lookup = new CredentialLookup(store);
    const hashOf = (at: number) => at.toString(16).padStart(64, '0');
    const known = (
      await store.one(
        sql`SELECT ${Credentials.keyHash.as('hash')} FROM ${Credentials}
             WHERE ${Credentials.partnerOrgId} = ${partner.partnerOrgId} LIMIT 1`,
      )
    ).hash;
    asked.length = 0;
    expect((await lookup.find(known))?.partnerOrgId).to.equal(partner.partnerOrgId);
    const flood = Array.from({ length: 900 }, (_, at) => lookup.find(hashOf(at)));
    await firstAsked.given;
    expect((await lookup.find(known))?.partnerOrgId, 'beside the flood').to.equal(partner.partnerOrgId);
    const fresh = lookup.find(known.replace(/^./, (digit) => (digit === 'f' ? '0' : 'f')));
    goOn.give();
    expect(new Set(await Promise.all([...flood, fresh]))).to.deep.equal(new Set([null]));
    // The known key, the first wrong key, and the known key again. Then the other 899 wrong keys and `fresh`, which is
    // unknown too, in groups of at most 500.
    expect(asked, 'keys of each statement').to.deep.equal([1, 1, 1, 500, 400]);
  });

  it('RUN-6 if the database is unavailable, waiting requests fail, and later ones try again', async () => {
    const store = await database.openAnother();
    const many = store.many;
    store.many = (() => Promise.reject(new Error('away'))) as typeof many;
    const lookup = new CredentialLookup(store);
    const failed = await Promise.allSettled([lookup.find('a'), lookup.find('b')]);
    expect(failed.map(({ status }) => status)).to.deep.equal(['rejected', 'rejected']);
    store.many = many;
    expect(await lookup.find('a')).to.equal(null);
  });
});
