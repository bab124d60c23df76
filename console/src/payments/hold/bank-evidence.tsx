/** The account statements' answer about the days whose data was lost, and a clerk's explanation of open debits (HLD-7). */
import { Alert, Flex } from 'antd';
import { Link } from 'react-router';
import { type BankEvidence, explainOpenDebits } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { reconciliationPath } from '../../links.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { StateTag } from '../../parts/state-tag.tsx';
import { useTexts } from '../../texts/language.ts';

export function EvidenceOfBank({ evidence, isOnHold }: { evidence: BankEvidence; isOnHold: boolean }) {
  const { paymentHold: words } = useTexts();
  const formats = useFormats();
  const { firstDay, lastDay, accounts, isProved, openDebits, explained, version } = evidence;
  if (accounts.length === 0) return <Alert type="warning" showIcon title={words.noAccounts} />;
  const [type, verdict] =
    openDebits > 0 ? (['error', words.debitsOpen] as const) : (['warning', words.notProved] as const);
  return (
    <>
      <Alert
        type={isProved ? 'success' : type}
        showIcon
        title={isProved ? words.proved : verdict}
        description={words.period(firstDay, lastDay)}
      />
      {accounts.map(({ accountId, holder, accountNo, missingFromDay, firstOpenDay, ...open }) => (
        <Flex key={accountId} gap={8} wrap align="center">
          <Link
            to={reconciliationPath({
              accountId,
              month: (firstOpenDay ?? missingFromDay ?? lastDay).slice(0, 7),
            })}
          >
            {holder} {accountNo}
          </Link>
          {firstOpenDay && (
            <StateTag tone="bad">{words.open(open.openDebits, formats.money(open.openAmount))}</StateTag>
          )}
          {missingFromDay && <StateTag tone="warn">{words.missingFrom(missingFromDay)}</StateTag>}
          {firstOpenDay || missingFromDay ? null : <StateTag tone="good">{words.complete}</StateTag>}
        </Flex>
      ))}
      {explained && <div>{words.explained(explained.actor, explained.reason ?? '')}</div>}
      {isOnHold && openDebits > 0 && (
        <div>
          <ActionButton
            role="clerk"
            label={words.explain}
            about={words.explainAbout(openDebits, formats.money(evidence.openAmount))}
            reason="required"
            danger
            run={(reason) => explainOpenDebits({ body: { reason, version }, throwOnError: true })}
          />
        </div>
      )}
    </>
  );
}
