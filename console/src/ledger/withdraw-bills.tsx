/** Withdraws the partner's bill of a month, or ours (UND-5). */

import { Flex } from 'antd';
import { type Difference, withdrawBill } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';

export function WithdrawBills({ difference }: { difference: Difference }) {
  const { undo: words } = useTexts();
  const formats = useFormats();
  const { partnerOrgId, platformStationId, billYearMonth, householdName, partnerStationNo } = difference;
  const bills = [
    { side: 'PARTNER', id: difference.partnerBillId, rent: difference.partnerRent },
    { side: 'PLATFORM', id: difference.platformBillId, rent: difference.platformRent },
  ] as const;
  if (!useHasRole('clerk') || difference.paidAmount !== '0.00') return null;
  return (
    <Flex gap={8} wrap style={{ marginTop: 8 }}>
      {bills
        .filter(({ id }) => id !== null)
        .map(({ side, rent }) => (
          <ActionButton
            key={side}
            role="clerk"
            label={words.withdraw[side]}
            button={{ size: 'small' }}
            reason="required"
            successText={words.withdrawn}
            about={
              <>
                <strong>
                  {[partnerStationNo, householdName, billYearMonth, formats.money(rent)]
                    .filter(Boolean)
                    .join(' · ')}
                </strong>
                <div>{words.withdrawAbout[side]}</div>
              </>
            }
            run={(reason) =>
              withdrawBill({
                body: { side, partnerOrgId, platformStationId: platformStationId!, billYearMonth, reason },
                throwOnError: true,
              })
            }
          />
        ))}
    </Flex>
  );
}
