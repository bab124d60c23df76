/** 张三 has three roofs, which are all paid to one card. */
import { expect } from 'chai';
import { cardOf, type EventsWorld, type House, openEventsWorld } from './events-set-up.ts';

describe('household events: the same card at other roofs', () => {
  let office: EventsWorld;
  let houses: House[];
  before(async () => {
    office = await openEventsWorld();
  });
  after(() => office.world.close());
  beforeEach(async () => {
    const { accountNo } = cardOf('张三');
    houses = [];
    for (const _ of [1, 2, 3]) houses.push(await office.makeHouse({}, { accountNo }));
  });
  const lastCards = () => Promise.all(houses.map(async (house) => (await house.cards()).at(-1)));

  it('HAP-10 a closed card is held at every roof, and one action frees them all', async () => {
    await houses[0]!.file({ kind: 'CARD_CLOSED' });
    expect(await lastCards()).to.deep.equal(Array(3).fill('张三 HELD'));
    await office.post('wang', `/bank-accounts/${houses[1]!.oldCard.id}/free`, {
      reason: 'A mistake',
      everywhere: true,
    });
    expect(await lastCards()).to.deep.equal(Array(3).fill('张三 APPROVED'));
  });

  it('HAP-10 approving a death holds the card again at every roof where somebody has freed it', async () => {
    const [first, second] = houses as [House, House];
    const { body } = await first.file({ kind: 'DIED', newOwner: '张小三' }, cardOf('张小三'));
    await office.post('wang', `/bank-accounts/${second.oldCard.id}/free`, {
      reason: 'A mistake',
      everywhere: true,
    });
    expect(await lastCards()).to.deep.equal(Array(3).fill('张三 APPROVED'));
    await first.approve(body.id);
    expect(await lastCards()).to.deep.equal(['张小三 APPROVED', '张三 HELD', '张三 HELD']);
  });

  it('HAP-10 a dead holder’s card is held at every roof, and one approval gives the chosen ones to the heir', async () => {
    const [first, second, third] = houses as [House, House, House];
    const died = { kind: 'DIED', newOwner: '张小三' };
    const { otherRoofs } = (await first.previewNew(died)).body;
    expect(otherRoofs.map((one: { platformStationId: string }) => one.platformStationId)).to.have.members([
      second.id,
      third.id,
    ]);
    expect((await first.file({ ...died, alsoAt: ['999999'] })).body.code).to.equal('OTHER_CARD');

    const { body } = await first.file({ ...died, alsoAt: [second.id] }, cardOf('张小三'));
    expect(await lastCards()).to.deep.equal(Array(3).fill('张三 HELD'));
    await first.approve(body.id);
    expect(await lastCards()).to.deep.equal(['张小三 APPROVED', '张小三 APPROVED', '张三 HELD']);
    expect(await Promise.all(houses.map((house) => house.owners()))).to.deep.equal([
      ['张小三'],
      ['张小三'],
      ['张三'],
    ]);
    const eventsAt = async ({ path }: House) => (await office.get(`${path}/household-events`)).events;
    expect(await eventsAt(second)).to.containSubset([
      { status: 'DONE', decidedBy: 'wang', ownerName: '张三', happening: died },
    ]);
    expect(await eventsAt(third)).to.deep.equal([]);
  });
});
