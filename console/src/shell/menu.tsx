/** The menu. Related pages are views of one entry, and are shown as tabs above the page (CON-64). */
import {
  AccountBookOutlined,
  BankOutlined,
  CalendarOutlined,
  DashboardOutlined,
  FileTextOutlined,
  HistoryOutlined,
  HomeOutlined,
  PayCircleOutlined,
  ShopOutlined,
  TeamOutlined,
  UploadOutlined,
  WalletOutlined,
} from '@ant-design/icons';
import { Button } from 'antd';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { Link, useLocation } from 'react-router';
import type { UserRole } from '../api/client.ts';
import { useFilters } from '../filters.ts';
import { BILL_FILTERS } from '../ledger/bill-filters.tsx';
import { withQuery } from '../links.ts';
import { lastEndedMonth } from '../shanghai-time.ts';
import type { Texts } from '../texts/all.ts';
import { useTexts } from '../texts/language.ts';
import { useMe, useRunsSystem } from '../use-has-role.ts';
import { useMayGetPushes, useUnusedViews } from './unused-views.ts';

interface Entry {
  readonly name: keyof Texts['shell'];
  readonly icon: ReactNode;
  /** A user with one of these roles sees the entry. Links still lead everybody to its pages. */
  readonly roles: readonly UserRole[];
  /** Addresses and their names. The entry opens the first. */
  readonly views: (texts: Texts) => Readonly<Record<string, string>>;
  /** The first parts of further addresses that belong to the entry, as do all pages below a view. */
  readonly sections?: readonly string[];
  /** The filters that stay when the view changes. */
  readonly keeps?: readonly string[];
}

const EVERYBODY = ['viewer'] as const;
const MONTHLY = ['clerk', 'operator'] as const;
const PAYING = [...MONTHLY, 'cashier'] as const;
const STAFF = ['clerk', 'operator', 'admin'] as const;

const MENU: readonly Entry[] = [
  { name: 'today', icon: <CalendarOutlined />, roles: EVERYBODY, views: () => ({ '/today': '' }) },
  { name: 'files', icon: <UploadOutlined />, roles: PAYING, views: () => ({ '/imports': '' }) },
  {
    name: 'bills',
    icon: <FileTextOutlined />,
    roles: MONTHLY,
    views: (texts) => ({
      '/bills': texts.shell.allBills,
      '/partner-differences': texts.differences.forPartners.title,
      '/missing?hideNotDue=true': texts.missing.title,
      '/pushes': texts.pushes.title,
    }),
    keeps: BILL_FILTERS,
  },
  {
    name: 'payments',
    icon: <PayCircleOutlined />,
    roles: PAYING,
    views: (texts) => ({
      '/payment-orders': texts.orders.title,
      '/unmatched-results': texts.bankResults.title,
      '/failed-transfers': texts.failedTransfers.title,
      '/earlier-payments': texts.earlierPayments.title,
      '/double-payment-approvals': texts.approvals.title,
    }),
    sections: ['pay', 'payment-audit', 'bank-checklist'],
    keeps: ['partnerOrgId', 'stationSelection'],
  },
  {
    name: 'bank',
    icon: <BankOutlined />,
    roles: MONTHLY,
    views: ({ reconciliation }) => ({
      '/bank': reconciliation.title,
      [`/bank/journal?month=${lastEndedMonth()}`]: reconciliation.journal,
    }),
  },
  {
    name: 'households',
    icon: <HomeOutlined />,
    roles: STAFF,
    views: ({ shell }) => ({
      '/households': shell.allHouseholds,
      '/bank-accounts?status=WAITING': shell.waitingAccounts,
    }),
    sections: ['stations', 'own-stations'],
    keeps: ['stationSelection'],
  },
  {
    name: 'partners',
    icon: <ShopOutlined />,
    roles: STAFF,
    views: (texts) => ({
      '/partners': texts.shell.allPartners,
      '/project-companies': texts.ownStations.companies.title,
      '/callbacks': texts.callbacks.title,
    }),
  },
  {
    name: 'owed',
    icon: <WalletOutlined />,
    roles: EVERYBODY,
    views: (texts) => ({
      '/owner-balances': texts.shell.balances,
      '/owner-decisions': texts.decisions.title,
    }),
    keeps: ['partnerOrgId', 'stationSelection'],
  },
  {
    name: 'reports',
    icon: <AccountBookOutlined />,
    roles: EVERYBODY,
    views: (texts) => ({
      '/cash-forecast': texts.cashForecast.title,
      '/statements': texts.monthlyStatement.title,
      [`/project-company-months?billYearMonth=${lastEndedMonth()}`]: texts.companyMonths.title,
      '/accounting-summary': texts.accountingSummary.title,
      '/transfer-trail': texts.transferTrail.title,
      '/village-list': texts.villageList.title,
    }),
  },
  {
    name: 'history',
    icon: <HistoryOutlined />,
    roles: EVERYBODY,
    views: (texts) => ({
      '/audit': texts.audit.title,
      '/bulk-actions': texts.bulk.title,
    }),
  },
  {
    name: 'operations',
    icon: <DashboardOutlined />,
    roles: ['operator', 'admin'],
    views: (texts) => ({
      '/operations': texts.shell.overview,
      '/tasks': texts.tasks.title,
      '/findings': texts.findings.title,
      '/payment-hold': texts.paymentHold.title,
    }),
  },
  { name: 'users', icon: <TeamOutlined />, roles: ['admin'], views: () => ({ '/users': '' }) },
];

const pathOf = (address: string) => address.split('?')[0]!;

/** The differences are a filter of the bills, although they have their own address. */
function useViewPath(): string {
  const { pathname } = useLocation();
  return pathname === '/differences' ? '/bills' : pathname;
}

function useCurrentEntry(): Entry | undefined {
  const texts = useTexts();
  const [, section = ''] = useViewPath().split('/');
  return MENU.find(
    ({ views, sections = [] }) =>
      sections.includes(section) || Object.keys(views(texts)).map(pathOf).includes(`/${section}`),
  );
}

/** base.css sets the width: a narrow window shows only the icons. */
export function Menu() {
  const texts = useTexts();
  const roles = useMe()?.roles ?? [];
  const entries = MENU.filter((entry) => entry.roles.some((role) => roles.includes(role)));
  const current = useCurrentEntry();
  const nav = useRef<HTMLElement>(null);
  // On a phone the entries are one line, and the current one may be beyond its end.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the marked link changes with them
  useEffect(() => {
    const link = nav.current?.querySelector<HTMLElement>('li [aria-current]');
    if (!link) return;
    nav.current!.scrollBy({ left: link.getBoundingClientRect().left - (innerWidth - link.offsetWidth) / 2 });
  }, [current, entries.length]);
  return (
    <nav ref={nav} aria-label={texts.shell.navigation}>
      <Link to="/today" className="brand">
        <img src={`${import.meta.env.BASE_URL}mark.svg`} alt="" width={28} height={28} />
        <span>Rooftally</span>
      </Link>
      <ul>
        {entries.map((entry) => (
          <li key={entry.name}>
            <Link
              to={Object.keys(entry.views(texts))[0]!}
              title={texts.shell[entry.name]}
              aria-current={entry === current ? 'page' : undefined}
            >
              <span aria-hidden="true">{entry.icon}</span>
              <span>{texts.shell[entry.name]}</span>
            </Link>
          </li>
        ))}
      </ul>
    </nav>
  );
}

/** The page of a single order or household has no tabs. */
export function Views() {
  const texts = useTexts();
  const pathname = useViewPath();
  const entry = useCurrentEntry();
  const [kept] = useFilters(entry?.keeps ?? []);
  const [allOf, setAllOf] = useState<Entry>();
  const showsAll = allOf === entry;
  const runsSystem = useRunsSystem();
  const mayGetPushes = useMayGetPushes(entry?.name === 'bills');
  const isOffered: Readonly<Record<string, boolean>> = {
    '/callbacks': runsSystem,
    '/pushes': mayGetPushes || pathname === '/pushes',
  };
  const views = Object.entries(entry?.views(texts) ?? {}).filter(([address]) => isOffered[address] ?? true);
  const unused = useUnusedViews(views.map(([address]) => address)).filter((address) => address !== pathname);
  if (views.length < 2 || !views.some(([address]) => pathOf(address) === pathname)) return null;
  return (
    <nav className="views" aria-label={texts.shell.views}>
      {views
        .filter(([address]) => showsAll || !unused.includes(address))
        .map(([address, name]) => (
          <Link
            key={address}
            to={withQuery(address, kept)}
            aria-current={pathOf(address) === pathname ? 'page' : undefined}
          >
            {name}
          </Link>
        ))}
      {showsAll || unused.length === 0 ? null : (
        <Button type="text" size="small" onClick={() => setAllOf(entry)}>
          {texts.shell.moreViews}
        </Button>
      )}
    </nav>
  );
}
