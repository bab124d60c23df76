/** Links from a bill that lacks a bank account to the page where a clerk enters, approves or frees it (PYT-2). */
import { Link } from 'react-router';
import { ACCOUNT_GAPS, type AccountGap } from '../../../../src/domain/payments/account-gaps.ts';
import { newImportPath, roofPath, withQuery } from '../../links.ts';
import { useTexts } from '../../texts/language.ts';

/** For many bills at once. */
const PAGES: Readonly<Record<AccountGap, string>> = {
  NO_PAYEE: newImportPath('payees'),
  PAYEE_WAITING: '/bank-accounts?kind=PAYEE&status=WAITING',
  PAYEE_HELD: '/bank-accounts?kind=PAYEE&status=HELD',
  NO_PAYING_ACCOUNT: '/project-companies',
  PAYING_ACCOUNT_WAITING: '/bank-accounts?kind=PAYING&status=WAITING',
  PAYING_ACCOUNT_HELD: '/bank-accounts?kind=PAYING&status=HELD',
};
const OF_PAYEE: readonly AccountGap[] = ['NO_PAYEE', 'PAYEE_WAITING', 'PAYEE_HELD'];

interface Props {
  /** Any reason against a payment. For one that is no `AccountGap`, nothing is shown. */
  readonly reason: string | null | undefined;
  /** Set for a single bill. */
  readonly platformStationId?: string | null;
}

export function AccountRemedy({ reason, platformStationId = null }: Props) {
  const { paying } = useTexts();
  const gap = ACCOUNT_GAPS.find((one) => one === reason);
  if (gap === undefined) return null;
  const isOfStation = platformStationId !== null && OF_PAYEE.includes(gap);
  return (
    <>
      {' '}
      <Link to={isOfStation ? withQuery(roofPath(platformStationId), { view: 'payees' }) : PAGES[gap]}>
        {paying.remedies[gap]}
      </Link>
    </>
  );
}
