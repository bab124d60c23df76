/** Chooses a village and a period, and loads its payment list. Only clerks export or print it (RPT-8, RPT-9). */
import { PrinterOutlined } from '@ant-design/icons';
import { useMutation, useQuery } from '@tanstack/react-query';
import { Alert, Button, Empty, Flex, Segmented } from 'antd';
import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { earlierMonth, laterMonth } from '../../../src/domain/month.ts';
import { PERIOD_BASIS_WORDS } from '../../../src/domain/reports/village-lines.ts';
import { recordVillageListPrintMutation, showVillageList, type VillageList } from '../api/client.ts';
import { type FilterValues, useFilters } from '../filters.ts';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { MonthField } from '../parts/filter-fields.tsx';
import { WithRole } from '../parts/missing-roles.tsx';
import { Page } from '../parts/page.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { PlaceFilter } from '../stations/place-filter.tsx';
import { useLanguage, useTexts } from '../texts/language.ts';
import { Calculated, isReady, ON_REQUEST } from './report-parts.tsx';
import { VillageSheet } from './village-sheet.tsx';

const SCOPE = ['county', 'township', 'village', 'by', 'monthFrom', 'monthTo'] as const;
type Scope = FilterValues<(typeof SCOPE)[number]>;

export function VillageListPage() {
  const { villageList: words } = useTexts();
  const [scope] = useFilters(SCOPE);
  const [progress, setProgress] = useState<number | null>(null);
  const query = useQuery({
    ...ON_REQUEST,
    queryKey: ['village list', scope],
    queryFn: ({ signal }) => loadWholeList(scope, signal, setProgress),
    enabled: scope.village !== undefined,
  });
  const list = isReady(query) && query.data!.roofs > 0 ? query.data : undefined;
  const { print, isRecorded } = useRecordedPrint();
  return (
    <Page
      title={words.title}
      about={words.about}
      actions={
        list === undefined ? undefined : (
          <WithRole role="clerk" label={words.exportOrPrint}>
            <ExportButtons
              list="reports/village-list/file"
              filters={{ ...scope, monthFrom: list.monthFrom, monthTo: list.monthTo }}
            />
            <PrintListButton list={list} print={print} />
          </WithRole>
        )
      }
    >
      <div className="filters">
        <PlaceFilter />
        <PeriodFields shown={query.data} />
      </div>
      <Refusal error={print.error} />
      {scope.village === undefined ? (
        <Empty description={words.choose} image={Empty.PRESENTED_IMAGE_SIMPLE} />
      ) : (
        <Calculated query={query} progress={progress}>
          {(answer) =>
            answer.roofs > 0 ? (
              <VillageSheet list={answer} mayPrint={isRecorded} />
            ) : (
              <NoVillage {...answer} />
            )
          }
        </Calculated>
      )}
    </Page>
  );
}

/** A month that would reverse the period takes the other end with it. @param shown the period of the last answer */
function PeriodFields({ shown }: { shown: VillageList | undefined }) {
  const { language, texts } = useLanguage();
  const { villageList: words } = texts;
  const [scope, change] = useFilters(SCOPE);
  const { by = 'PAYMENT_DATE', monthFrom = shown?.monthFrom, monthTo = shown?.monthTo } = scope;
  return (
    <>
      <Segmented
        aria-label={words.by}
        value={by}
        onChange={(chosen) => change({ by: chosen })}
        options={Object.entries(PERIOD_BASIS_WORDS).map(([value, text]) => ({
          value,
          label: text[language],
        }))}
      />
      <MonthField
        label={words.monthFrom}
        value={monthFrom}
        onChange={(month) =>
          change({ monthFrom: month, ...(month && { monthTo: laterMonth(month, monthTo ?? month) }) })
        }
      />
      <MonthField
        label={words.monthTo}
        value={monthTo}
        onChange={(month) =>
          change({ monthTo: month, monthFrom: month && monthFrom ? earlierMonth(month, monthFrom) : null })
        }
      />
    </>
  );
}

async function loadWholeList(
  scope: Scope,
  signal: AbortSignal,
  onProgress: (share: number) => void,
): Promise<VillageList> {
  const by = scope.by as VillageList['by'] | undefined;
  const load = async (query: Scope & { after?: string }) =>
    (await showVillageList({ query: { ...query, by }, signal, throwOnError: true })).data;
  onProgress(0);
  const first = await load(scope);
  const { monthFrom, monthTo } = first;
  const lines = [...first.lines];
  for (let after = first.nextAfter; after !== null;) {
    onProgress(new Set(lines.map((line) => line.platformStationId)).size / first.roofs);
    const page = await load({ ...scope, monthFrom, monthTo, after });
    lines.push(...page.lines);
    after = page.nextAfter;
  }
  return { ...first, lines };
}

/** The sheet can be printed only between the entry in the audit log and the end of the browser's print dialog. */
function useRecordedPrint() {
  const [isRecorded, setRecorded] = useState(false);
  useEffect(() => {
    const end = () => setRecorded(false);
    addEventListener('afterprint', end);
    return () => removeEventListener('afterprint', end);
  }, []);
  const print = useMutation({
    ...recordVillageListPrintMutation(),
    onSuccess() {
      flushSync(() => setRecorded(true));
      window.print();
    },
  });
  return { print, isRecorded };
}

function PrintListButton({
  list,
  print,
}: Pick<ReturnType<typeof useRecordedPrint>, 'print'> & { list: VillageList }) {
  const { reportSheet: words } = useTexts();
  const { county, township, village, by, monthFrom, monthTo } = list;
  return (
    <Button
      icon={<PrinterOutlined aria-hidden />}
      loading={print.isPending}
      onClick={() => print.mutate({ body: { county, township, village, by, monthFrom, monthTo } })}
    >
      {words.print}
    </Button>
  );
}

function NoVillage({ choices }: Pick<VillageList, 'choices'>) {
  const { villageList: words } = useTexts();
  const [, change] = useFilters(SCOPE);
  if (choices.length === 0) return <Empty description={words.noRoofs} image={Empty.PRESENTED_IMAGE_SIMPLE} />;
  const buttons = choices.map((place) => {
    const name = [place.county, place.township].filter(Boolean).join(' ');
    return (
      <Button key={name} onClick={() => change(place)}>
        {name}
      </Button>
    );
  });
  return (
    <Alert
      type="info"
      showIcon
      title={words.several}
      description={
        <Flex gap={8} wrap>
          {buttons}
        </Flex>
      }
    />
  );
}
