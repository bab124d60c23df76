/** The account of each owner on the household's page, with its open items and its decisions (OWE-1, OWE-6). */

import { useQuery } from '@tanstack/react-query';
import { Alert, Card, Flex } from 'antd';
import { Link } from 'react-router';
import { amount } from '../../../src/domain/money.ts';
import { besideReason, totalOf } from '../../../src/domain/owed/balances.ts';
import { type StationOwnerAccount, showRoofOptions, showStationAccountsOptions } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { withQuery } from '../links.ts';
import { Amount } from '../parts/amount.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { SettleOverpayment } from '../payments/overpayments/settle-overpayment.tsx';
import { useTexts } from '../texts/language.ts';
import { DecideButton } from './decide-dialog.tsx';
import { Decisions } from './decisions/decisions.tsx';
import { isSettlement, useDecisions } from './decisions/use-decisions.ts';
import { ReturnedMoney } from './returned-money.tsx';

export function StationAccounts({ platformStationId }: { platformStationId: string }) {
  const { decisions: words } = useTexts();
  const query = useQuery(showStationAccountsOptions({ path: { id: platformStationId } }));
  const decisions = useDecisions({ platformStationId });
  return (
    <section aria-label={words.ofStation}>
      <Card size="small" title={words.ofStation} extra={<Link to="/owner-decisions">{words.all}</Link>}>
        <Loaded query={query}>
          {({ accounts, isFilling }) => (
            <Flex vertical gap={16}>
              {isFilling ? <Alert type="info" showIcon title={words.filling} /> : null}
              {accounts.map((account) => (
                <Account key={account.ownerId} account={account} platformStationId={platformStationId} />
              ))}
              {decisions.isError || decisions.data?.pages[0]?.items.length ? (
                <Decisions filters={{ platformStationId }} />
              ) : null}
            </Flex>
          )}
        </Loaded>
      </Card>
    </section>
  );
}

function Account({
  account,
  platformStationId,
}: {
  account: StationOwnerAccount;
  platformStationId: string;
}) {
  const { decisions: words, ownerBalances } = useTexts();
  const formats = useFormats();
  const { ownerId, householdName, balance, lastPayment, options, hasPendingDecision } = account;
  // `lastPayment` has the amount of one bill, but the owner knows the amount of the transfer (BAL-2).
  const transfers = useQuery(showRoofOptions({ path: { id: platformStationId } })).data?.transfers;
  const dayOf = ({ time }: { time: string | null }) => time && formats.day(time);
  const transfer =
    lastPayment &&
    transfers &&
    (transfers.findLast(
      (one) => one.ownerId === ownerId && !one.amount.startsWith('-') && dayOf(one) === dayOf(lastPayment),
    ) ??
      lastPayment);
  const groups = Map.groupBy(account.parts, (item) =>
    [item.reason, item.isOpenWork, item.waitsUntil, hasOwnCure(item) && item.partnerBillId].join(),
  );
  const even = groups.size === 0 ? words.even : words.evenButOpen;
  const owes = balance.startsWith('-') ? words.ownerOwes : words.weOwe;
  return (
    <Flex vertical gap={4}>
      <Flex gap="4px 32px" align="center" wrap className="account-head">
        <strong className="lead">{householdName ?? words.unnamed}</strong>
        <strong className="lead">
          {balance === '0.00' ? even : owes(formats.money(balance.replace('-', '')))}
        </strong>
        {!transfer ? null : (
          <span>
            {words.lastPayment(formats.money(transfer.amount))}{' '}
            <span className="soft">{dayOf(transfer)}</span>
          </span>
        )}
        {hasPendingDecision ? <StateTag tone="warn">{ownerBalances.pending}</StateTag> : null}
        {hasPendingDecision || options.length === 0 ? null : (
          <DecideButton
            accounts={[{ platformStationId, ownerId, householdName }]}
            reason={null}
            size="small"
          />
        )}
        {/* Money that comes back settles a debt first, which has its own button. */}
        {hasPendingDecision || lastPayment === null || account.parts.some(isDebt) ? null : (
          <ReturnedMoney {...{ platformStationId, ownerId, householdName }} />
        )}
      </Flex>
      {[...groups].map(([key, openItems]) => {
        const { reason, isOpenWork, waitsUntil } = openItems[0]!;
        const months = formats.months(openItems.map((item) => item.billYearMonth));
        return (
          <Flex key={key} gap="0 12px" align="center" wrap>
            <span>{words.reasons[reason]}</span>
            <Amount value={besideReason(reason, totalOf(openItems))} />
            <span className="soft">{months}</span>
            {isOpenWork ? <StateTag tone="warn">{words.openWork}</StateTag> : null}
            {waitsUntil === null ? null : (
              <span className="soft">{words.until(formats.month(waitsUntil))}</span>
            )}
            {hasOwnCure(openItems[0]!) ? (
              <Cure
                openItems={openItems}
                platformStationId={platformStationId}
                household={householdName ?? words.unnamed}
              />
            ) : null}
          </Flex>
        );
      })}
    </Flex>
  );
}

type OpenItem = StationOwnerAccount['parts'][number];

const isDebt = ({ reason, amount: owed }: OpenItem) =>
  owed.startsWith('-') && reason !== 'ADVANCE' && reason !== 'ROUNDING';

/** An overpaid bill is settled, and a rejected one gets another verdict. Each is a line of its own. */
function hasOwnCure({ reason, isRejectedRent }: OpenItem): boolean {
  return reason === 'BILL_OVERPAID' || (reason === 'NOT_PROPOSED' && isRejectedRent);
}

function Cure({
  openItems,
  platformStationId,
  household,
}: {
  openItems: readonly OpenItem[];
  platformStationId: string;
  household: string;
}) {
  const { decisions: words, overpayments } = useTexts();
  const formats = useFormats();
  const { reason, partnerOrgId, billYearMonth, partnerBillId, canBeSettled } = openItems[0]!;
  const waiting = (useDecisions({ platformStationId }).data?.pages[0]?.items ?? []).filter(
    (one) =>
      isSettlement(one) &&
      one.status === 'PENDING' &&
      one.partnerBillId === partnerBillId &&
      one.undoesSettlementId === null,
  );
  const toBill = withQuery('/bills', { partnerOrgId, platformStationId, billYearMonth });
  if (reason !== 'BILL_OVERPAID') return <Link to={toBill}>{words.payOurAmount}</Link>;
  if (!canBeSettled) return <Link to={toBill}>{words.verifyFirst}</Link>;
  const open = amount(totalOf(openItems)).negated().minus(totalOf(waiting));
  return (
    <>
      {waiting.length === 0 ? null : (
        <span className="soft">{overpayments.pending(formats.money(totalOf(waiting)))}</span>
      )}
      <SettleOverpayment partnerBillId={partnerBillId!} {...{ billYearMonth, household, open }} />
    </>
  );
}
