/** The page "What we owe": the sums of the owners' accounts, and below them the owners of the chosen figure (BAL-3). */

import { Flex } from 'antd';
import { useEffect, useRef } from 'react';
import { useLocation, useNavigationType } from 'react-router';
import { useFilters } from '../../filters.ts';
import { ExportButtons } from '../../parts/export-buttons.tsx';
import { PartnerField } from '../../parts/filter-fields.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { Page } from '../../parts/page.tsx';
import { CompanyFilter } from '../../stations/company-filter.tsx';
import { useTexts } from '../../texts/language.ts';
import { OF_LIST, SCOPE, useSums } from './figures.tsx';
import { OwnerFields, Owners } from './owners.tsx';
import { PrintBalances } from './print.tsx';
import { Sums } from './sums.tsx';

export function BalancesPage() {
  const { ownerBalances: words } = useTexts();
  const [filters, change] = useFilters([...SCOPE, ...OF_LIST]);
  const sums = useSums();
  const list = useRef<HTMLDivElement>(null);
  // A link with filters asks for owners. A change of a field replaces the address, and must not move the page.
  const isLinked = useNavigationType() === 'PUSH' && OF_LIST.some((name) => name in filters);
  const { key } = useLocation();
  const scrollsFor = isLinked && sums.isSuccess ? key : null;
  useEffect(() => {
    if (scrollsFor !== null) list.current?.scrollIntoView();
  }, [scrollsFor]);
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={
        <>
          <ExportButtons list="owner-balances" filters={filters} />
          <PrintBalances key={JSON.stringify(filters)} filters={filters} />
        </>
      }
    >
      <div className="filters">
        <PartnerField value={filters.partnerOrgId} onChange={(partnerOrgId) => change({ partnerOrgId })} />
        <CompanyFilter />
        {sums.data?.isBehind && !sums.data.isFilling && <span className="soft">{words.behind}</span>}
      </div>
      <Loaded query={sums}>{(answer) => <Sums sums={answer} />}</Loaded>
      <Flex vertical gap={12} ref={list} style={{ minHeight: '60vh', scrollMarginTop: 72 }}>
        <h2 className="heading" style={{ fontSize: 16 }}>
          {words.owners}
        </h2>
        <OwnerFields />
        {/* Ticks do not outlast a change of the filters. */}
        <Owners key={JSON.stringify(filters)} filters={filters} />
      </Flex>
    </Page>
  );
}
