/** Prints the sums and all owners of the chosen filters, without the rest of the page (BAL-8). */
import { PrinterOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { Button } from 'antd';
import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { listOwnerBalances, type OwnerBalance, showOwnerBalanceSums } from '../../api/client.ts';
import { Refusal } from '../../parts/refusal.tsx';
import { isReady, ON_REQUEST } from '../../reports/report-parts.tsx';
import { instantOf, nowInShanghai } from '../../shanghai-time.ts';
import { useTexts } from '../../texts/language.ts';
import { type OwnerFilters, useSums } from './figures.tsx';
import { useOwners } from './owners.tsx';
import { BalancesSheet } from './sheet.tsx';

/** The largest page that the server returns. */
const OWNERS_AT_ONCE = 200;

export function PrintBalances({ filters }: { readonly filters: OwnerFilters }) {
  const { reportSheet: words } = useTexts();
  const [isRequested, setRequested] = useState(false);
  const [isPrinting, setPrinting] = useState(false);
  const whole = useQuery({
    ...ON_REQUEST,
    queryKey: ['printed balances', filters, isRequested],
    queryFn: ({ signal }) => loadWholeList(filters, signal),
    enabled: isRequested,
  });
  const isLoaded = isRequested && isReady(whole);
  useEffect(() => {
    if (!isLoaded) return;
    // The sheet is drawn inside `print()`, which React cannot do during an effect.
    const timer = setTimeout(() => window.print());
    return () => clearTimeout(timer);
  }, [isLoaded]);
  useEffect(() => {
    const listening = new AbortController();
    const end = () => {
      setPrinting(false);
      setRequested(false);
    };
    addEventListener('beforeprint', () => flushSync(() => setPrinting(true)), listening);
    addEventListener('afterprint', end, listening);
    return () => listening.abort();
  }, []);

  // The browser's own print command cannot wait for the server, so it gets the owners that the page has loaded.
  const sums = useSums();
  const shown = useOwners(filters);
  const ofPage = sums.data &&
    shown.data && {
      sums: sums.data,
      owners: shown.data.pages.flatMap(({ items }) => items),
      isWhole: !shown.hasNextPage,
      madeTime: new Date(sums.dataUpdatedAt).toISOString(),
    };
  const printed = isLoaded ? whole.data : ofPage;
  return (
    <>
      <Button
        icon={<PrinterOutlined aria-hidden />}
        loading={whole.isFetching}
        onClick={() => (isRequested ? void whole.refetch() : setRequested(true))}
      >
        {words.print}
      </Button>
      <Refusal error={whole.error} />
      {isPrinting && printed ? <BalancesSheet {...printed} filters={filters} /> : null}
    </>
  );
}

async function loadWholeList(filters: OwnerFilters, signal: AbortSignal) {
  const madeTime = instantOf(nowInShanghai());
  const { partnerOrgId, projectCompanyId } = filters;
  const { data: sums } = await showOwnerBalanceSums({
    query: { partnerOrgId, projectCompanyId },
    signal,
    throwOnError: true,
  });
  const owners: OwnerBalance[] = [];
  let cursor: string | undefined;
  do {
    const query = { ...(filters as object), limit: OWNERS_AT_ONCE, cursor };
    const { data } = await listOwnerBalances({ query, signal, throwOnError: true });
    owners.push(...data.items);
    cursor = data.nextCursor ?? undefined;
  } while (cursor !== undefined);
  return { sums, owners, isWhole: true, madeTime };
}
