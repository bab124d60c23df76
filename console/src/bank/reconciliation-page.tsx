/** One month of a paying account: the bank's figures, what explains them, the lines behind them, and the sign-off. */

import { useQuery } from '@tanstack/react-query';
import { Alert, Card, Empty, Flex } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import type { BankFigure } from '../../../src/domain/bank/bank-words.ts';
import { centsOf, centsText } from '../../../src/domain/decimal-text.ts';
import { type Reconciliation, showReconciliationOptions, signOffMonth } from '../api/client.ts';
import { pollAlways } from '../api/poll.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { ImportButton } from '../imports/import-button.tsx';
import { reconciliationPath } from '../links.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Amount } from '../parts/amount.tsx';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { MonthField } from '../parts/filter-fields.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { useTexts } from '../texts/language.ts';
import { useReloadOnChange } from '../use-reload-on-change.ts';
import { BothSides, type Shown } from './both-sides.tsx';
import { FilesAndRules } from './files-and-rules.tsx';
import { SignerTag } from './signer.tsx';

/** Lines are matched in the background, also after a rule or a booking. */
const REFRESH_MS = 3_000;

export function ReconciliationPage() {
  const { reconciliation: words } = useTexts();
  const [scope, change] = useFilters(['accountId', 'month']);
  const query = useQuery({
    ...showReconciliationOptions({ query: { ...scope, limit: 1 } }),
    refetchInterval: (polled) => pollAlways(polled, REFRESH_MS),
  });
  const one = query.data?.summary;
  useReloadOnChange(one?.version ?? null);
  return (
    <Page
      title={words.title}
      about={one && `${one.holder} · ${one.bankName} ${one.accountNo}`}
      actions={
        <>
          <MonthField
            label={words.month}
            value={scope.month ?? one?.month}
            onChange={(month) => change({ month })}
          />
          <ImportButton kind="bank-lines" account={one?.accountId} />
          <ExportButtons list="reconciliation" filters={scope} />
        </>
      }
    >
      <Loaded query={query}>
        {({ summary }) =>
          summary === null ? (
            <Empty description={words.noAccounts} />
          ) : (
            <>
              <Verdict one={summary} />
              <Figures one={summary} />
              <BothSides key={summary.month} one={summary} />
              <FilesAndRules one={summary} />
            </>
          )
        }
      </Loaded>
    </Page>
  );
}

function Verdict({ one }: { one: Reconciliation }) {
  const { reconciliation: words } = useTexts();
  const formats = useFormats();
  const { accountId, month, version, upToDay, openItems, gaps, differences, signedBy, reopenedBecause } = one;
  const [seen, setSeen] = useState(version);
  if (!one.isCurrent)
    return <Alert type="info" showIcon title={words.matching(formats.count(one.newLines))} />;
  const isSigned = one.state === 'SIGNED';
  const recorded = words.recorded(
    isSigned ? signedBy! : words.you,
    formats.count(one.ownResults),
    formats.count(one.results),
  );
  const yourPart = words.yourPart(one);
  const title =
    upToDay === null
      ? words.noStatement
      : openItems === 0
        ? words.agrees(upToDay)
        : words.differs(formats.count(openItems));
  const notes = [
    ...gaps.map((gap) => words.gap(gap.firstDay, gap.lastDay, formats.money(gap.amount))),
    gaps.length > 0 && words.gapAdvice,
    ...differences.map((own) => words.balanceDiffers(own.firstDay, own.lastDay, formats.money(own.amount))),
    signedBy && `${words.signed(signedBy, formats.time(one.signedTime!))} ${one.reason ?? ''}`,
    reopenedBecause && words.reopened(words.causes[reopenedBecause]),
    recorded,
    !isSigned && upToDay !== null && yourPart !== '' && yourPart,
  ].filter((note) => typeof note === 'string');
  return (
    <Alert
      showIcon
      type={upToDay !== null && openItems === 0 ? 'success' : 'warning'}
      title={
        <>
          {title} {isSigned ? <SignerTag part={one.signerPart} /> : null}
        </>
      }
      description={notes.map((note) => <div key={note}>{note}</div>)}
      action={
        isSigned || upToDay === null ? null : (
          <ActionButton
            role="clerk"
            label={words.signOff}
            about={`${title} ${recorded} ${yourPart} ${words.signOffAbout}`}
            reason={openItems > 0 ? 'required' : 'optional'}
            button={{
              type: 'primary',
              disabled: gaps.length + differences.length + one.otherSigners.length > 0,
            }}
            onOpen={() => setSeen(version)}
            run={(reason) =>
              signOffMonth({
                body: { accountId, month, version: seen, reason: reason || undefined },
                throwOnError: true,
              })
            }
          />
        )
      }
    />
  );
}

const SHOWN_FOR: Readonly<Record<BankFigure, Shown>> = {
  opening: 'all',
  credits: 'credits',
  debits: 'debits',
  gaps: 'all',
  closing: 'all',
  journal: 'journal',
  other: 'other',
  openLines: 'open',
  openJournal: 'open',
  timing: 'timing',
};

/** An ordinary month has none of these. */
const EXCEPTIONS: readonly BankFigure[] = ['gaps', 'openLines', 'openJournal', 'timing'];

function Figures({ one }: { one: Reconciliation }) {
  const { reconciliation: words } = useTexts();
  const formats = useFormats();
  const { figures } = one;
  const movement = formats.money(centsText(centsOf(figures.credits) + centsOf(figures.debits)));
  const card = (title: string, names: readonly BankFigure[], extra?: string) => (
    <Card size="small" title={title} extra={extra} style={{ flex: '1 1 320px' }}>
      {names
        .filter((name) => !EXCEPTIONS.includes(name) || centsOf(figures[name]) !== 0n)
        .map((name) => (
          <Flex key={name} justify="space-between" gap={12} style={{ paddingBlock: 3 }}>
            {words.figures[name]}
            <Link to={reconciliationPath(one, { shown: SHOWN_FOR[name] })}>
              <Amount value={figures[name]} strong={name === 'closing'} />
            </Link>
          </Flex>
        ))}
    </Card>
  );
  if (one.upToDay === null) return null;
  return (
    <Flex gap={12} wrap>
      {card(words.atBank, ['opening', 'credits', 'debits', 'gaps', 'closing'])}
      {card(
        words.explained,
        ['journal', 'other', 'openLines', 'openJournal', 'timing'],
        `${words.movement} ${movement}`,
      )}
    </Flex>
  );
}
