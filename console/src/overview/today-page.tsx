/** The start page: the month's amounts, the open work of all months, each partner, and twelve months in brief. */

import { ArrowRightOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { Button, Card, Col, Empty, Flex, Row, Statistic, Table, Typography } from 'antd';
import { type ReactNode, useState } from 'react';
import { Link } from 'react-router';
import { showTodayOptions, type Today } from '../api/client.ts';
import { BackupNotices } from '../backups/backup-notices.tsx';
import { UnreconciledMonths, useUnreconciledMonths } from '../bank/unreconciled-months.tsx';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { ImportButton } from '../imports/import-button.tsx';
import { listPath, newImportPath, withQuery } from '../links.ts';
import { Amount, AmountWithCount } from '../parts/amount.tsx';
import { MonthField } from '../parts/filter-fields.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { withHeadingsInCells } from '../parts/record-table.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { StopsHint } from '../payments/audit/payment-stops.tsx';
import { PauseNotice } from '../tasks/pause-notice.tsx';
import type { AttentionCode, BillPart } from '../texts/codes.ts';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { DiskNotice } from './disk-notice.tsx';
import { ErrandsCard } from './errands.tsx';
import { FirstStepsGuide, useFirstSteps } from './first-steps.tsx';
import { TwelveMonths } from './twelve-months.tsx';

const REFRESH_MS = 30_000;
const WHILE_COUNTING_REFRESH_MS = 3_000;
/** The open work of further months is shown after a click. */
const OTHER_MONTHS_SHOWN = 3;

export function TodayPage() {
  const { today, shell } = useTexts();
  const formats = useFormats();
  const [filters, change] = useFilters(['month']);
  const query = useQuery({
    ...showTodayOptions({ query: filters }),
    refetchInterval: ({ state }) =>
      state.data?.uncountedMonths.length ? WHILE_COUNTING_REFRESH_MS : REFRESH_MS,
  });
  const { data } = query;
  const isClerk = useHasRole('clerk');
  const firstSteps = useFirstSteps();
  return (
    <Page
      title={data === undefined ? shell.today : today.title(formats.month(data.month))}
      about={data === undefined ? undefined : <CountedAt answer={data} />}
      actions={
        <>
          {isClerk ? <ImportButton kind="own-bills" /> : null}
          <MonthField value={filters.month ?? data?.month} onChange={(month) => change({ month })} />
        </>
      }
    >
      <DiskNotice />
      <ErrandsCard />
      <BackupNotices />
      {firstSteps.data === undefined ? null : <FirstStepsGuide known={firstSteps.data} />}
      <Loaded query={query}>{(answer) => <MonthOverview answer={answer} />}</Loaded>
    </Page>
  );
}

/** With many stations, the other months are counted less often than the shown one. */
function CountedAt({ answer }: { answer: Today }) {
  const { today, states } = useTexts();
  const formats = useFormats();
  const [oldest] = [answer, ...answer.months, ...answer.otherMonths].map(({ asOf }) => asOf).sort();
  const [shown, others] = [formats.time(answer.asOf), formats.time(oldest!)];
  return shown === others ? states.asOf(shown) : today.asOfBoth(shown, others);
}

function MonthOverview({ answer }: { answer: Today }) {
  const { today } = useTexts();
  return (
    <>
      <PauseNotice />
      <Totals answer={answer} />
      <StopsHint />
      <Row gutter={[12, 12]}>
        <Col xs={{ span: 24, order: 2 }} xl={{ span: 16, order: 0 }}>
          <Flex vertical gap={12}>
            <Card size="small" title={today.whereIsIt}>
              <Parts answer={answer} />
            </Card>
            <Card
              size="small"
              title={today.partners}
              className="records"
              styles={{ body: { padding: '0 4px 4px' } }}
            >
              <Partners answer={answer} />
            </Card>
            <TwelveMonths months={answer.months} />
          </Flex>
        </Col>
        <Col xs={24} xl={8}>
          <Card size="small" title={today.attention} style={{ height: '100%' }}>
            <Attention answer={answer} />
          </Card>
        </Col>
      </Row>
    </>
  );
}

/** The main amounts of the month, each with a link to its bills. Expected is received plus missing. */
function Totals({ answer }: { answer: Today }) {
  const { today, parts: names } = useTexts();
  const formats = useFormats();
  const { month, expected, received, missing } = answer;
  const partOf = (part: BillPart) => answer.parts.find(({ code }) => code === part);
  const billsPath = `/bills?billYearMonth=${month}`;
  const missingPath = `/missing?month=${month}`;
  const totals = [
    { title: today.received, total: received, path: billsPath },
    { title: today.missing, total: missing, path: missingPath },
    { title: names.PAYABLE, total: partOf('PAYABLE'), path: `${billsPath}&part=PAYABLE` },
    { title: today.paid, total: partOf('PAID'), path: `${billsPath}&part=PAID` },
  ];
  return (
    <Flex gap={12} wrap>
      <Total title={today.expected} amount={expected.amount}>
        <Link to={billsPath}>{today.receivedCount(formats.count(received.bills))}</Link>
        <span>+</span>
        <Link to={missingPath}>{today.missingCount(formats.count(missing.bills))}</Link>
      </Total>
      {totals.map(({ title, total, path }) => (
        <Total key={title} title={title} amount={total?.amount ?? '0.00'}>
          <Link to={path}>{today.bills(formats.count(total?.bills ?? 0))}</Link>
        </Total>
      ))}
    </Flex>
  );
}

function Total({ title, amount, children }: { title: string; amount: string; children: ReactNode }) {
  const formats = useFormats();
  return (
    <Card size="small" className="total" styles={{ body: { padding: '12px 18px' } }}>
      <Statistic title={title} value={formats.money(amount)} />
      <Flex gap={4}>{children}</Flex>
    </Card>
  );
}

/**
 * Splits the expected amount into parts by the state of the bills, such as paid, payable or missing.
 * The widths of the bar are rounded; the list below has the exact amounts.
 */
function Parts({ answer }: { answer: Today }) {
  const { parts: names, today } = useTexts();
  const expectedAmount = Math.max(1, Number(answer.expected.amount));
  const parts = [
    ...answer.parts.map((part) => ({ ...part, name: names[part.code], path: listPath(part.link!) })),
    { ...answer.missing, code: 'MISSING', name: today.missing, path: `/missing?month=${answer.month}` },
    // A deduction has an amount, but no bills of its own.
  ].filter(({ bills, amount }) => bills > 0 || Number(amount) > 0);
  if (parts.length === 0) return <Typography.Text type="secondary">{today.nothingYet}</Typography.Text>;
  return (
    <>
      <div className="stack" aria-hidden="true">
        {parts.map(({ code, amount }) => (
          <span
            key={code}
            className={code}
            style={{ width: `${(100 * Number(amount)) / expectedAmount}%` }}
          />
        ))}
      </div>
      <ul className="legend">
        {parts.map(({ code, name, path, bills, amount }) => (
          <li key={code}>
            <span className={`dot ${code}`} aria-hidden="true" />
            <Link to={path}>{name}</Link>
            {bills === 0 ? <Amount value={amount} /> : <AmountWithCount bills={bills} amount={amount} />}
          </li>
        ))}
      </ul>
    </>
  );
}

/** These entries concern all months, not only the month that the page shows. */
const OF_ALL_MONTHS: readonly AttentionCode[] = [
  'RESULTS_UNMATCHED',
  'BILLS_OVERPAID',
  'SETTLEMENTS_PENDING',
  'ACCOUNTS_HELD',
  'ACCOUNTS_WAITING',
  'MAPPINGS_INCOMPLETE',
  'SUBMITS_FAILED',
  'TASKS_FAILED',
  'INSPECTION_FINDINGS',
];

function Attention({ answer }: { answer: Today }) {
  const { today } = useTexts();
  const formats = useFormats();
  const [showsAll, setShowsAll] = useState(false);
  const unreconciled = useUnreconciledMonths();
  const { attention: items, otherMonths, uncountedMonths } = answer;
  // A failed payment is never behind the click.
  const shown = otherMonths.filter(
    ({ attention }, at) =>
      showsAll || at < OTHER_MONTHS_SHOWN || attention.some(({ code }) => code === 'PAYMENTS_FAILED'),
  );
  if (unreconciled.length + items.length + otherMonths.length + uncountedMonths.length === 0) {
    return <Empty image={Empty.PRESENTED_IMAGE_SIMPLE} description={today.allDone} />;
  }
  const isOfMonth = ({ code }: AttentionItem) => !OF_ALL_MONTHS.includes(code);
  return (
    <Flex vertical gap={16}>
      <AttentionList title={formats.month(answer.month)} items={items.filter(isOfMonth)} />
      <AttentionList title={today.allMonths} items={items.filter((item) => !isOfMonth(item))} />
      <UnreconciledMonths months={unreconciled} />
      {shown.map(({ month, attention }) => (
        <AttentionList key={month} title={formats.month(month)} items={attention} />
      ))}
      {shown.length === otherMonths.length ? null : (
        <Button onClick={() => setShowsAll(true)}>
          {today.moreMonths(otherMonths.length - shown.length)}
        </Button>
      )}
      {uncountedMonths.length === 0 ? null : (
        <span className="soft">{today.counting(uncountedMonths.length)}</span>
      )}
    </Flex>
  );
}

type AttentionItem = Today['attention'][number];

function AttentionList({ title, items }: { title: string; items: readonly AttentionItem[] }) {
  const { attention } = useTexts();
  const formats = useFormats();
  if (items.length === 0) return null;
  // The amount of differing bills is that of their rents, which can be equal.
  const amountOf = (code: AttentionCode, amount: string | null) =>
    amount === null || (code === 'BILLS_MISMATCHED' && amount === '0.00') ? null : formats.money(amount);
  return (
    <section>
      <h3 className="soft heading">{title}</h3>
      <ul className="links">
        {items.map(({ code, count, amount, link }) => (
          <li key={code}>
            <Link to={listPath(link)}>
              <span>{attention[code](formats.count(count), amountOf(code, amount))}</span>
              <ArrowRightOutlined aria-hidden="true" />
            </Link>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Partners({ answer }: { answer: Today }) {
  const { today, filters, errands, payments } = useTexts();
  const isClerk = useHasRole('clerk');
  const formats = useFormats();
  const { month, partners } = answer;
  const isUnderWay = partners.some(({ underWay }) => underWay.bills > 0);
  return (
    <Table
      size="small"
      aria-label={today.partners}
      rowKey="partnerOrgId"
      pagination={false}
      className="wide"
      dataSource={partners}
      locale={{ emptyText: <span className="soft">{today.noPartners}</span> }}
      columns={withHeadingsInCells<Today['partners'][number]>([
        {
          title: filters.partner,
          dataIndex: 'partnerName',
          render: (name: string, { partnerOrgId, paused }) => (
            <>
              {' '}
              <Flex gap={8}>
                <Link to={`/pushes?partnerOrgId=${partnerOrgId}&month=${month}`}>{name}</Link>
                {paused ? <StateTag tone="warn">{today.paused}</StateTag> : null}
              </Flex>
              {isClerk ? (
                <Flex gap={12} className="row-actions">
                  <Link to={newImportPath('bills', { partnerOrgId })}>{errands.importBills}</Link>
                  <Link to={withQuery('/pay', { partnerOrgId })}>{payments.start.pay}</Link>
                </Flex>
              ) : null}
            </>
          ),
        },
        {
          title: today.expected,
          align: 'right',
          render: (_, { expected }) => <AmountWithCount {...expected} />,
        },
        {
          title: today.received,
          align: 'right',
          render: (_, { received, partnerOrgId }) => (
            <Link to={`/bills?billYearMonth=${month}&partnerOrgId=${partnerOrgId}`}>
              <AmountWithCount {...received} />
            </Link>
          ),
        },
        {
          title: today.missing,
          align: 'right',
          render: (_, { missing, partnerOrgId }) =>
            missing.bills === 0 ? (
              '–'
            ) : (
              <Link to={`/missing?month=${month}&partnerOrgId=${partnerOrgId}`}>
                <AmountWithCount {...missing} />
              </Link>
            ),
        },
        {
          title: today.underWay,
          hidden: !isUnderWay,
          align: 'right',
          render: (_, { underWay, partnerOrgId }) =>
            underWay.bills === 0 ? (
              '–'
            ) : (
              <Link to={`/pushes?month=${month}&partnerOrgId=${partnerOrgId}`}>
                <AmountWithCount {...underWay} />
              </Link>
            ),
        },
        {
          title: today.failed,
          align: 'right',
          render: (_, { pushesWithExceptions: pushes, partnerOrgId }) =>
            pushes === 0 ? (
              '–'
            ) : (
              <Link to={`/pushes?month=${month}&partnerOrgId=${partnerOrgId}&needsAttention=true`}>
                {today.pushes(formats.count(pushes))}
              </Link>
            ),
        },
      ])}
    />
  );
}
