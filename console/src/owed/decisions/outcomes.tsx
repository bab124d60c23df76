/** Tells the clerk what a decision does, and which of many were refused and why. */
import { App, Flex } from 'antd';
import type { ReactNode } from 'react';
import type { DecisionOption, OwnerDecision, OwnerDecisionOutcomes } from '../../api/client.ts';
import { useTexts } from '../../texts/language.ts';
import { OwnerWarnings } from '../warnings.tsx';

/** The API's limit for one request. */
export const AT_ONCE_MAX = 500;

interface Named {
  readonly platformStationNo?: string | null;
  readonly householdName?: string | null;
}

/** @returns a function that takes the answer, and the request's accounts or decisions in the same order */
export function useOutcomes() {
  const { decisions: words } = useTexts();
  const { message, modal } = App.useApp();
  return ({ items }: OwnerDecisionOutcomes, asked: readonly Named[], successText: string) => {
    const refused = items.flatMap(({ refusal }, at) => {
      const { householdName, platformStationNo } = asked[at]!;
      return refusal === null
        ? []
        : { why: refusal.message, name: householdName ?? platformStationNo ?? words.unnamed };
    });
    // The dialog for one account has shown its warnings before the request.
    const warned = items.flatMap(({ decision }) =>
      items.length > 1 && decision?.warnings.length ? decision : [],
    );
    if (refused.length + warned.length === 0) return void message.success(successText);
    // A dialog of its own, because the reload may remove the button.
    modal.warning({
      title:
        refused.length === 0 ? words.warned : words.refused(items.length - refused.length, refused.length),
      okText: words.close,
      content: [
        refused.length < items.length && <p key="done">{successText}</p>,
        ...[...Map.groupBy(refused, ({ why }) => why)].map(([why, same]) => (
          <p key={why}>
            <strong>{same.map(({ name }) => name).join(', ')}</strong>
            <br />
            {why}
          </p>
        )),
        <DecisionWarnings key="warnings" decisions={warned} />,
      ],
    });
  };
}

export function DecisionWarnings({ decisions }: { decisions: readonly OwnerDecision[] }): ReactNode {
  return (
    <Flex vertical gap={8}>
      {decisions.map(({ id, warnings, householdName, platformStationNo }) => (
        <OwnerWarnings
          key={id}
          warnings={warnings}
          subject={[householdName, platformStationNo].filter(Boolean).join(' · ')}
        />
      ))}
    </Flex>
  );
}

/** Two decisions do something else for another reason. */
export function hintOf(
  words: ReturnType<typeof useTexts>['decisions'],
  { kind, partReason }: Pick<DecisionOption, 'kind' | 'partReason'>,
): string {
  if (kind === 'PAY' && partReason === 'NO_BILL') return words.enterHint;
  return kind === 'REFUNDED' && partReason === 'NOT_PROPOSED' ? words.cameBackAbout : words.kindHints[kind];
}
