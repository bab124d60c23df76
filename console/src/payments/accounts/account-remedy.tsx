/** Links from a bill that lacks a bank account to the page where a clerk enters, approves or frees it (PYT-2). */
import { Link } from 'react-router';
import { ACCOUNT_GAPS, type AccountGap } from '../../../../src/domain/payments/account-gaps.ts';
import { stationPath } from '../../links.ts';
import { useTexts } from '../../texts/language.ts';

const PAGES: Readonly<Record<AccountGap, string>> = {
  NO_PAYEE: '/bills?lacksAccount=true',
  PAYEE_WAITING: '/payees?status=WAITING',
  PAYEE_HELD: '/payees?status=HELD',
  NO_PAYING_ACCOUNT: '/project-companies',
  PAYING_ACCOUNT_WAITING: '/project-companies',
  PAYING_ACCOUNT_HELD: '/project-companies',
};

interface Props {
  /** Any reason against a payment. For one that is no `AccountGap`, nothing is shown. */
  readonly reason: string | null | undefined;
  /** Set for a single bill. Its payee is then found on the station's page. */
  readonly stationId?: string | null;
}

export function AccountRemedy({ reason, stationId = null }: Props) {
  const { paying } = useTexts();
  const gap = ACCOUNT_GAPS.find((one) => one === reason);
  if (gap === undefined) return null;
  const isOnStation = stationId !== null && (gap === 'NO_PAYEE' || gap === 'PAYEE_HELD');
  return (
    <>
      {' '}
      <Link to={isOnStation ? stationPath(stationId) : PAGES[gap]}>{paying.remedies[gap]}</Link>
    </>
  );
}
