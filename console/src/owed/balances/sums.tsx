/** The one figure that we owe, its breakdowns, and beside it the amounts that are not part of it (BAL-1). */
import { Card, Flex, Table } from 'antd';
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { besideReason, DUES } from '../../../../src/domain/owed/balances.ts';
import { type OwedReason, REASONS_OF_DEBT, REASONS_OF_RENT } from '../../../../src/domain/owed/owed-words.ts';
import { ACCOUNT_STATUS_WORDS } from '../../../../src/domain/payees/account-words.ts';
import { ZERO } from '../../../../src/domain/statements/figures.ts';
import type { OwnerBalanceSums } from '../../api/client.ts';
import { useFilters } from '../../filters.ts';
import { withQuery } from '../../links.ts';
import { Amount } from '../../parts/amount.tsx';
import { withHeadingsInCells } from '../../parts/record-table.tsx';
import { StateTag } from '../../parts/state-tag.tsx';
import { useLanguage, useTexts } from '../../texts/language.ts';
import { DUE_FIELDS, FillingNotice, Line, type OwnerFilters, OwnersLink, SCOPE } from './figures.tsx';
import { PartnerTextButton } from './partner-text.tsx';

const GROUPS_AT_ONCE = 5;

export function Sums({ sums }: { sums: OwnerBalanceSums }) {
  const { language, texts } = useLanguage();
  const { ownerBalances: words } = texts;
  const linesOf = (reasons: readonly OwedReason[], className = '') =>
    reasons
      .filter((reason) => reason in sums.byReason)
      .map((reason) => (
        <Line
          key={reason}
          className={className}
          label={words.reasons[reason]}
          of={{ reason }}
          amount={besideReason(reason, sums.byReason[reason]!)}
        />
      ));
  const partners = sums.byPartner.map(({ partnerOrgId, partnerName, ...figures }) => ({
    ...figures,
    key: partnerOrgId,
    of: { partnerOrgId },
    name: (
      <>
        <div>{partnerName ?? partnerOrgId}</div>
        {!sums.isFilling && (
          <PartnerTextButton partnerOrgId={partnerOrgId} name={partnerName ?? partnerOrgId} />
        )}
      </>
    ),
  }));
  const companies = sums.byPayingAccount.map(
    ({ projectCompanyId, projectCompanyName, account, ...figures }) => ({
      ...figures,
      key: projectCompanyId,
      of: { projectCompanyId },
      name: (
        <>
          <div>{projectCompanyName ?? projectCompanyId}</div>
          {account && <span className="soft">{`${account.bankName} ${account.accountNo} `}</span>}
          {account?.status === 'APPROVED' ? null : (
            <StateTag tone="warn">
              {account ? ACCOUNT_STATUS_WORDS[account.status][language] : words.noAccount}
            </StateTag>
          )}
        </>
      ),
    }),
  );
  const hasRent = partners.length > 0;
  const ages = sums.byAge.filter(({ amount }) => amount !== ZERO);
  const hasOthers =
    [...REASONS_OF_DEBT, 'ADVANCE', 'ROUNDING'].some((reason) => reason in sums.byReason) ||
    [sums.ownersOwe, sums.undecided.mayOwe, sums.undecided.mayBeOverpaid].some((one) => Number(one) !== 0);
  return (
    <>
      <FillingNotice isFilling={sums.isFilling} />
      <Flex gap={12} wrap>
        <Lines title={words.owed} headline={<OwnersLink of={{ direction: 'WE_OWE' }} amount={sums.owed} />}>
          {DUES.map((due) => (
            <Line key={due} label={words.dues[due]} of={{ due }} amount={sums[DUE_FIELDS[due]]} />
          ))}
        </Lines>
        {hasRent && <Lines title={words.byReason}>{linesOf(REASONS_OF_RENT)}</Lines>}
        {ages.length > 0 && (
          <Lines title={words.byAge}>
            {ages.map(({ age, amount }) => (
              <Line key={age} label={words.ages[age]} of={{ age }} amount={amount} />
            ))}
          </Lines>
        )}
        {hasOthers && (
          <Lines title={words.apart}>
            <Line
              label={words.directions.OWNERS_OWE}
              of={{ direction: 'OWNERS_OWE' }}
              amount={sums.ownersOwe.replace('-', '')}
            />
            {linesOf(REASONS_OF_DEBT, 'part')}
            {linesOf(['ADVANCE', 'ROUNDING'])}
            <Undecided sums={sums.undecided} />
          </Lines>
        )}
      </Flex>
      {hasRent && (
        <Flex gap={12} wrap>
          <Groups title={words.byPartner} groups={partners} />
          <Groups title={words.byAccount} groups={companies} />
        </Flex>
      )}
    </>
  );
}

/** These are no open items, so their links lead to the bills (VER-22). */
function Undecided({ sums }: { sums: OwnerBalanceSums['undecided'] }) {
  const { ownerBalances: words } = useTexts();
  const [scope] = useFilters(SCOPE);
  return (['mayOwe', 'mayBeOverpaid'] as const)
    .filter((name) => Number(sums[name]) > 0)
    .map((name) => (
      <div key={name}>
        <dt>{words.undecided[name]}</dt>
        <dd>
          <Link to={withQuery('/bills', { ...scope, askedAgain: 'true' })}>
            <Amount value={sums[name]} />
          </Link>
        </dd>
      </div>
    ));
}

function Lines({ title, headline, children }: { title: string; headline?: ReactNode; children: ReactNode }) {
  return (
    <Card size="small" title={title} role="group" aria-label={title} style={{ flex: '1 1 240px' }}>
      {headline && <div style={{ fontSize: 28 }}>{headline}</div>}
      <dl className="statement">{children}</dl>
    </Card>
  );
}

interface Group extends Pick<OwnerBalanceSums, 'owed' | 'dueNow' | 'dueNextMonth'> {
  readonly of: OwnerFilters;
  readonly name: ReactNode;
}

function Groups({ title, groups }: { title: string; groups: readonly Group[] }) {
  const { ownerBalances: words } = useTexts();
  const column = (heading: string, field: 'owed' | 'dueNow' | 'dueNextMonth', of: OwnerFilters) => ({
    title: heading,
    align: 'right' as const,
    render: (_: unknown, group: Group) => <OwnersLink of={{ ...group.of, ...of }} amount={group[field]} />,
  });
  return (
    <section className="records" aria-label={title} style={{ flex: '1 1 520px', minWidth: 0 }}>
      <Table<Group>
        size="small"
        dataSource={groups}
        pagination={{ pageSize: GROUPS_AT_ONCE, hideOnSinglePage: true, showSizeChanger: false }}
        columns={withHeadingsInCells<Group>([
          { title, render: (_, { name }) => <div>{name}</div> },
          column(words.dues.NOW, 'dueNow', { due: 'NOW' }),
          column(words.dues.NEXT_MONTH, 'dueNextMonth', { due: 'NEXT_MONTH' }),
          column(words.owed, 'owed', { direction: 'WE_OWE' }),
        ])}
      />
    </section>
  );
}
