/** The steps of the month on Today: what waits in each, for whom, and its button (INB-4). */

import { CheckOutlined, RightOutlined } from '@ant-design/icons';
import { Button, Card, Flex } from 'antd';
import { useState } from 'react';
import { STEP_OF_LINE } from '../../../src/domain/overview/steps.ts';
import type { InboxLine, Today } from '../api/client.ts';
import { SignOffAll } from '../bank/sign-off-all.tsx';
import { PreviewVerificationButton } from '../bulk/bulk-buttons.tsx';
import { useFormats } from '../formats.ts';
import { ImportButton } from '../imports/import-button.tsx';
import { DifferenceActions } from '../ledger/difference-actions.tsx';
import { Amount } from '../parts/amount.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { DownloadDueFiles } from '../payments/lists/download-due-files.tsx';
import { useLanguage, useTexts } from '../texts/language.ts';
import { useHasRole, useIsOnlyCashier } from '../use-has-role.ts';
import { useNextStep } from './demo-guide.tsx';
import { byCause, isOrderOfStep, Lines } from './inbox.tsx';
import { isRecalculating } from './use-today.ts';

const OF_BANKS = ['results', 'bank-lines'] as const;

interface StepProps {
  readonly one: Today['steps'][number];
  readonly lines: readonly InboxLine[];
  /** Bills are being compared, and may be verified automatically. */
  readonly isComparing: boolean;
  /** Differing bills wait for this user's verdict. */
  readonly hasDifferences: boolean;
}

export function MonthSteps({ answer }: { answer: Today }) {
  const { steps, inbox, causes, partners, isWorking } = answer;
  const { monthSteps: words, today } = useTexts();
  const next = useNextStep(answer);
  const hasDifferences = inbox
    .flatMap((line) => [line, ...line.details])
    .some(({ code, isYours }) => code === 'BILLS_MISMATCHED' && isYours);
  const isComparing = isWorking && partners.some(({ underWay }) => underWay.bills > 0);
  return (
    <Card
      size="small"
      title={words.title}
      extra={
        isRecalculating(answer) ? (
          <span className="soft">{isWorking ? words.working : today.recalculating}</span>
        ) : null
      }
    >
      <ol className="month-steps" aria-label={words.title}>
        {steps.map((one, index) => {
          const lines = inbox.filter(({ code }) => STEP_OF_LINE[code] === one.step);
          return (
            <Step
              key={one.step}
              no={index + 1}
              one={{ ...one, isNext: one.step === next }}
              {...{ lines, causes, isComparing, hasDifferences }}
            />
          );
        })}
      </ol>
    </Card>
  );
}

/** One line with its sum and its button. Its lines are shown on request. */
function Step({ no, causes, ...props }: StepProps & Pick<Today, 'causes'> & { readonly no: number }) {
  const { monthSteps: words } = useTexts();
  const [isShown, setShown] = useState(false);
  const { one, lines } = props;
  const { step, state, amount, isNext } = one;
  const name = words.names[step];
  const summary = useSummary(props, causes);
  // An order without a payment list counts with its approved sum, of which the list may leave bills out (LST-12).
  const isUpperLimit = lines.some(({ code }) => code === 'ORDER_MAKE_LIST');
  return (
    <li aria-label={name} aria-current={isNext ? 'step' : undefined} className={state.toLowerCase()}>
      <div className="head">
        <span className={state === 'DONE' ? 'mark done' : 'mark'} aria-hidden>
          {state === 'DONE' ? <CheckOutlined /> : no}
        </span>
        <strong className="step-name">{name}</strong>
        {lines.length === 0 ? (
          <span className="summary">{summary}</span>
        ) : (
          <Button
            type="text"
            className="summary"
            title={words.details(name)}
            aria-expanded={isShown}
            onClick={() => setShown(!isShown)}
          >
            <RightOutlined aria-hidden rotate={isShown ? 90 : 0} />
            <span>{summary}</span>
          </Button>
        )}
        {state === 'OPEN' && Number(amount) > 0 ? (
          <span className="figure">
            {isUpperLimit ? <span className="soft">{words.atMost} </span> : null}
            <Amount value={amount} strong />
          </span>
        ) : null}
        <div className="action">
          <StepButton {...props} />
        </div>
      </div>
      {step === 'CHECK' && state === 'OPEN' && props.hasDifferences && !props.isComparing ? (
        <div style={{ textAlign: 'end' }}>
          <DifferenceActions />
        </div>
      ) : null}
      {isShown && lines.length > 0 ? (
        <Lines lines={lines} causes={causes} label={words.details(name)} isOpen />
      ) : null}
    </li>
  );
}

function useSummary(
  { one: { step, state, awaitedMonths }, lines }: StepProps,
  causes: Today['causes'],
): string {
  const { language, texts } = useLanguage();
  const { monthSteps: words, today } = texts;
  const formats = useFormats();
  const isClerk = useHasRole('clerk');
  if (state === 'DONE' || state === 'IDLE') return words.states[state];
  const orders = lines.filter(isOrderOfStep);
  const nextOrder = orders.find(({ isYours }) => isYours) ?? orders[0];
  // Uploaded results wait for a clerk, although a cashier may upload more for the same orders.
  const handedOver = lines.find(({ code }) => code === 'RESULTS_HANDED_OVER');
  const others = byCause(
    lines.filter((line) => !isOrderOfStep(line)),
    causes,
  );
  const awaited = awaitedMonths.filter(
    (month) => step !== 'BILLS' || !lines.some((line) => line.month === month),
  );
  return [
    ...(nextOrder === undefined
      ? []
      : [words.orders(orders.length), today.actor(handedOver ?? nextOrder, isClerk)]),
    ...others
      .flatMap(({ head, own }) => (own.length > 1 ? [head] : [head, ...own[0]!.details]))
      .map((entry) => entry.words[language]),
    ...awaited.map((month) => (step === 'BILLS' ? words.noBills : words.noStatements)(formats.month(month))),
  ].join(' · ');
}

function StepButton({
  one: { step, state, isNext, readyMonths, awaitedMonths },
  lines,
  isComparing,
}: StepProps) {
  const { monthSteps: words, imports } = useTexts();
  const isCashier = useIsOnlyCashier();
  const isViewer = !useHasRole('clerk', 'cashier', 'operator');
  if (isViewer && step !== 'BANK') return null;
  if (isCashier && step !== 'BANK' && step !== 'RESULTS') return null;
  const label = isCashier && step === 'RESULTS' ? imports.kinds.results.action : words.buttons[step];
  const isOpen = state === 'OPEN';
  const type =
    isNext && (step === 'BILLS' || !isOpen || lines.some(({ isYours }) => isYours)) ? 'primary' : 'default';
  // Bills may come at any time, but a finished step does not call for a click.
  if (step === 'BILLS')
    return (
      <ImportButton expected="bills" type={state === 'DONE' && !isNext ? 'link' : type}>
        {label}
      </ImportButton>
    );
  // The dialog stays open for its last message, also when its step is done.
  if (step === 'BANK') return <DownloadDueFiles label={label} type={type} isHidden={!isOpen} />;
  if (step === 'RECONCILE' && readyMonths.length > 0)
    return (
      <Flex gap={8} justify="end" wrap>
        {awaitedMonths.length > 0 ? <ImportButton waitingKinds={OF_BANKS}>{label}</ImportButton> : null}
        <SignOffAll type={type} />
      </Flex>
    );
  if (!isOpen && state !== 'AWAITED') return null;
  const handedOver = lines.find(({ code, isYours }) => code === 'RESULTS_HANDED_OVER' && isYours);
  if (handedOver)
    return (
      <LinkButton type={type} to={handedOver.page}>
        {words.confirmResults}
      </LinkButton>
    );
  if (step === 'RESULTS' || step === 'RECONCILE')
    return (
      <ImportButton type={type} waitingKinds={OF_BANKS}>
        {label}
      </ImportButton>
    );
  if (step === 'ORDER' && lines.every(({ code }) => code === 'ORDER_REVISE'))
    return (
      <LinkButton type={type} to={lines[0]!.page}>
        {words.toOrder}
      </LinkButton>
    );
  if (step !== 'CHECK')
    return (
      <LinkButton type={type} to={step === 'ORDER' ? '/pay' : '/payment-audit'}>
        {label}
      </LinkButton>
    );
  if (isComparing) return <span className="soft">{words.comparing}</span>;
  if (readyMonths.length === 0)
    return (
      <LinkButton type={type} to={lines.length > 1 ? '/bills?state=TO_CHECK' : lines[0]!.page}>
        {words.differences}
      </LinkButton>
    );
  const month = readyMonths.length === 1 ? { billYearMonth: readyMonths[0]! } : {};
  const choice = {
    ...month,
    state: 'TO_CHECK',
    verification: 'NOT_VERIFIED',
    comparison: 'MATCHED',
  } as const;
  return <PreviewVerificationButton choice={choice} label={label} type={type} />;
}
