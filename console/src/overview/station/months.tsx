/** Twelve months of a roof. Each month is shown from the partner that had the station then, or from several (ROF-1). */
import { useQueries } from '@tanstack/react-query';
import { Empty, Flex } from 'antd';
import { type Roof, type StationMonths, showStationMonthsOptions } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { LoadingFailed } from '../../parts/loaded.tsx';
import { useTexts } from '../../texts/language.ts';
import { Month } from './month.tsx';
import { hasHistory } from './month-history.tsx';
import { Paging } from './paging.tsx';

/**
 * @param answer the months of the mapping in the address
 * @param roof undefined while it is loaded, or if the mapping has no platform station
 */
export function Months({ answer, roof }: { answer: StationMonths; roof: Roof | undefined }) {
  const { passbook: words, today } = useTexts();
  const formats = useFormats();
  const stationIds = new Set(roof?.periods.map(({ stationId }) => stationId));
  stationIds.delete(answer.station.stationId);
  const to = answer.months[0]!.month;
  const others = useQueries({
    queries: [...stationIds].map((stationId) =>
      showStationMonthsOptions({ path: { stationId }, query: { to } }),
    ),
  });
  const failed = others.find(({ isError }) => isError);
  const answers = [answer, ...others.flatMap(({ data }) => data ?? [])];
  return (
    <Flex vertical gap={14}>
      {failed === undefined ? null : <LoadingFailed error={failed.error} retry={() => failed.refetch()} />}
      {answer.isRecalculating ? <div className="soft">{today.recalculating}</div> : null}
      <div className="months" aria-busy={others.some(({ isPending }) => isPending)}>
        {to < answer.firstMonth ? (
          <Empty
            description={words.beginsIn(formats.month(answer.firstMonth))}
            image={Empty.PRESENTED_IMAGE_SIMPLE}
          />
        ) : null}
        {answer.months.flatMap(({ month: listed }, index) => {
          const all = answers.map(({ station, months }) => ({ station, month: months[index]! }));
          const shown = all.filter(
            ({ month }) =>
              month.expected || month.passbook !== null || hasHistory(month) || month.notes.length > 0,
          );
          return (shown.length === 0 && listed >= answer.firstMonth ? all.slice(0, 1) : shown).map(
            ({ station, month }, position) => (
              <Month
                key={`${month.month} ${station.stationId}`}
                month={month}
                station={station}
                headingId={position === 0 ? month.month : `${month.month}-${station.stationId}`}
                namesPartner={stationIds.size > 0 && shown.length > 0}
              />
            ),
          );
        })}
      </div>
      <Paging answer={answer} />
    </Flex>
  );
}
