/** Repeats the steps of a roof in memory through the API. */

import { expect } from 'chai';
import { confirmingWarnings } from '../support/api/confirming.ts';
import { type Household, makeHousehold, monthOf, paid } from '../support/worlds/household.ts';
import { ask, type OpenSubmit } from '../support/worlds/payments.ts';
import { acceptPush } from '../support/worlds/stages.ts';
import { type Office, resultsOf } from './decisions-set-up.ts';
import { type Step, text } from './domain/memory-roof.ts';

const FIRST_NAME = '首位户主';
let lastName = 0;

export class RealRoof {
  stepsDone = 0;
  readonly #office: Office;
  readonly #homes = new Map<string, Household>();
  readonly #orders = new Map<string, OpenSubmit & { paid: string | null }>();
  /** The model's id of each later owner, by the owner's name. */
  readonly #owners = new Map<string, string>();

  constructor(office: Office) {
    this.#office = office;
  }

  get #stationId(): string {
    return this.#homes.get('A')!.mapping.platformStationId!;
  }

  get partnerOrgId(): string {
    return this.#homes.get('A')!.partnerOrgId;
  }

  async accounts() {
    return (await this.#office.get(`/own-stations/${this.#stationId}/accounts`)).accounts;
  }

  async balances(): Promise<Record<string, number>> {
    const accounts = await this.accounts();
    return Object.fromEntries(
      accounts.map((one) => [this.#owners.get(one.householdName!) ?? '0', Number(one.balance)]),
    );
  }

  async repeat(step: Step): Promise<void> {
    await this.#take(step).catch((error: unknown) => {
      throw new Error(`step ${this.stepsDone}: ${JSON.stringify(step)}`, { cause: error });
    });
    for (const home of this.#homes.values()) await home.drain();
    await this.#office.drain();
    this.stepsDone++;
  }

  async #take(step: Step): Promise<unknown> {
    const { world } = this.#office;
    const changeHistory = (month: number, change: object) =>
      ask(world, `/own-stations/${this.#stationId}/history`, {
        action: 'NEW',
        fromMonth: monthOf(month),
        reason: 'Contract',
        ...change,
      });
    if (step.kind === 'sell') {
      const householdName = `户主${++lastName}`;
      this.#owners.set(householdName, step.ownerId);
      return changeHistory(step.month, { subject: 'OWNER', householdName });
    }
    if (step.kind === 'decide') return this.#decide(step);
    if (step.kind === 'map')
      this.#homes.set(step.partner, await makeHousehold(world, {}, this.#homes.get('A')));
    const home = this.#homes.get(step.partner)!;
    const { partnerOrgId, mapping } = home;
    const changeMapping = (change: object) =>
      ask(world, '/station-mappings', {
        partnerOrgId,
        partnerStationNo: mapping.partnerStationNo,
        reason: 'Contract',
        ...change,
      });
    switch (step.kind) {
      case 'map': {
        const { from, cycle, basis, opening, allowance } = step.terms;
        await home.changeTerms({
          paymentBasis: basis,
          paymentCycle: cycle,
          roundingAllowance: text(allowance!),
        });
        return changeMapping({
          activeFromMonth: monthOf(from!),
          openingBalance: text(opening!),
          ...(step.partner === 'A' && { householdName: FIRST_NAME }),
        });
      }
      case 'end':
        return changeMapping({ activeToMonth: monthOf(step.month) });
      case 'company': {
        const { projectCompanyId } = await ask(world, '/project-companies', {
          projectCompanyName: `公司${++lastName}`,
        });
        return changeHistory(step.month, { subject: 'COMPANY', projectCompanyId, partnerOrgId });
      }
      case 'ours': {
        const { rent, deduction, freeze } = step.figures;
        const amounts = { rent: text(rent!), deductionAmount: text(deduction!), freezeAmount: text(freeze!) };
        const bill = { platformStationId: this.#stationId, billYearMonth: monthOf(step.month), ...amounts };
        return ask(world, '/platform-bills', { partnerOrgId, bills: [bill] });
      }
      case 'plan': {
        const bill = { platformStationId: this.#stationId, billYearMonth: monthOf(step.month) };
        const change =
          step.rent === null ? { deletions: [bill] } : { bills: [{ ...bill, rent: text(step.rent) }] };
        return ask(world, '/platform-bills', { partnerOrgId, ...change });
      }
      case 'judge':
        return step.verdict === 'PARTNER' || step.verdict === 'PLATFORM'
          ? home.judge([step.month], 'VERIFIED', step.verdict)
          : home.judge([step.month], step.verdict);
      case 'book': {
        const name = [...this.#owners].find(([, id]) => id === step.ownerId)?.[0];
        return home.payEarlier(step.month, step.amount, step.ownerId === null ? null : (name ?? FIRST_NAME));
      }
      case 'push':
      case 'theirs': {
        const { rent, preRent, deduction, freeze } = step.figures;
        const amounts = {
          rent: text(rent!),
          pre_rent: text(preRent!),
          deduction_amount: text(deduction!),
          freeze_amount: text(freeze!),
        };
        await acceptPush(world.store, partnerOrgId, [
          { mapping, bills: [{ bill_year_month: monthOf(step.month), ...amounts }] },
        ]);
        await home.drain();
        return step.kind === 'theirs' && home.judge([step.month]);
      }
      case 'order':
        expect((await home.bill(step.month)).currentPayable).to.equal(step.amount);
        return this.#orders.set(step.id, { ...(await home.order(step.month)), paid: null });
      case 'result': {
        const order = this.#orders.get(step.id)!;
        const back =
          order.paid === null
            ? { outcome: 'FAILED' }
            : { outcome: 'RETURNED', amount: order.paid, returnedTime: '2025-09-25T08:00:00.000Z' };
        const answer = await home.report(order, step.amount === '0.00' ? back : paid(step.amount));
        order.paid = step.amount;
        return expect(answer.status, answer.text).to.equal(200);
      }
      case 'refund': {
        const request = {
          partnerBillId: (await home.bill(step.month)).id,
          kind: 'REFUNDED',
          amount: step.amount,
        };
        const { body, text: said } = await this.#office.post('Lin', '/overpayment-settlements', request);
        const approved = await confirmingWarnings({}, (sent) =>
          this.#office.post('Wang', `/overpayment-settlements/${body.id}/approve`, sent),
        );
        return expect(approved.status, said).to.equal(200);
      }
    }
  }

  async #decide({ request, amount }: Step & { kind: 'decide' }): Promise<void> {
    const { kind, partReason, untilMonth } = request;
    const account = (await this.accounts()).find(
      (one) => (this.#owners.get(one.householdName!) ?? '0') === request.ownerId,
    )!;
    const answer = await this.#office.post('Lin', '/owner-decisions', {
      kind,
      partReason: partReason ?? undefined,
      untilMonth: untilMonth ?? undefined,
      accounts: [
        {
          platformStationId: this.#stationId,
          ownerId: account.ownerId,
          amount: request.amount ?? undefined,
          month: request.month ?? undefined,
        },
      ],
    });
    expect(resultsOf(answer)).to.deep.equal([kind === 'WAIT' ? 'APPROVED' : 'PENDING']);
    const { decision } = answer.body.items[0];
    expect(decision.amount).to.equal(amount);
    expect(await this.#office.judge('approve', [decision.id])).to.deep.equal(['APPROVED']);
  }
}
