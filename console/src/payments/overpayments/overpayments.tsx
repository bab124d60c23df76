/** How a selection and a month show overpayments. They come from the owners' accounts (OVP-1). */
import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { besideReason, totalOf } from '../../../../src/domain/owed/balances.ts';
import { showOwnerBalanceSumsOptions, showStationAccountsOptions } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { LinkButton } from '../../parts/link-button.tsx';
import { StateTag } from '../../parts/state-tag.tsx';
import { useTexts } from '../../texts/language.ts';

/** Says what to do before the submit or the approval, and leads to the partner's overpayments. */
export function OverpaidTotal({
  partnerOrgId,
  isSubmitted,
}: {
  partnerOrgId: string;
  isSubmitted?: boolean;
}) {
  const { overpayments: words } = useTexts();
  const formats = useFormats();
  const total = useQuery(showOwnerBalanceSumsOptions({ query: { partnerOrgId } })).data?.byReason
    .BILL_OVERPAID;
  if (total === undefined) return null;
  return (
    <Alert
      type="warning"
      showIcon
      title={words.total(formats.money(besideReason('BILL_OVERPAID', total)))}
      description={isSubmitted ? words.inApproval : words.inSelection}
      action={
        <LinkButton to={`/owner-balances?reason=BILL_OVERPAID&partnerOrgId=${partnerOrgId}`}>
          {words.show}
        </LinkButton>
      }
    />
  );
}

export function OverpaidAtStation({ amount }: { amount: string | null }) {
  const { overpayments: words } = useTexts();
  const formats = useFormats();
  return amount === null ? null : <StateTag tone="warn">{words.atStation(formats.money(amount))}</StateTag>;
}

/** The amount by which this bill is overpaid, or null. */
export function useOpenOverpayment(
  platformStationId: string | null,
  partnerBillId: string | undefined,
): string | null {
  const path = { id: platformStationId ?? '' };
  const { data } = useQuery({ ...showStationAccountsOptions({ path }), enabled: platformStationId !== null });
  const openItems = (data?.accounts ?? [])
    .flatMap((account) => account.parts)
    .filter((item) => item.reason === 'BILL_OVERPAID' && item.partnerBillId === partnerBillId);
  return openItems.length === 0 ? null : besideReason('BILL_OVERPAID', totalOf(openItems));
}
