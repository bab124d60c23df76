/** Marks a sign-off by a person who had a part in the month's payments, and lets an admin require another one (REC-12). */
import { useQuery } from '@tanstack/react-query';
import { Card } from 'antd';
import { changeSignOffRule, type SignerPart, showSignOffRuleOptions } from '../api/client.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { useTexts } from '../texts/language.ts';

export function SignerTag({ part }: { part: SignerPart | null }) {
  const { reconciliation: words } = useTexts();
  return part === null || part === 'NONE' ? null : <StateTag tone="warn">{words.parts[part]}</StateTag>;
}

export function SignOffRule() {
  const { rule: words } = useTexts().reconciliation;
  return (
    <Loaded query={useQuery(showSignOffRuleOptions())}>
      {({ needsOtherPerson }) => {
        const [now, wanted] = needsOtherPerson ? (['on', 'off'] as const) : (['off', 'on'] as const);
        const button = (
          <ActionButton
            role="admin"
            label={words.switchTo[wanted]}
            about={words.about[wanted]}
            reason="required"
            button={{ size: 'small' }}
            run={(reason) => changeSignOffRule({ body: { needsOtherPerson: !needsOtherPerson, reason } })}
          />
        );
        return (
          <Card size="small" title={words.title} extra={button}>
            {words.about[now]}
          </Card>
        );
      }}
    </Loaded>
  );
}
