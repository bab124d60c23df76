/** Gives the roofs of a partner their payees, and their company its paying account (PYT-1). All numbers are invented. */
import { approveAccount } from '../../src/actions/payees/decide-accounts.ts';
import { ADMIN_API, listAll, WANG } from './payment-api.ts';
import type { World } from './world.ts';

export interface ExamplePayee {
  readonly platformStationNo: string;
  readonly household: string;
  readonly accountNo: string;
  /** The payee is left for the visitor to approve. */
  readonly waits: boolean;
}

const BANK_NAME = '示例农村商业银行齐河支行';
const PAYING_ACCOUNT_NO = '990000371425000017';

/** Accounts that exist already stay, so that a second run keeps what a visitor has changed. */
export async function enterExampleAccounts(
  { admin, store }: World,
  projectCompanyId: string,
  payees: readonly ExamplePayee[],
): Promise<void> {
  const enter = async (filter: string, path: string, details: object, waits: boolean) => {
    if ((await listAll(admin, `bank-accounts?${filter}`)).length > 0) return;
    const { id } = await admin.post<{ id: string }>(`${ADMIN_API}/${path}`, {
      ...details,
      bankName: BANK_NAME,
    });
    // The admin token cannot approve, because it names no person.
    if (!waits) await approveAccount(store, id, { actor: WANG, reason: null, acceptedWarnings: [] });
  };
  const { projectCompanyName: holder } = await admin.get<{ projectCompanyName: string }>(
    `${ADMIN_API}/project-companies/${projectCompanyId}`,
  );
  const path = `project-companies/${projectCompanyId}/paying-accounts`;
  await enter(`projectCompanyId=${projectCompanyId}`, path, { holder, accountNo: PAYING_ACCOUNT_NO }, false);
  for (const { platformStationNo, household, accountNo, waits } of payees) {
    const [station] = await listAll<{ platformStationId: string }>(
      admin,
      `own-stations?search=${platformStationNo}`,
    );
    const id = station!.platformStationId;
    await enter(
      `platformStationId=${id}`,
      `own-stations/${id}/payees`,
      { holder: household, accountNo },
      waits,
    );
  }
}
