/** The bodies in `samples/`: what ordinary programs and proxies make of a push. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { PartnerBill } from '../../src/store/entities/income.ts';
import { alias, pick, sql } from '../../src/store/statement.ts';
import { type PartnerApi, type PushRequest, startPartnerApi } from '../support/api/partner-api.ts';
import { makeMapping } from '../support/rows/factory.ts';
import { makeStagedPartner, openStages, type Stages } from '../support/worlds/stages.ts';

const bill = alias(PartnerBill);
const PLAIN = { rent: '113.75', freezeAmount: null };

describe('sample pushes', () => {
  let stages: Stages;
  let api: PartnerApi;
  before(async () => {
    stages = await openStages();
    api = await startPartnerApi(stages.store);
  });
  after(async () => {
    await api.close();
    await stages.close();
  });

  /** Sends the sample for a new partner, once for each request. */
  async function send(name: string, requests: readonly PushRequest[] = [{}]) {
    const body = readFileSync(new URL(`samples/${name}.json`, import.meta.url), 'utf8');
    const partner = await makeStagedPartner(stages.store);
    const { partnerOrgId } = partner;
    for (const { partnerStationNo } of JSON.parse(body).stations)
      await makeMapping(stages.store, partnerOrgId, { partner_station_no: partnerStationNo });
    const answers = [];
    for (const request of requests) answers.push((await api.as(partner).push(body, request)).body);
    await stages.turnsUpTo('bill-station', partnerOrgId);
    const bills = await stages.store.many(
      sql`SELECT ${pick(bill, 'rent', 'freezeAmount')} FROM ${bill} WHERE ${bill.partnerOrgId} = ${partnerOrgId}`,
    );
    return { answer: answers[0]!, codes: answers.map(({ code }) => code), bills };
  }

  it('ING-2 behind an ingress, the push is accepted once', async () => {
    const requests = ['5be0c1d27a9f4e36b8d41c07f2a96e13', 'c94f7a10d3b2468e9a5e60b1f87d2c45'].map((id) => ({
      identity: 'september',
      headers: { 'x-request-id': id },
    }));
    const { codes, bills } = await send('behind-an-ingress', requests);
    expect([codes, bills]).to.deep.equal([['ACCEPTED', 'IDEMPOTENCY'], [PLAIN]]);
  });

  it('ING-15 an amount that is frozen under another name is named in the response', async () => {
    const { answer } = await send('frozen-under-another-name', [{ query: '?strict=false' }]);
    expect(answer.ignoredFields).to.deep.equal([{ name: 'freeze_amount', count: 1, hasNumber: true }]);
  });

  it('ING-11 a station with null for its bills has none', async () => {
    const { codes, bills } = await send('station-without-bills');
    expect([codes, bills]).to.deep.equal([['ACCEPTED'], [PLAIN]]);
  });

  it('ING-11 the rest that a subtraction of doubles has left is 0', async () => {
    const { codes, bills } = await send('zero-of-a-double');
    expect([codes, bills]).to.deep.equal([['ACCEPTED'], [{ ...PLAIN, freezeAmount: '0.00' }]]);
  });

  it('ING-11 the refusal of a bill that is a reference names $ref', async () => {
    const { answer, bills } = await send('bill-as-reference');
    expect([answer.code, bills]).to.deep.equal(['PARTIALLY_ACCEPTED', [PLAIN]]);
    expect(answer.receipts[1]!.message).to.contain('"$ref"');
  });
});
