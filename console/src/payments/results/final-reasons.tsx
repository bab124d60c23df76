/** Marks a bank's failure reason as always final, and lists the marked reasons so that they can be removed (RES-15). */
import { useQuery } from '@tanstack/react-query';
import { Card, Flex } from 'antd';
import { findTeachingKey } from '../../../../src/domain/payments/results/final-reasons.ts';
import { addFinalReason, listFinalReasonsOptions, removeFinalReason } from '../../api/client.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { useTexts } from '../../texts/language.ts';

const useFinalReasons = () => useQuery(listFinalReasonsOptions()).data?.reasons;

export function TeachFinalReason({ bankReason }: { bankReason: string }) {
  const { finalReasons: words } = useTexts().bankResults;
  const taught = useFinalReasons();
  const key = findTeachingKey(bankReason);
  if (key === null || taught?.every((one) => findTeachingKey(one.bankReason) !== key) !== true) return null;
  return (
    <ActionButton
      role="clerk"
      label={words.teach}
      about={words.teachAbout(bankReason)}
      reason="none"
      button={{ size: 'small' }}
      successText={words.taught}
      run={() => addFinalReason({ body: { bankReason }, throwOnError: true })}
    />
  );
}

export function FinalReasons() {
  const { finalReasons: words } = useTexts().bankResults;
  const taught = useFinalReasons() ?? [];
  if (taught.length === 0) return null;
  return (
    <Card size="small" title={words.title}>
      {taught.map(({ id, bankReason, createdBy }) => (
        <Flex key={id} justify="space-between" gap={8} style={{ paddingBlock: 3 }}>
          <span>
            {bankReason} <span className="soft">{createdBy}</span>
          </span>
          <ActionButton
            role="clerk"
            label={words.remove}
            title={bankReason}
            about={words.removeAbout}
            reason="none"
            button={{ size: 'small' }}
            run={() => removeFinalReason({ path: { id }, body: {}, throwOnError: true })}
          />
        </Flex>
      ))}
    </Card>
  );
}
