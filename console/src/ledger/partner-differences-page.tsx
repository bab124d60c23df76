/** For each partner, a text and a short sheet about its bills that differ from ours (VER-30). */
import { useQuery } from '@tanstack/react-query';
import { Card, Empty } from 'antd';
import {
  type ListPartnerDifferencesData,
  listPartnerDifferences,
  type PartnerDifference,
} from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { listAllPartners } from '../partners/all-partners.ts';
import { CopyableText } from '../parts/copyable-text.tsx';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { useLanguage, useTexts } from '../texts/language.ts';
import { BillFilters, useBillFilters } from './bill-filters.tsx';

/** A longer text does not fit into a chat message. The sheet has all bills. */
const LINES_MAX = 50;

type Filters = Omit<NonNullable<ListPartnerDifferencesData['query']>, 'limit'>;

interface Letter {
  readonly filters: Filters;
  readonly bills: readonly PartnerDifference[];
}

export function PartnerDifferencesPage() {
  const { language, texts } = useLanguage();
  const words = texts.differences.forPartners;
  const { projectCompanyId: _, ...chosen } = useBillFilters();
  const filters: Filters = { ...chosen, unpaid: chosen.billYearMonth === undefined ? 'true' : undefined };
  const query = useQuery({
    queryKey: ['partner-differences', filters, language],
    queryFn: () => readLetters(filters),
    staleTime: 0,
  });
  return (
    <Page title={words.title} about={words.about}>
      <BillFilters withCompany={false} />
      <Loaded query={query}>
        {(letters) =>
          letters.length === 0 ? (
            <Empty image={Empty.PRESENTED_IMAGE_SIMPLE} description={texts.differences.empty} />
          ) : (
            letters.map((letter) => <LetterCard key={letter.filters.partnerOrgId} {...letter} />)
          )
        }
      </Loaded>
    </Page>
  );
}

async function readLetters(filters: Filters): Promise<Letter[]> {
  const partners = filters.partnerOrgId === undefined ? await listAllPartners() : [filters];
  const letters = await Promise.all(
    partners.map(({ partnerOrgId }) => readLetter({ ...filters, partnerOrgId })),
  );
  return letters.filter(({ bills }) => bills.length > 0);
}

/** A page may be short although further bills follow. */
async function readLetter(filters: Filters): Promise<Letter> {
  const bills: PartnerDifference[] = [];
  let cursor: string | undefined;
  do {
    const query = { ...filters, limit: LINES_MAX + 1, cursor };
    const { data } = await listPartnerDifferences({ query, throwOnError: true });
    bills.push(...data.items);
    cursor = data.nextCursor ?? undefined;
  } while (cursor !== undefined && bills.length <= LINES_MAX);
  return { filters, bills };
}

function LetterCard({ filters, bills }: Letter) {
  const words = useTexts().differences.forPartners;
  const { money } = useFormats();
  const name = bills[0]!.partnerName ?? '';
  const lineOf = (bill: PartnerDifference) => {
    const subject = [bill.partnerStationNo, bill.householdName, bill.billYearMonth].filter(Boolean).join(' ');
    const ours = bill.calculation ?? money(bill.platformRent ?? '0.00');
    return words.line(subject, money(bill.partnerRent), ours, bill.cause);
  };
  const stations = Map.groupBy(bills.slice(0, LINES_MAX), (bill) => bill.partnerStationNo);
  const lines = [...stations].map(([stationNo, months], at) => {
    const { stationTotal } = months[0]!;
    const total = stationTotal === null ? [] : [`${stationNo} ${stationTotal}`];
    return `${at + 1}. ${[...total, ...months.toReversed().map(lineOf)].join('\n   ')}`;
  });
  const notes = new Set(bills.flatMap(({ splitNote }) => splitNote ?? []));
  const text = [
    words.greeting(name),
    ...notes,
    ...lines,
    ...(bills.length > LINES_MAX ? [words.more] : []),
  ].join('\n');
  return (
    <Card
      title={name}
      extra={<ExportButtons list="partner-differences" filters={filters} label={words.sheet} />}
    >
      <CopyableText name={words.textFor(name)} text={text} />
    </Card>
  );
}
