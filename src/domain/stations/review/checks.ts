/**
 * The checks that compare a ledger's rows with the books, in their order. Each sees a row as the answers to the earlier
 * ones leave it. A new check is a `RoofCheck` and a line here (CHG-1).
 */

import { assignCard, checkCardOfPayee, checkReplacedCard } from './card-checks.ts';
import { checkCompany } from './companies.ts';
import { checkDetails, keepFurtherPhones } from './details.ts';
import { checkLease, checkPaidMonths, endStoredLease } from './lease-checks.ts';
import { checkMappingTerms } from './mapping-terms.ts';
import { refuseMisplacedNumbers } from './misplaced-numbers.ts';
import {
  checkCardOfOtherOwner,
  checkOwner,
  keepPresentOwner,
  refuseTwoOwners,
  settleOwner,
} from './owner-checks.ts';
import type { RoofCheck } from './roof-check.ts';

export interface LedgerChecks {
  /** For every row. A row that they refuse is not compared further. */
  readonly first: readonly RoofCheck[];
  /** For the rows that describe their roof, which a price step or a row with shifted cells does not. */
  readonly rest: readonly RoofCheck[];
}

export const STATION_CHECKS: LedgerChecks = {
  first: [refuseTwoOwners, refuseMisplacedNumbers],
  rest: [
    checkOwner,
    checkCardOfOtherOwner,
    settleOwner,
    keepPresentOwner,
    assignCard,
    checkReplacedCard,
    checkCompany,
    checkDetails,
    keepFurtherPhones,
    checkMappingTerms,
    endStoredLease,
    checkLease,
    checkPaidMonths,
  ],
};

export const MAPPING_CHECKS: LedgerChecks = { first: [], rest: [checkCompany, checkMappingTerms] };
export const RENT_PLAN_CHECKS: LedgerChecks = {
  first: [],
  rest: [checkLease, checkPaidMonths],
};
export const PAYEE_CHECKS: LedgerChecks = { first: [], rest: [checkCardOfPayee] };
