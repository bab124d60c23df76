/** Says how many bills wait for a station mapping, and retries them once the mapping is complete. */
import { useQuery } from '@tanstack/react-query';
import { Alert, Flex } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { runTasks, showWaitingBillsOptions } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { stationPath } from '../links.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { useTexts } from '../texts/language.ts';

/** The server retries at most this many tasks in one request. The rest is still shown and can be retried afterwards. */
const TASKS_MAX = 200;

interface WaitingBillsProps {
  readonly stationId: string;
  /** Whether the mapping names a platform station, so that a retry makes sense. */
  readonly isMapped: boolean;
  /** A message about the change that was just made. With it, the notice is shown even if no bills wait. */
  readonly savedText?: string;
}

/** `outcome` is also the type of the notice: all tasks succeeded, some failed (warning), or some still run (info). */
type RetryResult = { readonly bills: string; readonly outcome: 'success' | 'warning' | 'info' };

export function WaitingBills({ stationId, isMapped, savedText }: WaitingBillsProps) {
  const { mappingForms: words } = useTexts();
  const formats = useFormats();
  const query = useQuery(showWaitingBillsOptions({ path: { id: stationId } }));
  const [retried, setRetried] = useState<RetryResult | null>(null);
  if (query.data === undefined) return null;
  // Bills whose comparison failed can be retried here. The others must be pushed again by the partner.
  const { toRetry, toPushAgain, taskCodes } = query.data;
  const hasBillsToRetry = toRetry.bills > 0;
  const hasWaitingBills = hasBillsToRetry || toPushAgain.bills > 0;
  if (!hasWaitingBills && savedText === undefined && retried === null) return null;
  const bills = formats.count(toRetry.bills);
  const retry = async () => {
    const chosen = taskCodes.slice(0, TASKS_MAX);
    const { data } = await runTasks({
      body: { stage: 'income-diff', taskCodes: chosen, maxTaskCount: TASKS_MAX },
      throwOnError: true,
    });
    const isRunning = data.succeeded + data.failed < data.selected;
    setRetried({ bills, outcome: data.failed > 0 ? 'warning' : isRunning ? 'info' : 'success' });
  };
  const outcomes = {
    success: words.retried,
    warning: () => words.retryFailed,
    info: () => words.stillRunning,
  };
  const lines = [
    savedText,
    retried === null ? undefined : outcomes[retried.outcome](retried.bills),
    hasBillsToRetry ? words.waiting(bills, formats.money(toRetry.amount)) : undefined,
    toPushAgain.bills === 0
      ? undefined
      : words.pushAgain(formats.count(toPushAgain.bills), formats.money(toPushAgain.amount)),
    hasWaitingBills || retried !== null ? undefined : words.noneWaiting,
  ].filter((line) => line !== undefined);
  return (
    <Alert
      type={hasWaitingBills ? 'warning' : (retried?.outcome ?? 'success')}
      showIcon
      title={lines.join(' ')}
      description={hasBillsToRetry && isMapped ? words.waitingAbout : null}
      action={
        <Flex gap={8} align="center">
          {savedText === undefined ? null : <Link to={stationPath(stationId)}>{words.toStation}</Link>}
          {hasBillsToRetry && isMapped ? (
            <ActionButton
              role="operator"
              label={words.retry}
              about={words.waiting(bills, formats.money(toRetry.amount))}
              reason="none"
              button={{ type: 'primary' }}
              run={retry}
            />
          ) : null}
        </Flex>
      }
    />
  );
}
