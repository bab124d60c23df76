/**
 * The money that has moved for a roof: each year's total for each owner, and the sheet of one owner (ROF-3). In the
 * address, `owner` and `year` choose the sheet.
 */
import { PrinterOutlined } from '@ant-design/icons';
import { Alert, Button, Card, Empty, Flex, Select, Table } from 'antd';
import { Link } from 'react-router';
import type { Roof } from '../../api/client.ts';
import { useFilters } from '../../filters.ts';
import { unmatchedResultsPath } from '../../links.ts';
import { Amount } from '../../parts/amount.tsx';
import { withHeadingsInCells } from '../../parts/record-table.tsx';
import { useTexts } from '../../texts/language.ts';
import { OwnerSheet, useOwnerMonths } from './owner-sheet.tsx';

const ALL_YEARS = 'all';

type Total = Roof['years'][number];

export function Transfers({ roof }: { roof: Roof }) {
  const { roof: words, unmatched } = useTexts();
  return (
    <Flex vertical gap={14}>
      {roof.openResults === 0 ? null : (
        <Alert
          type="warning"
          showIcon
          title={words.openResults(roof.openResults)}
          action={<Link to={unmatchedResultsPath()}>{unmatched.handle}</Link>}
        />
      )}
      {roof.years.length + roof.failedTransfers.length === 0 ? (
        <Card>
          <Empty description={words.noTransfers} image={Empty.PRESENTED_IMAGE_SIMPLE} />
        </Card>
      ) : (
        <ChosenSheet roof={roof} />
      )}
    </Flex>
  );
}

function ChosenSheet({ roof }: { roof: Roof }) {
  const { roof: words } = useTexts();
  const monthsOf = useOwnerMonths();
  const [filters, change] = useFilters(['owner', 'year']);
  const ownerWithId = (id: string | undefined) => roof.owners.find(({ ownerId }) => ownerId === id);
  const owner =
    ownerWithId(filters.owner) ?? ownerWithId((roof.years.at(-1) ?? roof.failedTransfers.at(-1)!).ownerId)!;
  const isOwners = ({ ownerId }: { ownerId: string }) => ownerId === owner.ownerId;
  const years = [
    ...new Set(
      [...roof.years, ...roof.offsets, ...roof.failedTransfers].filter(isOwners).map(({ year }) => year),
    ),
  ].sort();
  const year = [ALL_YEARS, ...years].find((one) => one === filters.year) ?? years.at(-1) ?? ALL_YEARS;
  // Before owners had periods, a sale was recorded by changing the name.
  const otherNames = new Set(
    roof.transfers
      .filter((one) => isOwners(one) && [ALL_YEARS, one.year].includes(year))
      .flatMap(({ householdName: name }) => (name === null || name === owner.householdName ? [] : name)),
  );
  return (
    <>
      <div className="filters">
        <Select
          aria-label={words.owner}
          value={owner.ownerId}
          popupMatchSelectWidth={false}
          options={roof.owners.toReversed().map((one) => ({
            value: one.ownerId,
            label: [one.householdName ?? words.noName, monthsOf(one)].filter(Boolean).join(' · '),
          }))}
          onChange={(ownerId) => change({ owner: ownerId, year: null })}
        />
        <Select
          aria-label={words.year}
          value={year}
          popupMatchSelectWidth={false}
          options={[
            { value: ALL_YEARS, label: words.allYears },
            ...years.toReversed().map((value) => ({ value, label: words.inYear(value) })),
          ]}
          onChange={(chosen) => change({ owner: owner.ownerId, year: chosen })}
        />
        <Button type="primary" icon={<PrinterOutlined aria-hidden />} onClick={() => window.print()}>
          {words.print}
        </Button>
        <span className="soft">{words.printsOne}</span>
      </div>
      {otherNames.size === 0 ? null : (
        <Alert type="warning" showIcon title={words.otherNames([...otherNames])} />
      )}
      <OwnerSheet roof={roof} owner={owner} year={year === ALL_YEARS ? null : year} />
      <Card size="small" title={words.years} className="records" hidden={roof.years.length === 0}>
        <Table<Total>
          size="small"
          pagination={false}
          dataSource={roof.years.toReversed()}
          rowKey={(one) => `${one.ownerId} ${one.year}`}
          columns={withHeadingsInCells<Total>([
            {
              title: words.year,
              render: (_, one) => (
                <Link
                  to={`?view=transfers&owner=${one.ownerId}&year=${one.year}`}
                  onClick={() => window.scrollTo(0, 0)}
                  replace
                >
                  {words.inYear(one.year)}
                </Link>
              ),
            },
            {
              title: words.owner,
              render: (_, one) => ownerWithId(one.ownerId)!.householdName ?? words.noName,
            },
            { title: words.sent, align: 'right', render: (_, one) => <Amount value={one.sent} /> },
            { title: words.cameBack, align: 'right', render: (_, one) => <Amount value={one.cameBack} /> },
            {
              title: words.received,
              align: 'right',
              render: (_, one) => <Amount value={one.amount} strong />,
            },
          ])}
        />
      </Card>
    </>
  );
}
