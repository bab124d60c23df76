/** A partner's named approvers (AUD-4). */

import { useQuery } from '@tanstack/react-query';
import { Alert, Card, Checkbox, Flex } from 'antd';
import { useState } from 'react';
import { APPROVERS_MAX, isAmong } from '../../../../src/domain/payments/audit/approvers.ts';
import { nameApprovers, showApproversOptions } from '../../api/client.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { useTexts } from '../../texts/language.ts';
import { useMe } from '../../use-has-role.ts';
import { useClerks } from '../../users/use-clerks.ts';

export function ApproversCard({ partnerOrgId }: { partnerOrgId: string }) {
  const { approvers: words } = useTexts();
  const path = { partnerOrgId };
  const query = useQuery(showApproversOptions({ path }));
  const clerks = useClerks();
  const [chosen, setChosen] = useState<string[]>([]);
  const warningOf = (names: readonly string[]) => {
    if (names.length === 0 || clerks.length === 0) return null;
    const gone = names.find((name) => !clerks.includes(name));
    if (gone !== undefined) return <Alert type="warning" showIcon title={words.gone(gone)} />;
    return clerks.length > names.length ? null : (
      <Alert type="warning" showIcon title={words.nobodySubmits} />
    );
  };
  const change = (
    <ActionButton
      role="admin"
      label={words.change}
      title={words.title}
      reason="required"
      button={{ size: 'small', disabled: query.data === undefined }}
      onOpen={() => setChosen(query.data!.approvers)}
      run={(reason) => nameApprovers({ path, body: { approvers: chosen, reason } })}
      about={
        <Flex vertical gap={12}>
          {words.about}
          <Checkbox.Group
            value={chosen}
            onChange={setChosen}
            options={[...new Set([...clerks, ...chosen])].map((name) => ({
              value: name,
              label: name,
              disabled: chosen.length >= APPROVERS_MAX && !chosen.includes(name),
            }))}
          />
          {warningOf(chosen)}
        </Flex>
      }
    />
  );
  return (
    <Card size="small" title={words.title} extra={change}>
      <Loaded query={query}>
        {({ approvers }) => (
          <Flex vertical gap={8}>
            {approvers.length === 0 ? words.none : words.named(approvers)}
            {warningOf(approvers)}
          </Flex>
        )}
      </Loaded>
    </Card>
  );
}

/** Tells an approver before the selection that its submit would be refused. */
export function ApproverNotice({ partnerOrgId }: { partnerOrgId: string }) {
  const { approvers: words } = useTexts();
  const me = useMe();
  const { data } = useQuery(showApproversOptions({ path: { partnerOrgId } }));
  return data && me && isAmong(data.approvers, me.name) ? (
    <Alert type="warning" showIcon title={words.youCannotSubmit} />
  ) : null;
}
