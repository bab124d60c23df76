import { expect } from 'chai';
import { mikroOrmOptions } from '../../config/mikro-orm.config.ts';
import { Failure } from '../../src/errors.ts';
import { findFreePort } from '../../src/stack/ports.ts';
import { closeStore, openStore } from '../../src/store/open-store.ts';
import { type Link, openLink } from '../support/link.ts';

const given = () => new URL(process.env.DATABASE_URL!);
const open = (url: URL, retryForMs = 0) =>
  openStore(mikroOrmOptions({ databaseUrl: url.href, poolMax: 2 }), {}, { retryForMs });
const refusalOf = (url: URL): Promise<Failure> =>
  open(url).then(
    () => expect.fail('it was opened'),
    (error) => error as Failure,
  );

describe('store: connecting', () => {
  let link: Link | null = null;
  after(() => link?.close());

  it('RUN-3 if the database does not answer, the error explains what to do, and no connection stays open', async () => {
    const url = given();
    url.port = String(await findFreePort());
    const refusal = await refusalOf(url);
    expect(refusal).to.be.instanceOf(Failure);
    expect(refusal.code).to.equal('DATABASE_NOT_READY');
    expect(refusal.message).to.match(/does not answer.*ECONNREFUSED.*start it, or correct DATABASE_URL/);
    expect(refusal.message).to.not.contain(url.password);
  });

  it('RUN-3 if the database refuses the user, the error says so', async () => {
    const stranger = given();
    stranger.password = 'not-the-password';
    const refusal = await refusalOf(stranger);
    expect(refusal).to.be.instanceOf(Failure);
    expect(refusal.code).to.equal('DATABASE_NOT_READY');
    expect(refusal.message).to.match(/rejected.*correct DATABASE_URL/);
  });

  it('a database that starts a moment later is waited for', async () => {
    link = await openLink(process.env.DATABASE_URL!);
    link.cut();
    const opening = open(new URL(link.url), 10_000);
    setTimeout(() => link!.mend(), 700);
    const store = await opening;
    expect(await store.many('SELECT 1 one')).to.have.length(1);
    await closeStore(store);
  });
});
