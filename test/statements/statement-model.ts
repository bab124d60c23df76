/**
 * The test's own books, in fen. Each errand posts its amounts as an accountant would, whereas the product books the
 * difference between two states.
 */
import { FIGURES, type Figure, figuresFrom } from '../../src/domain/statements/figures.ts';
import { yuanOf } from '../payments/results/bank-model.ts';
import type { MadeMapping } from '../support/rows/factory.ts';

export interface Station {
  readonly partnerOrgId: string;
  readonly mapping: MadeMapping;
  projectCompanyId: string;
}

export interface Bill {
  readonly station: Station;
  readonly month: string;
  state: 'unverified' | 'rejected' | 'counted';
  rent: number;
  deduction: number;
  freeze: number;
  /** After returns, refunds and offsets. */
  paid: number;
  writtenOff: number;
  /** After returns. */
  paidByOrders: number;
  /** That of the station, unless the bill was paid before the station moved. */
  projectCompanyId: string;
}

export const worthOf = (bill: Bill) => bill.rent - bill.deduction - bill.freeze;
export const excessOf = (bill: Bill) => Math.max(0, bill.paid - worthOf(bill));
export const overpaidOf = (bill: Bill) => Math.max(0, excessOf(bill) - bill.writtenOff);
export const lossOf = (bill: Bill) => excessOf(bill) - overpaidOf(bill);
const owedOf = (bill: Bill) =>
  bill.state === 'counted' ? bill.rent - bill.deduction - bill.paid + lossOf(bill) : 0;

export const signedYuan = (fen: number) => (fen < 0 ? `-${yuanOf(-fen)}` : yuanOf(fen));

export interface Posting {
  readonly bill: Bill;
  readonly partnerOrgId: string;
  readonly projectCompanyId: string;
  readonly figure: Figure;
  readonly fen: number;
}

export class Books {
  readonly bills: Bill[] = [];
  /** The figures that have had an amount, in any month. */
  readonly used = new Set<Figure>();
  #postings: Posting[] = [];

  post(bill: Bill, figure: Figure, fen: number): void {
    const { partnerOrgId } = bill.station;
    const { projectCompanyId } = bill;
    if (fen === 0) return;
    this.#postings.push({ bill, partnerOrgId, projectCompanyId, figure, fen });
    this.used.add(figure);
  }

  move(station: Station, projectCompanyId: string): void {
    station.projectCompanyId = projectCompanyId;
    for (const bill of this.bills.filter((one) => one.station === station)) this.moveIfUnpaid(bill);
  }

  moveIfUnpaid(bill: Bill): void {
    const { projectCompanyId } = bill.station;
    if (bill.paid > 0 || bill.paidByOrders > 0 || bill.projectCompanyId === projectCompanyId) return;
    this.post(bill, 'moved', -owedOf(bill));
    bill.projectCompanyId = projectCompanyId;
    this.post(bill, 'moved', owedOf(bill));
  }

  /** @returns the postings of the month that has ended */
  endMonth(): Posting[] {
    for (const bill of this.bills) {
      this.post(bill, 'closing', owedOf(bill));
      this.post(bill, 'overpaid', overpaidOf(bill));
      if (bill.state === 'counted') this.post(bill, 'frozen', bill.freeze);
      else this.post(bill, bill.state, bill.rent);
    }
    const ended = this.#postings;
    this.#postings = [];
    for (const bill of this.bills) this.post(bill, 'opening', owedOf(bill));
    return ended;
  }

  get unusedFigures(): Figure[] {
    return FIGURES.filter((figure) => !this.used.has(figure));
  }
}

export function sumPostings(postings: readonly Posting[]): Record<Figure, string> {
  return figuresFrom((name) =>
    signedYuan(postings.reduce((sum, { figure, fen }) => sum + (figure === name ? fen : 0), 0)),
  );
}
