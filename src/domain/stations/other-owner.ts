/**
 * A station that has bills or a payee gets another owner or project company only through its history, where the caller says whether
 * it is a sale or a correction (STN-8). A plain change would give the seller's unpaid months to the buyer.
 */
import type { StationRefusal } from './station.ts';

interface Named {
  readonly householdName: string | null;
}

/**
 * Whether our records name somebody else. A station's first name replaces nobody, and neither does a name that replaces
 * one that only the partner has pushed.
 * @param name null removes the name
 */
export function isOtherOwner(name: string | null, station: Named, mappings: readonly Named[]): boolean {
  return (mappings.length === 0 ? [station] : mappings)
    .map(({ householdName }) => householdName ?? station.householdName)
    .some((shown) => shown !== null && shown !== name);
}

export function otherOwner({ id, stationNo }: { id: string; stationNo: string }): StationRefusal {
  const route = `POST /own-stations/${id}/history`;
  return {
    kind: 'conflict',
    code: 'OTHER_OWNER',
    message: {
      en:
        `Station ${stationNo} has bills, a payee or a recorded change, so its owner cannot simply be replaced. On the ` +
        'household’s page, use “Sale, death or card” for a sale, or “Move or correct” for a mistake. An API client ' +
        `reports a sale with POST /own-stations/${id}/household-events, and corrects a mistake with ${route}.`,
      zh:
        `电站 ${stationNo} 已有账单、收款账户或变更记录，不能直接更换户主。请在农户页面用“过户／去世／换卡”登记过户，或用“划转／更正”更正错误。` +
        `程序申报过户请调用 POST /own-stations/${id}/household-events，更正错误请调用 ${route}。`,
    },
  };
}

export function otherCompany({ id, stationNo }: { id: string; stationNo: string }): StationRefusal {
  const route = `POST /own-stations/${id}/history`;
  return {
    kind: 'conflict',
    code: 'OTHER_COMPANY',
    message: {
      en:
        `Station ${stationNo} has bills, a payee or a recorded change, so its project company cannot simply be replaced. On ` +
        `the household’s page, use “Move or correct”. An API client sends ${route} with the subject COMPANY, and ` +
        'the action NEW for a move or CORRECT for a mistake.',
      zh:
        `电站 ${stationNo} 已有账单、收款账户或变更记录，不能直接更换项目公司。请在农户页面使用“划转／更正”。` +
        `程序请调用 ${route}，subject 为 COMPANY，划转时 action 为 NEW，更正时为 CORRECT。`,
    },
  };
}
