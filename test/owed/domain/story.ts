/**
 * A station whose story fits into one chain of calls. By default, partner A proposes its payments from July without a
 * cycle, a bill has a rent of 100 yuan and proposes 0, and today is in November. An owner is named by one of their months.
 */
import { listOptions } from '../../../src/domain/owed/decision-options.ts';
import type { DecisionKind } from '../../../src/domain/owed/owed-words.ts';
import { monthOf, numberOf } from '../../ledger/domain/memory-station.ts';
import { type MappingTerms, MemoryRoof, text } from './memory-roof.ts';

export const station = (terms: MappingTerms = {}) => new Story({ cycle: null, ...terms });

class Story extends MemoryRoof {
  sellFrom(month: number): this {
    this.sell(month);
    return this;
  }

  submit(month: number): this {
    this.order(month);
    return this;
  }

  payByHand(month: number, yuan: number, ownersMonth = month): this {
    return this.book(month, yuan, this.ownerIn(ownersMonth));
  }

  approve(kind: DecisionKind, ownersMonth = 7): this {
    const plan = this.decide(kind, this.ownerIn(ownersMonth));
    if (typeof plan === 'string') throw new Error(plan);
    return this;
  }

  keepExcess(month: number, yuan: number): this {
    Object.assign(this.billOf(month)!, { kept: text(yuan), keptNow: text(yuan) });
    return this.refresh();
  }

  openItems(): string[] {
    return this.accounts().map(({ ownerId }) => this.itemsOfOwner(ownerId).join(', '));
  }

  checks(): Record<string, string> {
    return Object.fromEntries(
      this.bills.flatMap(({ partnerBillId, partnerOrgId, month }) => {
        const one = this.judgementOf(numberOf(month), partnerOrgId);
        return one
          ? [[partnerBillId, `${one.result} ${Number(one.excess)}${one.crossesPeriods ? ' across' : ''}`]]
          : [];
      }),
    );
  }

  offers(): string[] {
    return this.accounts().map((account) =>
      listOptions(this.books(), account, monthOf(this.today))
        .filter(({ kind }) => kind !== 'WAIT')
        .map(({ kind, amount, bills }) =>
          [kind, Number(amount), ...bills.map((one) => one.partnerBillId)].join(' '),
        )
        .join(', '),
    );
  }
}
