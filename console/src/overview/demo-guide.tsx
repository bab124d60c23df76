/** Only in the demo, on every page: says what to do next. On Today it also brings the partners' and the bank's files (DEM-2). */
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Flex } from 'antd';
import { type ReactNode, useEffect } from 'react';
import { useMatch, useNavigate } from 'react-router';
import type { DemoFile, DemoOffers } from '../../../src/domain/overview/demo.ts';
import { type MonthStep, STEP_OF_LINE } from '../../../src/domain/overview/steps.ts';
import { showDemoOptions, type Today } from '../api/client.ts';
import { addFiles } from '../imports/drop/dropped-files.ts';
import { newImportPath } from '../links.ts';
import { LinkButton } from '../parts/link-button.tsx';
import { useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';
import { useToday, versionOf } from './use-today.ts';

/** Outside the demo, the server is asked only once. */
function useDemo() {
  return useQuery({
    ...showDemoOptions(),
    staleTime: ({ state }) => (state.data?.offers === null ? 'static' : 0),
  });
}

/** The step that both Today and the guide point to. Missing bills come first only if the demo has their file. */
export function useNextStep({ steps }: Today): MonthStep | undefined {
  return useDemo().data?.offers?.bills.length ? 'BILLS' : steps.find(({ isNext }) => isNext)?.step;
}

export function DemoGuide() {
  const { demoGuide: words } = useTexts();
  const { isDemo, offers } = useDemo().data ?? {};
  if (offers) return <GuideWithToday offers={offers} />;
  return isDemo ? <GuideBar>{words.forClerks}</GuideBar> : null;
}

function GuideBar({ children }: { children: ReactNode }) {
  const { demoGuide: words } = useTexts();
  return <Alert type="info" className="demo-guide" role="region" aria-label={words.title} title={children} />;
}

function GuideWithToday({ offers }: { offers: DemoOffers }) {
  const answer = useToday().data;
  return answer ? <Guide answer={answer} offers={offers} /> : null;
}

function Guide({ answer, offers }: { answer: Today; offers: DemoOffers }) {
  const { demoGuide: words, monthSteps } = useTexts();
  const navigate = useNavigate();
  const isOnToday = useMatch('/today') !== null;
  const other = useMe()?.name === 'wang' ? 'lin' : 'wang';
  const { refetch, isFetching } = useDemo();
  const version = versionOf(answer);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new version asks again
  useEffect(() => void refetch(), [version]);
  const step = useNextStep(answer);
  const advice = adviceOf(step, answer, offers);
  const files: readonly DemoFile[] =
    isOnToday && (advice === 'bills' || advice === 'bank') ? offers[advice] : [];
  const take = () => {
    const made = files.map(({ name, text }) => new File([text], name, { type: 'text/csv' }));
    addFiles(made, undefined, advice === 'bills' ? { kind: 'bills' } : {});
    void navigate(newImportPath(undefined));
  };
  return (
    <GuideBar>
      <Flex gap="6px 12px" align="center" wrap>
        <span style={{ flex: '1 1 20em' }}>
          <strong>{step ? words.atStep(monthSteps.names[step]) : words.title}</strong>{' '}
          {words.advice(other)[advice]}
        </span>
        {files.map(({ name, text }, at) => (
          <a key={name} download={name} title={name} href={`data:text/csv,${encodeURIComponent(text)}`}>
            {words.save(files.length > 1 ? at + 1 : null)}
          </a>
        ))}
        {files.length === 0 ? null : (
          <Button type="primary" disabled={isFetching} onClick={take}>
            {advice === 'bills' ? words.importBills : words.importAnswer}
          </Button>
        )}
        {isOnToday ? null : (
          <LinkButton size="small" to="/today">
            {words.toToday}
          </LinkButton>
        )}
      </Flex>
    </GuideBar>
  );
}

function adviceOf(step: MonthStep | undefined, { inbox }: Today, offers: DemoOffers) {
  const yours = inbox.filter(({ isYours }) => isYours).map(({ code }) => code);
  const hasSale = yours.includes('HOUSEHOLD_EVENT_WAITING');
  switch (step) {
    case 'BILLS':
      return offers.bills.length > 0 ? 'bills' : 'details';
    case 'CHECK':
      return 'check';
    case 'ORDER':
      if (hasSale) return 'sale';
      return inbox.some(({ code }) => code === 'ORDER_REVISE') ? 'revise' : 'order';
    case 'AUDIT':
      return yours.some((code) => STEP_OF_LINE[code] === step) ? 'audit' : 'otherClerk';
    case 'BANK':
      return 'files';
    case 'RESULTS':
      return offers.bank.length > 0 ? 'bank' : 'details';
    case 'RECONCILE':
      return offers.bank.length > 0 ? 'bank' : 'signOff';
    case undefined:
      if (hasSale) return 'sale';
      return inbox.length > 0 ? 'inbox' : 'done';
  }
}
