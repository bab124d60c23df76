/** How a paying account's template divides transfers into batches (TRF-2). The payment list and its preview share this. */
import { type Branch, isSameBank } from '../../payees/banks.ts';
import { BATCH_TRANSFERS_MAX, type TemplateLayout } from './bank-template.ts';

export interface Batching {
  readonly transfersMax: number;
  readonly splitsByBank: boolean;
}

export function batchingOf(layout: TemplateLayout | null): Batching {
  return {
    transfersMax: layout?.transfersMax ?? BATCH_TRANSFERS_MAX,
    splitsByBank: layout?.splitsByBank ?? false,
  };
}

export function payeeBanksOf(payee: Branch, payer: Branch): 'OWN' | 'OTHER' {
  return isSameBank(payee, payer) ? 'OWN' : 'OTHER';
}
