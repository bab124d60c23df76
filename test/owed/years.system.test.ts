/** Repeats random years of a roof through the API, and compares every order and the accounts with the persons' purses. */

import { expect } from 'chai';
import * as fc from 'fast-check';
import { shanghaiMonth } from '../../src/domain/month.ts';
import { bridgeOf } from '../../src/domain/owed/bridge.ts';
import { numberOf } from '../ledger/domain/memory-station.ts';
import { assertNoFindings } from '../support/checks/verify.ts';
import { assertProperty } from '../support/run/properties.ts';
import { type Office, openOffice } from './decisions-set-up.ts';
import { AnyClerk, anyActions } from './domain/any-clerk.ts';
import { anyYears, FIRST, Life } from './domain/years.ts';
import { RealRoof } from './real-roof.ts';

const SIZE = {
  runs: { short: 6, full: 60 },
  runsMin: { short: 3, full: 10 },
  limitMs: { short: 60_000, full: 400_000 },
  unbiased: true,
};

const ACTIONS_SIZE = { ...SIZE, runs: { short: 3, full: 60 } };

describe('the owners’ accounts, through the API', function () {
  this.timeout(900_000);
  let office: Office;
  before(async () => {
    office = await openOffice();
  });
  after(() => office.world.close());

  it('OWE-1 OWE-4 OWE-6 OWE-8 after any months, each account is its owner’s true rent less purse', () =>
    assertProperty('years through the API', SIZE, fc.noShrink(anyYears(7)), async (years) => {
      const life = new Life(years, numberOf(shanghaiMonth(Date.now())));
      const real = new RealRoof(office);
      const compare = async () => {
        for (const step of life.roof.steps.slice(real.stepsDone)) await real.repeat(step);
        expect(await real.balances()).to.deep.equal(life.trueBalances());
      };
      for (const [at, month] of years.months.entries()) life.play(FIRST + at, month);
      life.comeToRest(FIRST + years.months.length - 1);
      await compare();
      life.workOffInbox(years.lastChoice);
      await compare();
      expect(
        (await real.accounts()).flatMap(({ parts: openItems }) => openItems.filter((one) => one.isOpenWork)),
      ).to.deep.equal([]);
      await assertNoFindings(office.world.store, ['OVERPAID']);
    }));

  it('OWE-14 VER-20 STM-10 after any actions of a clerk, the product has the accounts of the model, and its statement leads to them', () =>
    assertProperty(
      'any actions through the API',
      ACTIONS_SIZE,
      fc.noShrink(anyActions(16)),
      async (actions) => {
        const clerk = new AnyClerk(actions, numberOf(shanghaiMonth(Date.now())));
        clerk.act();
        const real = new RealRoof(office);
        for (const step of clerk.roof.steps) await real.repeat(step);
        const textsOf = (items: readonly { reason: string; amount: string }[]) =>
          items.map(({ reason, amount }) => `${reason} ${amount}`);
        expect((await real.accounts()).map(({ parts }) => textsOf(parts))).to.deep.equal(
          clerk.roof.accounts().map(({ openItems }) => textsOf(openItems)),
        );
        const { items } = await office.get(`/statement-lines?partnerOrgId=${real.partnerOrgId}`);
        const figure = (name: string) => items.find((one) => one.figure === name)!.amount;
        const figures = {
          closing: figure('closing'),
          frozen: figure('frozen'),
          overpaid: figure('overpaid'),
        };
        const sums = await office.get(`/owner-balance-sums?partnerOrgId=${real.partnerOrgId}`);
        expect(bridgeOf(figures, sums)).to.deep.equal(clerk.bridge());
        await assertNoFindings(office.world.store, ['OVERPAID']);
      },
    ));
});
