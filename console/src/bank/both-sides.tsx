/** The lines behind a figure, at the bank and in the books. Open ones can be chosen, and matched or marked. */

import { Alert, Card, Checkbox, Flex, Tabs } from 'antd';
import { useState } from 'react';
import { centsOf, centsText } from '../../../src/domain/decimal-text.ts';
import { type BankLine, decideBankLines, type JournalLine, type Reconciliation } from '../api/client.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { useTexts } from '../texts/language.ts';
import { BankLinesTable, JournalTable } from './line-tables.tsx';

const SIDES = {
  open: { bank: { state: 'OPEN' }, books: { isOpen: 'true' } },
  all: { bank: {} },
  credits: { bank: { direction: 'IN' } },
  debits: { bank: { direction: 'OUT' } },
  other: { bank: { state: 'OTHER' } },
  timing: { bank: { acrossMonths: 'true' } },
  journal: { books: {} },
} as const;
export type Shown = keyof typeof SIDES;

export function BothSides({ one: { accountId, month } }: { one: Reconciliation }) {
  const { reconciliation: words } = useTexts();
  const [{ shown = 'open', matchId }, change] = useFilters(['shown', 'matchId']);
  const [ofAllMonths, setAllMonths] = useState(false);
  const sides = matchId ? { bank: { matchId }, books: { matchId } } : (SIDES[shown as Shown] ?? SIDES.open);
  const scope = { accountId, month: ofAllMonths || matchId ? undefined : month };
  const labels: Record<string, string> = {
    ...words.figures,
    open: words.openItems,
    all: words.allLines,
    journal: words.journal,
    match: words.oneMatch,
  };
  return (
    <Card size="small">
      <Tabs
        activeKey={matchId ? 'match' : shown}
        onChange={(key) => change({ shown: key, matchId: null })}
        items={[...Object.keys(SIDES), ...(matchId ? ['match'] : [])].map((key) => ({
          key,
          label: labels[key],
        }))}
      />
      <Flex vertical gap={12}>
        <Checkbox checked={ofAllMonths} onChange={({ target }) => setAllMonths(target.checked)}>
          {words.ofAllMonths}
        </Checkbox>
        {sides === SIDES.open ? (
          <OpenItems scope={scope} />
        ) : (
          <>
            {'bank' in sides ? <BankLinesTable filters={{ ...scope, ...sides.bank }} /> : null}
            {'books' in sides ? <JournalTable filters={{ ...scope, ...sides.books }} /> : null}
          </>
        )}
      </Flex>
    </Card>
  );
}

function OpenItems({ scope }: { scope: { accountId: string; month: string | undefined } }) {
  const { reconciliation: words } = useTexts();
  const formats = useFormats();
  const [lines, setLines] = useState<BankLine[]>([]);
  const [entries, setEntries] = useState<JournalLine[]>([]);
  const [takesBatches, setTakesBatches] = useState(false);
  const sum = (some: readonly { amount: string }[], sign = 1n) =>
    formats.money(centsText(some.reduce((all, { amount }) => all + sign * centsOf(amount), 0n)));
  // Each decision clears the ticks.
  const [decisions, setDecisions] = useState(0);
  const decide = (decision: 'MATCH' | 'OTHER') => async (reason: string) => {
    await decideBankLines({
      body: {
        ...{ accountId: scope.accountId, decision, reason },
        lineIds: lines.map(({ id }) => id),
        journalIds: entries.map(({ id }) => id),
        sumKeys: takesBatches ? entries.flatMap(({ sumKey, kind }) => (kind === 'PAID' && sumKey) || []) : [],
      },
      throwOnError: true,
    });
    setTakesBatches(false);
    setDecisions(decisions + 1);
  };
  const warning = lines.some(({ hasReports }) => hasReports) ? (
    <Alert type="warning" title={words.endsBankResults} />
  ) : null;
  const shared = {
    role: 'clerk',
    reason: 'required',
    button: { disabled: lines.length === 0 },
    ready: lines.length > 0,
    afterReason: warning,
  } as const;
  return (
    <>
      <Flex gap={8} align="center" wrap>
        <h2 className="subtitle" style={{ flex: 1 }}>
          {words.figures.openLines}
        </h2>
        <ActionButton
          {...shared}
          label={words.match}
          run={decide('MATCH')}
          about={
            <>
              <p>{words.matchAbout(sum(lines), sum(entries, -1n))}</p>
              <Checkbox checked={takesBatches} onChange={({ target }) => setTakesBatches(target.checked)}>
                {words.wholeBatches}
              </Checkbox>
            </>
          }
        />
        <ActionButton
          {...shared}
          label={words.other}
          about={words.otherAbout(formats.count(lines.length), sum(lines))}
          run={decide('OTHER')}
        />
      </Flex>
      <BankLinesTable
        key={`bank ${decisions}`}
        filters={{ ...scope, ...SIDES.open.bank }}
        onChoose={setLines}
      />
      <h2 className="subtitle">{words.figures.openJournal}</h2>
      <JournalTable
        key={`books ${decisions}`}
        filters={{ ...scope, ...SIDES.open.books }}
        onChoose={setEntries}
      />
    </>
  );
}
