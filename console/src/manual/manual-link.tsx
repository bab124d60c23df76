/** Opens the page of the manual that explains the current page, in a new tab, so that no input is lost. */
import { QuestionCircleOutlined } from '@ant-design/icons';
import { Link, useLocation } from 'react-router';
import { useTexts } from '../texts/language.ts';

/** For each page in docs/clerks/, the first parts of the addresses that it explains. Others lead to the contents. */
const EXPLAINS: Readonly<Record<string, readonly string[]>> = {
  terms: ['partners'],
  'first-month': ['project-companies', 'earlier-payments'],
  'each-month': ['today', 'pushes', 'missing'],
  figures: ['project-company-months'],
  verify: ['bills', 'differences', 'bulk-actions'],
  pay: ['pay', 'payment-orders', 'payment-sessions', 'double-payment-approvals'],
  audit: ['payment-audit'],
  payees: ['bank-accounts'],
  'failed-transfers': ['failed-transfers'],
  'bank-files': ['bank-checklist'],
  returns: ['unmatched-results'],
  decisions: ['owner-decisions'],
  statement: ['statements'],
  'cash-forecast': ['cash-forecast'],
  'accounting-summary': ['accounting-summary'],
  'transfer-trail': ['transfer-trail'],
  'village-list': ['village-list'],
  reconcile: ['bank'],
  rent: ['households', 'own-stations', 'stations'],
  owed: ['owner-balances'],
  mistakes: ['payment-hold'],
  files: ['imports'],
};

export function ManualLink() {
  const { shell } = useTexts();
  const [, address = ''] = useLocation().pathname.split('/');
  const page = Object.keys(EXPLAINS).find((name) => EXPLAINS[name]!.includes(address)) ?? '';
  return (
    <Link to={`/manual/${page}`} target="_blank" className="account">
      <QuestionCircleOutlined aria-hidden /> <span>{shell.manual}</span>
    </Link>
  );
}
