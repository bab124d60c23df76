/** Moves the station's page by twelve months. */
import { LeftOutlined, RightOutlined } from '@ant-design/icons';
import { Button, Flex } from 'antd';
import { addMonths, earlierMonth, FIRST_BILL_MONTH, laterMonth } from '../../../../src/domain/month.ts';
import type { StationMonths } from '../../api/client.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { useTexts } from '../../texts/language.ts';

export function Paging({ answer: { months, firstMonth, lastMonth } }: { answer: StationMonths }) {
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
        {words.active(
          formats.month(newest < firstMonth ? oldest : laterMonth(oldest, firstMonth)),
          formats.month(newest),
        )}
      </span>
      {oldest <= firstMonth && firstMonth > FIRST_BILL_MONTH ? (
        <span className="soft">{words.booksBegin(formats.month(firstMonth))}</span>
      ) : null}
      <Flex gap={8}>
        <Button
          size="small"
          disabled={oldest <= firstMonth}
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
