/** Moves the station's page by twelve months. */
import { LeftOutlined, RightOutlined } from '@ant-design/icons';
import { Button, Flex } from 'antd';
import { addMonths, earlierMonth, FIRST_BILL_MONTH } from '../../../../src/domain/month.ts';
import type { StationMonths } from '../../api/client.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { useTexts } from '../../texts/language.ts';

export function Paging({ answer: { months, lastMonth } }: { answer: StationMonths }) {
  const { station: words } = useTexts();
  const formats = useFormats();
  const [, change] = useFilters(['to']);
  // The months come newest first.
  const oldest = months.at(-1)!.month;
  const newest = months[0]!.month;
  const newestOfNextPage = earlierMonth(addMonths(newest, months.length), lastMonth);
  return (
    <Flex gap={8} align="center" justify="space-between" wrap>
      <span className="soft" role="status">
        {words.active(formats.month(oldest), formats.month(newest))}
      </span>
      <Flex gap={8}>
        <Button
          size="small"
          disabled={oldest <= FIRST_BILL_MONTH}
          onClick={() => change({ to: addMonths(oldest, -1) })}
        >
          <LeftOutlined aria-hidden="true" /> {words.earlier}
        </Button>
        <Button size="small" disabled={newest >= lastMonth} onClick={() => change({ to: newestOfNextPage })}>
          {words.later} <RightOutlined aria-hidden="true" />
        </Button>
      </Flex>
    </Flex>
  );
}
