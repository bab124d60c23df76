/** Shows the answer of a query: first a placeholder, then the answer, or the error with a button to try again. */
import type { UseQueryResult } from '@tanstack/react-query';
import { Alert, Button, Card, Skeleton } from 'antd';
import type { ReactNode } from 'react';
import { RefusedError } from '../api/refused-error.ts';
import { useTexts } from '../texts/language.ts';

interface LoadedProps<Answer> {
  readonly query: UseQueryResult<Answer, unknown>;
  readonly children: (answer: Answer) => ReactNode;
}

export function Loaded<Answer>({ query, children }: LoadedProps<Answer>) {
  const { states } = useTexts();
  if (query.data !== undefined) return children(query.data);
  if (query.isError) return <LoadingFailed error={query.error} retry={() => query.refetch()} />;
  return (
    <Card aria-busy="true" aria-label={states.loading}>
      <Skeleton active paragraph={{ rows: 6 }} />
    </Card>
  );
}

export function LoadingFailed({ error, retry }: { error: unknown; retry: () => unknown }) {
  const { states } = useTexts();
  const refused = error instanceof RefusedError ? error : null;
  const isClientError = refused !== null && refused.status < 500;
  const traceId = refused?.traceId ?? null;
  return (
    <Alert
      type="error"
      showIcon
      title={isClientError ? refused.title : states.failed}
      description={
        <>
          <div>{isClientError || refused?.code === 'DISK_FULL' ? refused.message : states.unavailable}</div>
          {traceId === null ? null : <small>{states.traceId(traceId)}</small>}
        </>
      }
      action={<Button onClick={retry}>{states.retry}</Button>}
    />
  );
}
