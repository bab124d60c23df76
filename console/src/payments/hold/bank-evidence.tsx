/** The account statements' answer about the days whose data was lost, and a clerk's explanation if they prove nothing (HLD-7). */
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
  const { firstDay, lastDay, accounts, isProved, openDebits, lacksAccount, explained, version } = evidence;
  const missing = lacksAccount ? words.noAccounts : words.notProved;
  const [type, verdict] =
    openDebits > 0 ? (['error', words.debitsOpen] as const) : (['warning', missing] as const);
  return (
    <>
      <Alert
        type={isProved ? 'success' : type}
        showIcon
        title={isProved ? words.proved : verdict}
        description={accounts.length === 0 ? null : words.period(firstDay, lastDay)}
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
      {isOnHold && !isProved && (
        <div>
          <ActionButton
            role="clerk"
            label={openDebits > 0 ? words.explain : words.explainUnproved}
            about={
              openDebits > 0
                ? words.explainAbout(openDebits, formats.money(evidence.openAmount))
                : words.explainUnprovedAbout
            }
            reason="required"
            danger
            run={(reason) => explainOpenDebits({ body: { reason, version }, throwOnError: true })}
          />
        </div>
      )}
    </>
  );
}
