/** Starts an inspection and shows its progress. When the inspection ends, the page reloads its findings. */
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Alert, Progress } from 'antd';
import { useEffect } from 'react';
import { showInspectionOptions, startInspection } from '../api/client.ts';
import { pollIf } from '../api/poll.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { useTexts } from '../texts/language.ts';

const REFRESH_MS = 500;

export function InspectButton({ onStart }: { onStart: (runId: string) => void }) {
  const { inspection: words } = useTexts();
  return (
    <ActionButton
      role="operator"
      label={words.start}
      title={words.startTitle}
      about={words.startAbout}
      reason="none"
      run={async () => {
        // With this header, the server answers at once and inspects in the background.
        const { data } = await startInspection({ body: {}, headers: { Prefer: 'respond-async' } });
        if (data !== undefined) onStart(data.runId);
      }}
    />
  );
}

export function InspectionProgress({ runId, onEnd }: { runId: string; onEnd: () => void }) {
  const { inspection: words } = useTexts();
  const queries = useQueryClient();
  const { data } = useQuery({
    ...showInspectionOptions({ path: { runId } }),
    refetchInterval: (polled) => pollIf(polled, true, REFRESH_MS),
    staleTime: 0,
  });
  const hasEnded = (data?.endedTime ?? null) !== null;
  useEffect(() => {
    if (hasEnded) void queries.invalidateQueries().then(onEnd);
  }, [hasEnded, queries, onEnd]);
  const { checkedRules = 0, ruleCount = 0 } = data ?? {};
  const text = words.progress(checkedRules, ruleCount);
  return (
    <Alert
      type="info"
      showIcon
      title={text}
      description={
        <Progress
          percent={Math.round((100 * checkedRules) / Math.max(1, ruleCount))}
          showInfo={false}
          aria-label={text}
        />
      }
    />
  );
}
