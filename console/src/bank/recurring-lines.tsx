/** Unknown lines that recur in several paying accounts, such as fees. One rule settles each kind in all accounts (REC-14). */
import { useQuery } from '@tanstack/react-query';
import { Flex } from 'antd';
import { proposeRule } from '../../../src/domain/bank/proposed-rule.ts';
import { moneyText, sumOf } from '../../../src/domain/money.ts';
import { type BankLine, listBankLinesOptions } from '../api/client.ts';
import { pollAlways } from '../api/poll.ts';
import { useFormats } from '../formats.ts';
import { Amount } from '../parts/amount.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { useTexts } from '../texts/language.ts';
import { useReloadOnChange } from '../use-reload-on-change.ts';
import { AddRule } from './files-and-rules.tsx';

/** A rule for many lines is applied in the background. */
const REFRESH_MS = 2_000;

const countAccounts = (lines: readonly BankLine[]) => new Set(lines.map(({ accountId }) => accountId)).size;

export function RecurringLines() {
  const { reconciliation: words } = useTexts();
  const formats = useFormats();
  const { data, error } = useQuery({
    ...listBankLinesOptions({ query: { state: 'OPEN', issue: 'UNKNOWN', limit: 1_000 } }),
    refetchInterval: (polled) => pollAlways(polled, REFRESH_MS),
    refetchIntervalInBackground: true,
    gcTime: 0,
  });
  useReloadOnChange(data?.items.map(({ id }) => id).join() ?? null);
  const all = data?.items ?? [];
  const rules = new Map(
    all
      .map((line) => ({ line, ...proposeRule(line) }))
      .filter(({ phrase }) => phrase !== '')
      .map((rule) => [`${words.fields[rule.field]} “${rule.phrase}”`, rule]),
  );
  const kinds = [...rules].flatMap(([name, { line, field, phrase }]) => {
    const lines = all.filter((one) => one[field]?.includes(phrase));
    return countAccounts(lines) > 1 ? { name, line, lines } : [];
  });
  if (kinds.length === 0) return <Refusal error={error} />;
  return (
    <>
      <strong>{words.recurring}</strong>
      {kinds.map(({ name, line, lines }) => (
        <Flex
          key={name}
          role="group"
          aria-label={name}
          gap={12}
          align="center"
          wrap
          style={{ width: '100%' }}
        >
          <span style={{ flex: '1 1 160px' }}>{name}</span>
          {data?.nextCursor === null ? (
            <>
              <span className="soft">
                {words.inAccounts(formats.count(lines.length), countAccounts(lines))}
              </span>
              <Amount value={moneyText(sumOf(lines.map(({ amount }) => amount)))} />
            </>
          ) : null}
          <AddRule accountId={line.accountId} line={line} />
        </Flex>
      ))}
    </>
  );
}
