/** The owners whose transfers have failed. A clerk exports them, fills in their new cards, and imports the file (PYE-20). */
import { DownloadOutlined } from '@ant-design/icons';
import { useInfiniteQuery } from '@tanstack/react-query';
import { Button } from 'antd';
import { Link } from 'react-router';
import { APPROVED_TOGETHER_MAX } from '../../../src/domain/payees/bank-account.ts';
import { CARD_STATE_WORDS } from '../../../src/domain/payees/failed-transfer.ts';
import { type FailedTransfer, listFailedTransfersInfiniteOptions, revealPayeePhones } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { ImportButton } from '../imports/import-button.tsx';
import { orderPath, roofPath, withQuery } from '../links.ts';
import { PartnerField, StationsFilter } from '../parts/filter-fields.tsx';
import { WithRole } from '../parts/missing-roles.tsx';
import { Page } from '../parts/page.tsx';
import { amountColumn, RecordTable } from '../parts/record-table.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { accountText } from '../payments/accounts/kept-accounts.tsx';
import { usePhones } from '../register/owner-phones.tsx';
import { useLanguage } from '../texts/language.ts';

const TONES = { NEEDED: 'bad', WAITING: 'warn', REPLACED: 'good', UNCHANGED: 'neutral' } as const;

async function revealPhones(rows: readonly FailedTransfer[]) {
  const ids = rows.flatMap(({ payeeId }) => payeeId ?? []);
  const phones = [];
  while (ids.length > 0) {
    const body = { accountIds: ids.splice(0, APPROVED_TOGETHER_MAX) };
    phones.push(...(await revealPayeePhones({ body, throwOnError: true })).data.phones);
  }
  return { data: { phones } };
}

export function FailedTransfersPage() {
  const { language, texts } = useLanguage();
  const { failedTransfers: words, filters: labels } = texts;
  const formats = useFormats();
  const [filters, change] = useFilters(['partnerOrgId', 'stationSelection']);
  const query = useInfiniteQuery({
    ...listFailedTransfersInfiniteOptions({ query: { ...filters, limit: 200 } }),
    ...PAGED,
  });
  const rows = query.data?.pages.flatMap(({ items }) => items) ?? [];
  const phones = usePhones();
  const revealedOf = ({ payeeId }: FailedTransfer) =>
    phones.all.find(({ accountId }) => accountId === payeeId);
  const hasMasked = rows.some((row) => row.phone !== null && row.payeeId !== null && !revealedOf(row));
  const actions = (
    <>
      <Button
        icon={<DownloadOutlined aria-hidden />}
        href={withQuery('/admin/api/v1/failed-transfers/card-form', { ...filters, lang: language })}
      >
        {words.export}
      </Button>
      <WithRole role="clerk" label={words.import}>
        <ImportButton type="primary">{words.import}</ImportButton>
      </WithRole>
    </>
  );
  return (
    <Page title={words.title} about={words.about} actions={actions}>
      <div className="filters">
        <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
        <StationsFilter />
        {hasMasked ? (
          <WithRole role="clerk" label={words.showPhones}>
            <Button onClick={() => phones.read(() => revealPhones(rows))}>{words.showPhones}</Button>
          </WithRole>
        ) : null}
      </div>
      <Refusal error={phones.error} />
      <RecordTable<FailedTransfer>
        label={words.title}
        emptyText={words.empty}
        query={query}
        rowKey="id"
        columns={[
          {
            title: words.household,
            render: (_, row) => (
              <div>
                <Link to={withQuery(roofPath(row.platformStationId), { view: 'payees' })}>
                  {row.householdName ?? texts.stationHistory.noName}
                </Link>{' '}
                {row.isFormerOwner ? <StateTag tone="warn">{words.formerOwner}</StateTag> : null}
                <div className="soft">{row.platformStationNo}</div>
              </div>
            ),
          },
          {
            title: words.village,
            render: (_, { township, village }) => [township, village].filter(Boolean).join(' ') || '–',
          },
          { title: words.phone, render: (_, row) => revealedOf(row)?.phone ?? row.phone ?? '–' },
          { title: labels.partner, dataIndex: 'partnerName' },
          {
            title: labels.month,
            render: (_, row) => [...new Set([row.firstMonth, row.lastMonth])].join(' – '),
          },
          amountColumn(words.amount, ({ amount }) => amount),
          {
            title: words.reason,
            render: (_, { reason, failedCard, failedTime, paymentOrderId }) => (
              <div>
                <Link to={orderPath(paymentOrderId)}>{reason || words.noReason}</Link>
                <div className="soft">
                  {formats.day(failedTime)} {failedCard && accountText(failedCard)}
                </div>
              </div>
            ),
          },
          {
            title: labels.state,
            render: (_, { cardState: state }) =>
              state === null ? (
                '–'
              ) : (
                <StateTag tone={TONES[state]}>{CARD_STATE_WORDS[state][language]}</StateTag>
              ),
          },
        ]}
      />
    </Page>
  );
}
