/** Puts a station's payable bills into one order, and asserts that each of them reaches the payment list (AMT-6). */
import { expect } from 'chai';
import { coverRents } from '../../../src/domain/owed/cover.ts';
import { isMoney } from '../../../src/domain/owed/cover-sources.ts';
import { companyIn } from '../../../src/domain/owed/roof-books.ts';
import { monthOf, rounded, total } from '../../ledger/domain/memory-station.ts';
import type { MemoryRoof, Payment } from './memory-roof.ts';

/**
 * The submit judges each bill when it reserves it, and the list judges all of them again. A bill may be left out only
 * if it has stopped passing in a step that shifted rent after a late move.
 * @returns the months that are left out
 */
export function submit(roof: MemoryRoof, months: readonly number[]): number[] {
  const payable = months.filter((month) => roof.payableOf(month) > 0);
  // A bill has no judgement if its whole supplementary payment has lapsed.
  const isStopped = (month: number) => ['HELD', undefined].includes(roof.judgementOf(month)?.result);
  const orders = new Map<number, Payment>();
  const stopped = new Set<number>();
  for (const month of payable) {
    if (stopped.has(month) && isStopped(month)) continue;
    expect(roof.payableOf(month), `month ${month} was to pay, but the order refuses it`).to.be.above(0);
    const passing = payable.filter((one) => !isStopped(one));
    const { order, hasShifted } = orderOne(roof, month);
    orders.set(month, order);
    if (hasShifted) for (const one of passing.filter(isStopped)) stopped.add(one);
  }
  const leftOut = [...stopped].filter((month) => !orders.has(month) || isStopped(month));
  for (const month of payable.filter((one) => !leftOut.includes(one)))
    expect(roof.judgementOf(month)!.result, `month ${month} on the list`).to.equal('PASSED');
  for (const month of leftOut) if (orders.has(month)) roof.settle(orders.get(month)!, 0);
  return leftOut;
}

/**
 * Rent shifts only at a station whose move to another company was recorded after a payment. It has shifted if the order
 * changes which company's rent the station's money pays, or lowers a supplementary payment.
 */
function orderOne(roof: MemoryRoof, month: number): { order: Payment; hasShifted: boolean } {
  const companyOf = (one: string) => companyIn(roof.mappings[0]!, one);
  const hasLateMove = roof.payments.some(
    (one) => Number(one.amount) > 0 && ![null, companyOf(one.month)].includes(one.projectCompanyId),
  );
  if (!hasLateMove) return { order: roof.order(month), hasShifted: false };

  const first = companyOf(monthOf(0));
  const raises = () => roof.bills.map(({ raisedTo }) => raisedTo).join();
  const [paidBefore, raisesBefore] = [paidRentOf(roof, first), raises()];
  const order = roof.order(month);
  const usual = companyOf(order.month) === first ? Number(order.amount) : 0;
  return {
    order,
    hasShifted: rounded(paidRentOf(roof, first) - paidBefore) !== usual || raises() !== raisesBefore,
  };
}

/** The company's rent to which paid or ordered money is allocated. */
function paidRentOf(roof: MemoryRoof, projectCompanyId: string): number {
  const rents = coverRents(roof.books()).rents.filter((rent) => rent.projectCompanyId === projectCompanyId);
  const covers = rents.flatMap((rent) => rent.covers).filter(({ source }) => isMoney(source));
  return total(covers.map(({ amount }) => amount.toNumber()));
}
