/** SQL for the term `paysToPayees`: which bank account a bill lacks to be paid (PYT-2). */

import { PartnerTable, StationMappingTable } from '../../entities/partner.ts';
import { payeeStatusOf, payingStatusOf } from '../../payees/in-force.ts';
import { alias, type Statement, sql } from '../../statement.ts';
import { companyIdOf } from '../../stations/periods.ts';

const mapping = alias(StationMappingTable, 'gap_mapping');
const partner = alias(PartnerTable, 'gap_partner');

export interface BillPlace {
  /** With a value instead of a column, MySQL reads the term once for the whole statement. */
  readonly partner: Statement;
  readonly station: Statement;
  readonly month: Statement;
}

export function paysToPayees(partnerOrgId: Statement): Statement {
  return sql`((SELECT ${partner.paysToPayees} FROM ${partner} WHERE ${partner.partnerOrgId} = ${partnerOrgId}) = 1)`;
}

export function companyIdAt(place: BillPlace): Statement {
  return ofMapping(place, companyIdOf(mapping, place.month));
}

function ofMapping(place: BillPlace, value: Statement): Statement {
  return sql`(SELECT ${value} FROM ${mapping.by('uk_mapping_partner_platform')}
    WHERE ${mapping.partnerOrgId} = ${place.partner} AND ${mapping.platformStationId} = ${place.station})`;
}

/** An `AccountGap`, or null if both accounts in force are approved. It does not ask for the partner's term. */
export function gapOfAccounts(place: BillPlace): Statement {
  const company = companyIdOf(mapping, place.month);
  // Both branches give the same status. The usual one has a plain column as its key, which is faster.
  const paying = sql`IF(${company} = ${mapping.projectCompanyId}, ${payingStatusOf(mapping.projectCompanyId)},
    ${payingStatusOf(company)})`;
  return sql`CASE COALESCE(${payeeStatusOf(place.station, place.month)}, 'NONE')
    WHEN 'NONE' THEN 'NO_PAYEE' WHEN 'WAITING' THEN 'PAYEE_WAITING'
    WHEN 'APPROVED' THEN CASE COALESCE(${ofMapping(place, paying)}, 'NONE')
      WHEN 'NONE' THEN 'NO_PAYING_ACCOUNT' WHEN 'WAITING' THEN 'PAYING_ACCOUNT_WAITING'
      WHEN 'APPROVED' THEN NULL ELSE 'PAYING_ACCOUNT_HELD' END
    ELSE 'PAYEE_HELD' END`;
}

/** An `AccountGap`, or null. For a partner without the term, no account is read. */
export function accountGapOf(place: BillPlace): Statement {
  return sql`IF(${IS_TERM_IN_USE} AND ${paysToPayees(place.partner)}, ${gapOfAccounts(place)}, NULL)`;
}

/** MySQL runs this once, so it saves all look-ups in a company that does not use the term. */
const IS_TERM_IN_USE = sql`(SELECT MAX(${partner.paysToPayees}) FROM ${partner}) = 1`;
