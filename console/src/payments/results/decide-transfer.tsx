/**
 * The dialog in which a clerk decides all bank results of a transfer. It also shows the related bank statement lines,
 * and the books that would result (RES-4).
 */

import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Alert, Flex, Select, Table } from 'antd';
import { useState } from 'react';
import { centsOf, centsText } from '../../../../src/domain/decimal-text.ts';
import {
  checkReportFacts,
  type PaymentReport,
  type StateReportFactsData,
  stateReportFacts,
  type TransferReports,
} from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { Amount } from '../../parts/amount.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { useTexts } from '../../texts/language.ts';
import { BankResultTag, Reported } from './bank-result-cells.tsx';

type Fact = NonNullable<StateReportFactsData['body']>['facts'][number];
type BankResult = TransferReports['reports'][number];

const TABLE = { size: 'small', pagination: false, scroll: { x: 560 } } as const;

export function DecideTransfer({ bankResult }: { bankResult: PaymentReport }) {
  const { transferBankResults: words } = useTexts();
  const [facts, setFacts] = useState<Fact[]>([]);
  return (
    <ActionButton
      role="clerk"
      label={words.decide}
      confirmLabel={words.save}
      title={words.title(
        bankResult.householdName ?? bankResult.partnerStationNo ?? '',
        bankResult.orderNo ?? '',
      )}
      width={900}
      reason="required"
      ready={facts.length > 0}
      button={{ size: 'small' }}
      successText={words.saved}
      onOpen={() => setFacts([])}
      run={(reason) => stateReportFacts({ path: { id: bankResult.id }, body: { facts, reason } })}
      about={<Transfer id={bankResult.id} facts={facts} onChange={setFacts} />}
    />
  );
}

interface FactsProps {
  readonly facts: Fact[];
  readonly onChange: (facts: Fact[]) => void;
}

function Transfer({ id, facts, onChange }: FactsProps & { readonly id: string }) {
  const {
    transferBankResults: words,
    unmatched,
    filters,
    bankResults: names,
    bankResultSources,
    mismatches,
  } = useTexts();
  const query = useQuery({
    queryKey: ['checkReportFacts', id, facts],
    queryFn: async () => (await checkReportFacts({ path: { id }, body: { facts }, throwOnError: true })).data,
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
  const money = <Name extends string>(title: string, name: Name) => ({
    title,
    align: 'right' as const,
    render: (_: unknown, row: Record<Name, string | null>) => <Amount value={row[name]} />,
  });
  return (
    <Loaded query={query}>
      {({ reports: bankResults, lines, months, refusal }) => (
        <Flex vertical gap={8}>
          <strong>{words.statement}</strong>
          {lines.length === 0 ? (
            <span className="soft">{words.noLines}</span>
          ) : (
            <Table
              {...TABLE}
              rowKey="id"
              dataSource={lines}
              columns={[
                { title: words.day, dataIndex: 'day' },
                { title: words.lineText, render: (_, one) => [one.counterparty, one.remark].join(' ') },
                money(words.lineAmount, 'amount'),
              ]}
            />
          )}
          <strong>{words.bankResults}</strong>
          <Table
            {...TABLE}
            rowKey="id"
            dataSource={bankResults}
            columns={[
              {
                title: names.source,
                render: (_, one) => (
                  <>
                    {names.bankResult(one.id)}
                    <div className="soft">{one.source && bankResultSources[one.source]}</div>
                  </>
                ),
              },
              { title: unmatched.reported, render: (_, one) => <Reported bankResult={one} /> },
              money(unmatched.amount, 'amount'),
              {
                title: words.fact,
                render: (_, one) =>
                  one.isOfTransfer ? (
                    <FactField bankResult={one} all={bankResults} facts={facts} onChange={onChange} />
                  ) : (
                    <span className="soft">{words.ofOtherPayment}</span>
                  ),
              },
              {
                title: words.after,
                render: (_, { id, statusAfter, mismatch }) => {
                  const isTrue = facts.some(({ reportId, says }) => reportId === id && says === 'TRUE');
                  const why = isTrue && refusal === null ? 'AWAITS_PAYMENT' : mismatch;
                  return (
                    <>
                      <BankResultTag status={statusAfter} />
                      {statusAfter === 'OPEN' && why ? (
                        <div className="soft marks">{mismatches[why]}</div>
                      ) : null}
                    </>
                  );
                },
              },
            ]}
          />
          <strong>{words.books}</strong>
          {lines.length > 0 && bankResults.some((one) => deniesPayment(one, facts)) ? (
            <Alert type="warning" showIcon title={words.deniesDebit} />
          ) : null}
          {refusal === null ? null : <Alert type="error" showIcon title={refusal} />}
          <Table
            {...TABLE}
            rowKey="billYearMonth"
            loading={query.isPlaceholderData}
            dataSource={months}
            columns={[
              { title: filters.month, dataIndex: 'billYearMonth' },
              money(words.ordered, 'billAmount'),
              money(words.paidNow, 'paidAmount'),
              money(words.paidAfter, 'paidAfter'),
              { title: words.after, render: (_, month) => <Outlook month={month} /> },
            ]}
          />
        </Flex>
      )}
    </Loaded>
  );
}

function deniesPayment({ id, outcome }: BankResult, facts: readonly Fact[]): boolean {
  return outcome === 'PAID' && facts.some(({ reportId, says }) => reportId === id && says === 'FALSE');
}

function Outlook({ month }: { month: TransferReports['months'][number] }) {
  const { transferBankResults: words } = useTexts();
  const formats = useFormats();
  const rest = centsOf(month.billAmount) - centsOf(month.paidAfter);
  if (month.isHeldAfter) return words.held;
  if (rest === 0n) return words.even;
  return rest > 0n ? (
    words.unpaid(formats.money(centsText(rest)))
  ) : (
    <strong>{words.overpaid(formats.money(centsText(-rest)))}</strong>
  );
}

const keyOf = ({ says, repeatsId }: Omit<Fact, 'reportId'>) => `${says} ${repeatsId ?? ''}`;

function storedFactOf({ status, isConfirmed, repeatOfId }: BankResult): Omit<Fact, 'reportId'> {
  if (status === 'REPEAT') return { says: 'REPEATS', repeatsId: repeatOfId! };
  if (status === 'DISMISSED') return { says: 'FALSE' };
  return { says: status === 'BOOKED' || isConfirmed ? 'TRUE' : 'OPEN' };
}

function FactField({
  bankResult,
  all,
  facts,
  onChange,
}: FactsProps & { bankResult: BankResult; all: readonly BankResult[] }) {
  const { transferBankResults: words, bankResults: names } = useTexts();
  const { id: reportId, outcome } = bankResult;
  const stored = storedFactOf(bankResult);
  const originals = all.filter(
    (one) =>
      one !== bankResult && one.statusAfter !== 'REPEAT' && (one.outcome === 'PAID') === (outcome === 'PAID'),
  );
  const chosen = facts.find((one) => one.reportId === reportId) ?? stored;
  const repeatIds = new Set(
    [...originals.map(({ id }) => id), stored.repeatsId ?? [], chosen.repeatsId ?? []].flat(),
  );
  const labels = bankResult.mismatch === 'UNCERTAIN_FAILURE' ? words.factsOfUncertain : words.facts;
  const options = [
    ...(['TRUE', 'FALSE', 'OPEN'] as const).map((says) => ({ fact: { says }, label: labels[says] })),
    ...[...repeatIds].map((id) => ({
      fact: { says: 'REPEATS' as const, repeatsId: id },
      label: names.repeats(id),
    })),
  ].map((one) => ({ ...one, value: keyOf(one.fact) }));
  return (
    <Select
      aria-label={`${words.fact} ${names.bankResult(reportId)}`}
      style={{ width: 260 }}
      options={options}
      value={keyOf(chosen)}
      onSelect={(value, { fact }) => {
        const others = facts.filter((one) => one.reportId !== reportId);
        onChange(value === keyOf(stored) ? others : [...others, { reportId, ...fact }]);
      }}
    />
  );
}
