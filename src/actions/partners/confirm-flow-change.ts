/** Refuses a change of who pays a partner's households until an admin has confirmed the money that it affects (FLW-1). */
import { isDeepStrictEqual } from 'node:util';
import { amount } from '../../domain/money.ts';
import type { PaymentFlow } from '../../domain/partners/partner.ts';
import { OPEN_ORDER_STEPS } from '../../domain/payments/orders/order-step.ts';
import { joinSentences, type Text } from '../../domain/text.ts';
import { RefusedError, unconfirmed } from '../../errors/errors.ts';
import type { Db } from '../../store/db.ts';
import { listOrders } from '../../store/payments/session-and-order-lists.ts';
import { previewFlowChange } from './preview-flow-change.ts';

const ORDERS_NAMED_MAX = 5;

type Unsettled = Readonly<Record<'ownersOwe' | 'mayOwe' | 'mayBeOverpaid', string>>;

/** The sums of `previewFlowChange` that the admin saw. */
export interface SeenFlowChange {
  readonly affectedRent?: string | undefined;
  readonly unsettled?: Unsettled | undefined;
}

/**
 * @param wanted differs from the partner's present flow
 * @throws RefusedError `OPEN_ORDERS`, `FLOW_AFFECTS_MONEY`
 */
export async function requireConfirmedFlow(
  db: Db,
  partnerOrgId: string,
  wanted: PaymentFlow | null,
  seen: SeenFlowChange,
): Promise<void> {
  if (wanted !== 'ENABLED') await refuseOpenOrders(db, partnerOrgId);
  // While the flow is undecided, all rent stays listed and none is paid.
  if (wanted === null) return;
  const preview = await previewFlowChange(db, partnerOrgId, wanted, () => {});
  const unsettled = { ownersOwe: preview.ownersOwe, ...preview.undecided };
  const asksRent = preview.stations > 0;
  const asksUnsettled =
    wanted === 'DISABLED' && Object.values(unsettled).some((sum) => !amount(sum).isZero());
  const lacksRent = asksRent && seen.affectedRent !== preview.amount;
  const lacksUnsettled = asksUnsettled && !isDeepStrictEqual(seen.unsettled, unsettled);
  if (!lacksRent && !lacksUnsettled) return;

  const texts = [asksRent ? RENT_TEXTS[wanted](preview.amount) : [], asksUnsettled ? UNSETTLED : []].flat();
  const detail = joinSentences(texts);
  throw unconfirmed('FLOW_AFFECTS_MONEY', detail, {
    ...(asksRent && { affectedRent: preview.amount }),
    ...(asksUnsettled && { unsettled }),
  });
}

/** A transfer that fails after the change could not be paid again. */
async function refuseOpenOrders(db: Db, partnerOrgId: string): Promise<void> {
  const { items } = await listOrders(
    db,
    { partnerOrgId, status: null, stationSelection: null, steps: OPEN_ORDER_STEPS },
    { beforeId: null, limit: ORDERS_NAMED_MAX },
  );
  if (items.length === 0) return;
  const numbers = items.map(({ orderNo }) => orderNo);
  throw new RefusedError('conflict', 'OPEN_ORDERS', {
    en: `Finish or void the partner’s open payment orders first: ${numbers.join(', ')}.`,
    zh: `请先完成或作废该合作方未完结的付款单：${numbers.join('、')}。`,
  });
}

const RENT_TEXTS: Readonly<Record<PaymentFlow, (rent: string) => Text>> = {
  ENABLED: (rent) => ({
    en: `We would pay rent of ${rent} that the partner may have paid already. Import its payments as earlier payments first, or confirm this amount.`,
    zh: `我方将支付租金 ${rent} 元，而合作方可能已经付过。请先将其付款作为历史付款导入，或确认该金额。`,
  }),
  DISABLED: (rent) => ({
    en: `Unpaid rent of ${rent} would no longer be listed as owed. Pay it first, or confirm that the partner pays this amount.`,
    zh: `未付租金 ${rent} 元将不再列为应付。请先付款，或确认该金额由合作方支付。`,
  }),
};

const UNSETTLED: Text = {
  en: 'Owners have debts, or paid bills await a verdict. Settle these while we still pay, or confirm their sums.',
  zh: '尚有户主欠款，或已付账单有待核对。请在我方仍负责付款时处理，或确认这些金额。',
};
