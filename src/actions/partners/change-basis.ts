/** Works out what a new basis of payment would do, before it is set (AMT-2). */
import type { BasisChange, PaymentBasis } from '../../domain/ledger/payment-terms.ts';
import { amount } from '../../domain/money.ts';
import { addMonths, FIRST_BILL_MONTH } from '../../domain/month.ts';
import { RefusedError, unconfirmed } from '../../errors/errors.ts';
import type { Db } from '../../store/db.ts';
import { findLastCommittedMonth, listUnproposedRents } from '../../store/partners/payment-terms.ts';

const STATIONS_SHOWN = 20;

export interface WantedBasis {
  readonly paymentBasis: PaymentBasis;
  /** Default: the earliest month that is allowed. */
  readonly paymentBasisFrom?: string | null | undefined;
  /** The `withheld.amount` that the admin saw. */
  readonly withheldRent?: string | undefined;
}

/** @throws RefusedError `BASIS_TOO_EARLY` */
export async function previewBasisChange(db: Db, partnerOrgId: string, wanted: WantedBasis) {
  const lastMonth = await findLastCommittedMonth(db, partnerOrgId);
  const earliestMonth = lastMonth === null ? null : addMonths(lastMonth, 1);
  const fromMonth = wanted.paymentBasisFrom ?? earliestMonth;
  if (lastMonth !== null && fromMonth! <= lastMonth)
    throw new RefusedError('conflict', 'BASIS_TOO_EARLY', {
      en:
        `The partner has a payment or an order for ${lastMonth}. A new payment ` +
        `basis can apply from ${earliestMonth} at the earliest.`,
      zh: `该合作方 ${lastMonth} 账期已有付款或付款单。新的付款依据最早可从 ${earliestMonth} 账期起适用。`,
    });
  // Only a later proposal can pay out withheld rent, and with the basis RENT there is none.
  const endsProposals = wanted.paymentBasis === 'RENT' && fromMonth !== null;
  const rows = endsProposals ? await listUnproposedRents(db, partnerOrgId, fromMonth, STATIONS_SHOWN) : [];
  return {
    earliestMonth,
    fromMonth,
    withheld: { stations: Number(rows[0]?.allStations ?? 0), amount: rows[0]?.allAmount ?? '0.00' },
    largest: rows.map(({ allStations: _stations, allAmount: _amount, ...station }) => station),
  };
}

/** @throws RefusedError `BASIS_TOO_EARLY`, `WITHHELD_RENT` */
export async function planBasisChange(
  db: Db,
  partnerOrgId: string,
  wanted: WantedBasis,
): Promise<BasisChange> {
  const { fromMonth, withheld } = await previewBasisChange(db, partnerOrgId, wanted);
  if (withheld.stations > 0 && !amount(withheld.amount).equals(amount(wanted.withheldRent)))
    throw unconfirmed(
      'WITHHELD_RENT',
      {
        en:
          `Accumulated unpaid rent of ${withheld.amount} would have no bill through which it can be paid. ` +
          'Ask the partner to propose that rent first, or confirm this amount (withheldRent).',
        zh: `累计未付租金 ${withheld.amount} 元将没有账单可以支付。请先让合作方将其列入拟付租金，或确认该金额（withheldRent）。`,
      },
      { withheldRent: withheld.amount },
      { withheldRent: withheld.amount },
    );
  return { basis: wanted.paymentBasis, fromMonth: fromMonth ?? FIRST_BILL_MONTH };
}
