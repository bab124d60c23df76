/** The waiting reports of unknown payments with the months that they fit, and the button that books them (HLD-5). */
import { useInfiniteQuery } from '@tanstack/react-query';
import { Alert, Checkbox, Flex } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import {
  bookUnknownPayments,
  listUnknownPaymentsInfiniteOptions,
  type UnknownPayment,
  type UnknownPaymentBookings,
} from '../../api/client.ts';
import { PAGED } from '../../api/paged.ts';
import { roofPath, unmatchedResultsPath } from '../../links.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { ExportButtons } from '../../parts/export-buttons.tsx';
import { LinkButton } from '../../parts/link-button.tsx';
import { amountColumn, RecordTable } from '../../parts/record-table.tsx';
import { useTexts } from '../../texts/language.ts';

const REFUSALS_SHOWN = 5;

export function UnknownPayments() {
  const { paymentHold: words } = useTexts();
  const query = useInfiniteQuery({ ...listUnknownPaymentsInfiniteOptions(), ...PAGED, staleTime: 0 });
  const [takesOldest, setTakesOldest] = useState(false);
  const [steps, setSteps] = useState<readonly UnknownPaymentBookings[]>([]);
  const bookAll = async (reason: string): Promise<void> => {
    setSteps([]);
    for (let from: { cursor?: string } | null = {}; from !== null;) {
      const step: UnknownPaymentBookings = (
        await bookUnknownPayments({ body: { reason, takesOldest, ...from }, throwOnError: true })
      ).data;
      setSteps((before) => [...before, step]);
      from = step.nextCursor === null ? null : { cursor: step.nextCursor };
    }
  };
  const actions = (
    <>
      <ExportButtons list="unknown-payments" filters={{}} />
      <LinkButton to={unmatchedResultsPath()}>{words.byHand}</LinkButton>
      <ActionButton
        role="clerk"
        label={words.bookFitting}
        reason="required"
        button={{ type: 'primary' }}
        about={
          <Flex vertical gap={8}>
            {words.bookAbout}
            <Checkbox checked={takesOldest} onChange={({ target }) => setTakesOldest(target.checked)}>
              {words.takeOldest}
            </Checkbox>
          </Flex>
        }
        afterReason={<Progress steps={steps} />}
        onOpen={() => setSteps([])}
        run={bookAll}
      />
    </>
  );
  return (
    <>
      <Progress steps={steps} />
      <RecordTable<UnknownPayment>
        query={query}
        label={words.book}
        emptyText={words.none}
        rowKey="id"
        actions={query.data?.pages[0]?.items.length ? actions : undefined}
        columns={[
          {
            title: words.payment,
            render: (_, { namedAs, holder }) => (
              <>
                {holder} <span className="soft">{namedAs}</span>
              </>
            ),
          },
          amountColumn(words.amount, ({ amount }) => amount),
          {
            title: words.months,
            render: (_, { platformStationId: id, months }) =>
              id === null ? '–' : <Link to={roofPath(id)}>{months.join(' ')}</Link>,
          },
          { title: words.verdict, render: (_, { verdict }) => words.verdicts[verdict] },
        ]}
      />
    </>
  );
}

function Progress({ steps }: { steps: readonly UnknownPaymentBookings[] }) {
  const { paymentHold: words } = useTexts();
  if (steps.length === 0) return null;
  const sum = (name: 'booked' | 'dismissed' | 'left'): number =>
    steps.reduce((total, step) => total + step[name], 0);
  const refusals = new Set(steps.flatMap(({ refused }) => refused.map(({ message }) => message)));
  return (
    <Alert
      type={sum('left') > 0 ? 'warning' : 'success'}
      title={words.done(sum('booked'), sum('dismissed'), sum('left'))}
      description={[...refusals].slice(0, REFUSALS_SHOWN).join(' ')}
    />
  );
}
