/** All partners, with their state, stations, API keys and last push. */

import { useInfiniteQuery } from '@tanstack/react-query';
import { Checkbox } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { type ListedPartner, listPartnersInfiniteOptions } from '../api/client.ts';
import { PAGED } from '../api/paged.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { partnerPath } from '../links.ts';
import { SearchField } from '../parts/filter-fields.tsx';
import { ListPage } from '../parts/list-page.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { useTexts } from '../texts/language.ts';
import { useRunsSystem } from '../use-has-role.ts';
import { CreatePartner } from './create-partner.tsx';

export function PartnersPage() {
  const { partners: words } = useTexts();
  const formats = useFormats();
  const runsSystem = useRunsSystem();
  const [filters, change] = useFilters(['paused']);
  const [search, setSearch] = useState('');
  const listFilters = {
    search: search === '' ? undefined : search,
    paused: filters.paused === 'true' ? 'true' : undefined,
  } as const;
  const query = useInfiniteQuery({ ...listPartnersInfiniteOptions({ query: listFilters }), ...PAGED });
  return (
    <ListPage<ListedPartner>
      words={words}
      list="partners"
      filters={listFilters}
      actions={<CreatePartner />}
      query={query}
      rowKey="partnerOrgId"
      columns={[
        {
          title: words.name,
          render: (_, partner) => (
            <div>
              <Link to={partnerPath(partner.partnerOrgId)}>{partner.name}</Link>
              <div className="soft">{partner.orgCode}</div>
            </div>
          ),
        },
        {
          title: words.state,
          render: (_, { paused }) => (
            <StateTag tone={paused ? 'warn' : 'good'}>{paused ? words.paused : words.working}</StateTag>
          ),
        },
        {
          title: words.paidBy,
          render: (_, { paymentFlow }) =>
            paymentFlow === null ? (
              <StateTag tone="warn">{words.flows.NONE}</StateTag>
            ) : (
              words.flows[paymentFlow]
            ),
        },
        {
          title: words.stations,
          align: 'right',
          render: (_, partner) => <Stations partner={partner} />,
        },
        {
          title: words.keys,
          hidden: !runsSystem,
          align: 'right',
          render: (_, { liveKeyCount }) =>
            liveKeyCount === 0 ? (
              <StateTag tone="warn">{words.noKey}</StateTag>
            ) : (
              <span className="figure">{formats.count(liveKeyCount)}</span>
            ),
        },
        {
          title: words.lastPush,
          render: (_, { lastPushAt }) => (lastPushAt === null ? words.neverPushed : formats.time(lastPushAt)),
        },
      ]}
    >
      <div className="filters">
        <SearchField label={words.search} onSearch={setSearch} />
        <Checkbox
          checked={listFilters.paused !== undefined}
          onChange={({ target }) => change({ paused: target.checked ? 'true' : null })}
        >
          {words.onlyPaused}
        </Checkbox>
      </div>
    </ListPage>
  );
}

function Stations({ partner }: { partner: ListedPartner }) {
  const { partners: words } = useTexts();
  const formats = useFormats();
  const { partnerOrgId, stationCount, incompleteStationCount } = partner;
  return (
    <div>
      <span className="figure">{formats.count(stationCount)}</span>
      {incompleteStationCount === 0 ? null : (
        <div>
          <Link to={`/households?partnerOrgId=${partnerOrgId}&incomplete=true`}>
            {words.incomplete(formats.count(incompleteStationCount))}
          </Link>
        </div>
      )}
    </div>
  );
}
