/** Says which rent stays owed if a mapping ends with this month, and which is paid beyond it (HAP-9, HAP-11). */
import { useQuery } from '@tanstack/react-query';
import { Alert, Flex, Skeleton } from 'antd';
import { previewMappingEnd } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { Refusal } from '../parts/refusal.tsx';
import { useTexts } from '../texts/language.ts';

interface Props extends Record<'partnerOrgId' | 'partnerStationNo' | 'activeToMonth', string> {
  /** Another partner takes the station over, so the lease goes on. */
  readonly isHandOver?: boolean;
}

export function LeftUnpaid({ isHandOver = false, ...body }: Props) {
  const { leftUnpaid: words } = useTexts().mappingForms;
  const { stationPlan } = useTexts();
  const formats = useFormats();
  const { data, error } = useQuery({
    queryKey: ['mapping end', body],
    queryFn: async ({ signal }) => (await previewMappingEnd({ body, signal, throwOnError: true })).data,
    gcTime: 0,
  });
  if (error !== null) return <Refusal error={error} />;
  if (data === undefined) return <Skeleton active title={false} paragraph={{ rows: 1 }} />;
  const [oldest] = data.months;
  const { amount, months } = data.paidBeyondEnd;
  return (
    <Flex vertical gap={8}>
      {oldest === undefined ? (
        <Alert type="success" showIcon title={words.none} />
      ) : (
        <Alert
          type="warning"
          showIcon
          title={words.some(formats.money(data.unpaid), formats.month(oldest))}
          description={data.unasked === '0.00' ? null : words.unasked(formats.money(data.unasked))}
        />
      )}
      {months.length === 0 ? null : (
        <Alert
          type="warning"
          showIcon
          title={stationPlan.beyondEnd.paid(formats.money(amount), formats.months(months))}
          description={isHandOver ? words.handedOver : words.decideAfterwards}
        />
      )}
    </Flex>
  );
}
