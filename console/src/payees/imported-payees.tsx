/** On the page of an import: its waiting payees by warning, and the buttons that approve or reject all of them. */
import { useQuery } from '@tanstack/react-query';
import { Alert, Card, Flex, Progress } from 'antd';
import { Link } from 'react-router';
import { hasEntered } from '../../../src/domain/payees/bank-account.ts';
import {
  type Import,
  type PayeeDecisionProgress,
  showImportedPayeesOptions,
  showPayeeDecisionOptions,
} from '../api/client.ts';
import { pollIf } from '../api/poll.ts';
import { useFormats } from '../formats.ts';
import { withQuery } from '../links.ts';
import { LinkButton } from '../parts/link-button.tsx';
import { LoadingFailed } from '../parts/loaded.tsx';
import { useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';
import { useReloadOnChange } from '../use-reload-on-change.ts';
import { ApproveAccounts, RejectAll, waitingOf, warningsIn } from './approve-accounts.tsx';

const REFRESH_MS = 500;

/** Shows nothing unless the import has ended, and has entered payees. */
export function ImportedPayees({ one }: { one: Import }) {
  const hasAccounts =
    one.columns.some(({ name }) => name === 'accountNo') &&
    ['payees', 'stations', 'paying-accounts'].includes(one.kind);
  return hasAccounts && one.startedBy !== null && one.state !== 'RUNNING' ? <Payees one={one} /> : null;
}

function Payees({ one }: { one: Import }) {
  const { bankAccounts: words } = useTexts();
  const formats = useFormats();
  const me = useMe();
  const path = { id: one.id };
  const counts = useQuery(showImportedPayeesOptions({ path }));
  const progress = useQuery({
    ...showPayeeDecisionOptions({ path }),
    refetchInterval: (polled) => pollIf(polled, polled.state.data?.last?.state === 'RUNNING', REFRESH_MS),
  });
  const last = progress.data?.last;
  useReloadOnChange(last === undefined ? null : `${last?.taskCode} ${last?.state}`);
  const failed = [counts, progress].find((query) => query.isError && query.data === undefined);
  if (failed !== undefined) return <LoadingFailed error={failed.error} retry={() => failed.refetch()} />;
  if (counts.data?.groups.length === 0) return null;
  const isOwn = hasEntered({ enteredBy: one.startedBy!, uploadedBy: one.createdBy }, me?.name ?? '');
  const { data } = counts;
  return (
    <section aria-label={words.ofImport.title}>
      <Card
        size="small"
        title={words.ofImport.title}
        loading={data === undefined || last === undefined}
        extra={<Link to={withQuery('/bank-accounts', { importId: one.id })}>{words.ofImport.showAll}</Link>}
      >
        <Flex vertical gap={12}>
          {last == null ? null : <LastDecision last={last} />}
          {data === undefined || last?.state === 'RUNNING' ? null : data.waiting === 0 ? (
            <span>{words.ofImport.noneWaits}</span>
          ) : (
            <>
              <strong>{words.ofImport.waiting(formats.count(data.waiting))}</strong>
              <Flex gap={8} wrap>
                {warningsIn(waitingOf(data)).map(({ warning, count }) => (
                  <LinkButton
                    key={warning}
                    to={withQuery('/bank-accounts', { importId: one.id, status: 'WAITING', warning })}
                  >
                    {`${words.warnings[warning]} ${formats.count(count)}`}
                  </LinkButton>
                ))}
              </Flex>
              <Flex gap={8} align="center" wrap>
                {isOwn ? (
                  <span className="soft">{words.needsOther}</span>
                ) : (
                  <ApproveAccounts
                    filters={{ importId: one.id }}
                    ofImport={one.kind === 'paying-accounts' ? undefined : data}
                  />
                )}
                <RejectAll id={one.id} counts={data} isOwn={isOwn} />
              </Flex>
            </>
          )}
        </Flex>
      </Card>
    </section>
  );
}

function LastDecision({ last }: { last: NonNullable<PayeeDecisionProgress['last']> }) {
  const { ofImport: words } = useTexts().bankAccounts;
  const formats = useFormats();
  const { state, decision, startedBy, versions, decided, leftOut } = last;
  if (state === 'RUNNING') {
    const text = words.running(formats.count(decided + leftOut), formats.count(versions));
    return (
      <div>
        <span role="status">{text}</span>
        <Progress aria-label={text} percent={Math.floor((100 * (decided + leftOut)) / versions)} />
      </div>
    );
  }
  const rest = leftOut === 0 ? undefined : words.leftOut(formats.count(leftOut));
  return (
    <Alert
      showIcon
      type={state === 'DONE' ? 'success' : 'warning'}
      title={words.ended[decision](startedBy, formats.count(decided))}
      description={state === 'DONE' ? rest : words.interrupted}
    />
  );
}
