/**
 * Shows the rent that was paid beyond the end of a lease or mapping, and the next step towards one verdict for these
 * months: end the plan, remove our own bills, and then decide (HAP-11).
 */
import { useQuery } from '@tanstack/react-query';
import { Alert, Flex } from 'antd';
import type { ReactNode } from 'react';
import { rowsBefore } from '../../../src/domain/rent-plans/rent-plan.ts';
import {
  changePlatformBills,
  listPartnerBillsOptions,
  type PartnerBill,
  showPaidBeyondEndOptions,
  showRentPlanOptions,
  type UndecidedBeyondEnd,
} from '../api/client.ts';
import { pollIf } from '../api/poll.ts';
import { useFormats } from '../formats.ts';
import { takesVerdict, VerdictButton } from '../ledger/verdict-button.tsx';
import { ActionButton } from '../parts/action-button.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { useTexts } from '../texts/language.ts';
import { ChangePlan } from './station-plan.tsx';

const COMPARED_WITHIN_MS = 1_500;
/** The API's limit for one page. Further months are decided in a second round. */
const BILLS_AT_ONCE = 200;

interface StepProps {
  readonly platformStationId: string;
  readonly items: UndecidedBeyondEnd['items'];
}

export function BeyondEndNotice({ platformStationId }: { platformStationId: string }): ReactNode {
  const { beyondEnd: words } = useTexts().stationPlan;
  const formats = useFormats();
  const { data } = useQuery(showPaidBeyondEndOptions({ path: { id: platformStationId } }));
  if (data === undefined || data.items.length === 0) return null;
  const withOurBill = data.items.filter((one) => one.hasOurBill);
  const months = formats.months(data.items.map((one) => one.billYearMonth));
  return (
    <Alert
      type="warning"
      showIcon
      title={words.paid(formats.money(data.amount), months)}
      description={
        <Flex vertical gap={8} align="start">
          {withOurBill.length === 0 ? (
            <Verdict platformStationId={platformStationId} items={data.items} />
          ) : (
            <OurBills platformStationId={platformStationId} items={withOurBill} />
          )}
        </Flex>
      }
    />
  );
}

/** The plan removes the bills that it has generated. Bills that were sent or imported are removed afterwards. */
function OurBills({ platformStationId, items }: StepProps): ReactNode {
  const { beyondEnd: words } = useTexts().stationPlan;
  const formats = useFormats();
  const query = useQuery(showRentPlanOptions({ path: { id: platformStationId } }));
  const firstDay = `${items[0]!.billYearMonth}-01`;
  const remove = async (reason: string) => {
    for (const [partnerOrgId, own] of Map.groupBy(items, (one) => one.partnerOrgId)) {
      const deletions = own.map(({ billYearMonth }) => ({ platformStationId, billYearMonth }));
      await changePlatformBills({ body: { partnerOrgId, deletions, reason }, throwOnError: true });
    }
  };
  return (
    <Loaded query={query}>
      {(plan) =>
        plan.rows.some(({ lastDay }) => lastDay >= firstDay) ? (
          <>
            <span>{words.planRuns}</span>
            <ChangePlan
              id={platformStationId}
              plan={plan}
              preset={{ label: words.endPlan, rows: rowsBefore(plan.rows, firstDay) }}
            />
          </>
        ) : (
          <>
            <span>{words.oursRemain}</span>
            <ActionButton
              role="clerk"
              label={words.removeOurs}
              about={words.removeAbout(formats.months(items.map((one) => one.billYearMonth)))}
              reason="required"
              button={{ size: 'small' }}
              run={remove}
            />
          </>
        )
      }
    </Loaded>
  );
}

function Verdict({ platformStationId, items }: StepProps): ReactNode {
  const { beyondEnd: words } = useTexts().stationPlan;
  const itemOf = ({ partnerOrgId, billYearMonth }: PartnerBill) =>
    items.find((one) => one.partnerOrgId === partnerOrgId && one.billYearMonth === billYearMonth);
  // The bills are compared with the changed bills of ours in the background.
  const isBehind = (bill: PartnerBill) => itemOf(bill)?.isWhole && bill.comparison?.status === 'MATCHED';
  const query = useQuery({
    ...listPartnerBillsOptions({
      query: {
        platformStationId,
        monthFrom: items[0]!.billYearMonth,
        verification: 'NOT_VERIFIED',
        limit: BILLS_AT_ONCE,
      },
    }),
    staleTime: 0,
    refetchInterval: (polled) => pollIf(polled, polled.state.data?.items.some(isBehind), COMPARED_WITHIN_MS),
  });
  return (
    <Loaded query={query}>
      {(page) => {
        const bills = page.items.filter((bill) => itemOf(bill) && takesVerdict(bill)).toReversed();
        if (bills.some(isBehind)) return <span>{words.comparing}</span>;
        return (
          <>
            <span>{words.verdictNeeded}</span>
            {bills.length === 0 ? null : (
              <VerdictButton bills={bills} label={words.decide} button={{ size: 'small', type: 'primary' }} />
            )}
          </>
        );
      }}
    </Loaded>
  );
}
