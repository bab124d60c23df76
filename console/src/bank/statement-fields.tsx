/** The paying account, the period and the closing balance of an account statement that is being imported. */

import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { Alert, Button, Card, Flex } from 'antd';
import { useState } from 'react';
import { checkImport, type Import, listBankMonthsOptions, removeBankDoubles } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import type { CheckAgain } from '../imports/use-check-again.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { TextField } from '../parts/field.tsx';
import type { FieldProps } from '../parts/filter-fields.tsx';
import { Picker } from '../parts/picker.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { useTexts } from '../texts/language.ts';

function useAccountNames() {
  const { data, isPending } = useQuery(listBankMonthsOptions({ query: { limit: 1_000 } }));
  const names = new Map(
    data?.items.map(({ accountId, holder, bankName, accountNo }) => [
      accountId,
      `${holder} · ${bankName} ${accountNo}`,
    ]),
  );
  return { names, isPending };
}

export function AccountName({ id }: { id: string }) {
  return <span>{useAccountNames().names.get(id)}</span>;
}

export function PayingAccountField({ value, onChange }: FieldProps) {
  const { reconciliation: words } = useTexts();
  const { names, isPending } = useAccountNames();
  return (
    <Picker
      showSearch={{ optionFilterProp: 'label' }}
      aria-label={words.account}
      placeholder={words.account}
      loading={isPending}
      notFoundContent={words.noAccounts}
      value={value ?? null}
      onChange={onChange}
      options={[...names].map(([id, label]) => ({ value: id, label }))}
      style={{ width: 420, maxWidth: '100%' }}
    />
  );
}

interface PeriodProps {
  readonly one: Import;
  readonly mayCheck: boolean;
  readonly check: CheckAgain;
  /** The import must not be confirmed while the fields have values that it does not know. */
  readonly onEdit: (isEdited: boolean) => void;
}

export function StatementPeriod({ one, mayCheck, check, onEdit }: PeriodProps) {
  const { reconciliation: words } = useTexts();
  const [stated, setStated] = useState(one.bankStatement);
  const set = (name: keyof typeof stated, value: string | null) => {
    setStated({ ...stated, [name]: value?.replace(/[,，\s]/g, '') || undefined });
    onEdit(true);
  };
  return (
    <Card size="small">
      <p>{words.periodAbout}</p>
      <Flex gap={12} align="end" wrap>
        <PayingAccountField value={stated.account} onChange={(value) => set('account', value)} />
        {(['firstDay', 'lastDay', 'closingBalance'] as const).map((name) => (
          <TextField
            key={name}
            label={words[name]}
            type={name === 'closingBalance' ? 'text' : 'date'}
            value={stated[name] ?? ''}
            onChange={(text) => set(name, text)}
            style={{ display: 'block', width: 150 }}
          />
        ))}
        <Button
          disabled={!mayCheck}
          onClick={() => check.mutate({ bankStatement: stated }, { onSuccess: () => onEdit(false) })}
        >
          {words.checkAgain}
        </Button>
      </Flex>
    </Card>
  );
}

/** Statements that name no period get their whole months, all with one click (REC-10). */
export function WholeMonths({ all }: { all: readonly Import[] }) {
  const { reconciliation: words } = useTexts();
  const queries = useQueryClient();
  const some = all.filter(({ state, wholeMonths }) => state === 'CHECKED' && wholeMonths !== null);
  const state = useMutation({
    async mutationFn() {
      for (const { id, bankStatement, wholeMonths } of some) {
        const body = { bankStatement: { ...bankStatement, ...wholeMonths } };
        await checkImport({ path: { id }, body, throwOnError: true });
      }
    },
    onSettled: () => queries.invalidateQueries(),
  });
  if (some.length === 0) return null;
  const periods = new Set(some.map(({ wholeMonths: one }) => `${one!.firstDay} – ${one!.lastDay}`));
  return (
    <Alert
      type="info"
      showIcon
      title={words.noPeriod(some.length)}
      description={
        <Flex vertical gap={8} align="start">
          {words.wholeMonthsAbout([...periods].sort().join(', '))}
          <Button loading={state.isPending} onClick={() => state.mutate()}>
            {words.wholeMonths}
          </Button>
          <Refusal error={state.error} />
        </Flex>
      }
    />
  );
}

export function StoredTwice({ one: { id, doubles, state }, check }: Pick<PeriodProps, 'one' | 'check'>) {
  const { reconciliation: words } = useTexts();
  const formats = useFormats();
  if (doubles === null || state !== 'REFUSED') return null;
  const title = words.doubles(formats.count(doubles.count), formats.money(doubles.amount));
  const lines = doubles.firstLines.map(
    (one) => `${one.day}  ${formats.money(one.amount)}  ${one.counterparty ?? ''}`,
  );
  const remove = (reason: string) =>
    removeBankDoubles({ path: { id }, body: { reason }, throwOnError: true }).finally(() => check.mutate({}));
  return (
    <Alert
      type="warning"
      showIcon
      title={title}
      description={<div style={{ whiteSpace: 'pre-wrap' }}>{lines.join('\n')}</div>}
      action={
        <ActionButton
          role="clerk"
          label={words.removeDoubles}
          title={title}
          about={words.removeDoublesAbout}
          reason="required"
          danger
          run={remove}
        />
      }
    />
  );
}
