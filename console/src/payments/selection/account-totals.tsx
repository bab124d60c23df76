/** The files, transfers and amount of each paying account, across all partners of the payment preview (TRF-20). */
import { Card, Flex } from 'antd';
import { moneyText, sumOf } from '../../../../src/domain/money.ts';
import type { DuePayment } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { useTexts } from '../../texts/language.ts';
import { accountText } from '../accounts/kept-accounts.tsx';
import { SumLine } from '../sum-line.tsx';

export function AccountTotals({ previews }: { previews: readonly DuePayment[] }) {
  const { checklist: words } = useTexts();
  const companies = previews.flatMap((preview) => preview.companies);
  // The card of a single partner has the same lines.
  if (previews.length < 2 || companies.every(({ payingAccount }) => payingAccount === null)) return null;
  const accounts = Map.groupBy(companies, (one) => `${one.projectCompanyId} ${one.payingAccount?.id}`);
  return (
    <Card size="small" role="region" aria-label={words.byAccount} title={words.byAccount}>
      <Flex vertical gap={8}>
        {[...accounts].map(([key, own]) => {
          const { projectCompanyName, payingAccount } = own[0]!;
          return (
            <SumLine
              key={key}
              bills={own.reduce((sum, { bills }) => sum + bills, 0)}
              amount={moneyText(sumOf(own.map(({ amount }) => amount)))}
            >
              {projectCompanyName ?? '–'}{' '}
              <span className="soft">{payingAccount ? accountText(payingAccount) : words.byList}</span>
              <ExpectedTransfers companies={own} />
            </SumLine>
          );
        })}
      </Flex>
    </Card>
  );
}

/** Each order has its own batches, so the partners' figures add up. */
export function ExpectedTransfers({ companies }: { companies: DuePayment['companies'] }) {
  const { checklist: words } = useTexts();
  const formats = useFormats();
  const all = companies.flatMap(({ expected }) => expected ?? []);
  const sum = (name: 'files' | 'transfers') =>
    formats.count(all.reduce((total, one) => total + one[name], 0));
  return all.length === 0 ? null : (
    <div className="soft">{words.expected(sum('files'), sum('transfers'))}</div>
  );
}
