/** Stores the results of the check of proposals, and approvals (AMT-4, AMT-5). The caller holds the stations' guards. */
import type { ProposalApproval } from '../../domain/ledger/earned-sums.ts';
import type { ProposalResult } from '../../domain/ledger/proposal-check.ts';
import type { Db } from '../db.ts';
import { PartnerBill } from '../entities/income.ts';
import { StationMappingTable } from '../entities/partner.ts';
import { alias, assign, sql } from '../statement.ts';
import { jsonOrNull } from '../text-in-sql.ts';

const bill = alias(PartnerBill, 'b');
const mapping = alias(StationMappingTable, 'm');

export async function writeProposalChecks(
  db: Db,
  results: readonly { readonly partnerBillId: string; readonly result: ProposalResult | null }[],
): Promise<void> {
  for (const [result, group] of Map.groupBy(results, (one) => one.result))
    await db.changeExactly(
      group.length,
      'writing checks of proposals',
      sql`UPDATE ${bill.by('PRIMARY')} SET ${assign(bill, { proposalCheck: result })}
           WHERE ${bill.id} IN (${group.map(({ partnerBillId }) => partnerBillId)})`,
    );
}

/** @param approval null ends the bill's approval */
export async function writeProposalApproval(
  db: Db,
  partnerBillId: string,
  approval: ProposalApproval | null,
): Promise<void> {
  await db.changeExactly(
    1,
    'writing the approval of a proposal',
    sql`UPDATE ${bill} SET ${bill.proposalApproval} = ${jsonOrNull(approval)}, ${bill.updateTime} = NOW(3)
         WHERE ${bill.id} = ${partnerBillId}`,
  );
}

export async function addToOpeningBalance(
  db: Db,
  partnerOrgId: string,
  stationId: string,
  added: string,
): Promise<void> {
  await db.changeExactly(
    1,
    'changing an opening balance',
    sql`UPDATE ${mapping} SET ${mapping.openingBalance} = ${mapping.openingBalance} + CAST(${added} AS DECIMAL(20, 2)),
               ${mapping.stateVersion} = ${mapping.stateVersion} + 1, ${mapping.updateTime} = NOW(3)
         WHERE ${mapping.partnerOrgId} = ${partnerOrgId} AND ${mapping.platformStationId} = ${stationId}`,
  );
}
