/** The months of paying accounts that wait for a clerk, on Today. */

import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { type BankMonth, listBankMonthsOptions } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { reconciliationPath } from '../links.ts';
import { useTexts } from '../texts/language.ts';

const SHOWN_MAX = 5;

export function useUnreconciledMonths(): readonly BankMonth[] {
  return (
    useQuery(listBankMonthsOptions({ query: { isDue: 'true', limit: SHOWN_MAX + 1 } })).data?.items ?? []
  );
}

export function UnreconciledMonths({ months }: { months: readonly BankMonth[] }) {
  const { reconciliation: words } = useTexts();
  const formats = useFormats();
  if (months.length === 0) return null;
  return (
    <section>
      <h3 className="soft heading">{words.due}</h3>
      <ul className="links">
        {months.slice(0, SHOWN_MAX).map((one) => (
          <li key={reconciliationPath(one)}>
            <Link
              to={reconciliationPath(one)}
            >{`${formats.month(one.month)} · ${one.holder} ${one.accountNo} · ${words.states[one.state]}`}</Link>
          </li>
        ))}
        {months.length > SHOWN_MAX ? (
          <li>
            <Link to="/bank">{words.allMonths}</Link>
          </li>
        ) : null}
      </ul>
    </section>
  );
}
