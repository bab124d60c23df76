/** Lets a clerk approve a bill that the pre-rent check holds, with the station's totals in view. */
import { focusManager, useQuery, useQueryClient } from '@tanstack/react-query';
import { Descriptions, Flex } from 'antd';
import { useEffect, useState } from 'react';
import { approveDeduction, showPreRentCheckOptions } from '../api/client.ts';
import { pauseInPoll } from '../api/poll.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Amount } from '../parts/amount.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { useTexts } from '../texts/language.ts';

const RELOAD_MS = 2_000;
const FIGURES = ['deductionAmount', 'totalDeduction', 'totalPreRent', 'excess'] as const;

export function ApproveDeduction({ partnerBillId }: { partnerBillId: string }) {
  const { deductions: words } = useTexts();
  const path = { id: partnerBillId };
  // A list may have many such buttons, so the totals are loaded only for a dialog.
  const [wasOpened, setOpened] = useState(false);
  const query = useQuery({ ...showPreRentCheckOptions({ path }), enabled: wasOpened });
  useReloadWhile(query.data?.result === 'APPROVED');
  const about = (
    <Flex vertical gap={12}>
      <span>{words.about}</span>
      <Loaded query={query}>
        {(check) => (
          <Descriptions
            size="small"
            column={1}
            items={FIGURES.map((key) => ({
              key,
              label: words[key],
              children: <Amount value={check[key]} />,
            }))}
          />
        )}
      </Loaded>
    </Flex>
  );
  return (
    <ActionButton
      role="clerk"
      label={words.approve}
      title={words.title}
      about={about}
      reason="required"
      ready={query.data !== undefined}
      button={{ size: 'small' }}
      successText={words.approved}
      onOpen={() => (wasOpened ? query.refetch() : setOpened(true))}
      run={(reason) =>
        approveDeduction({ path, body: { excess: query.data!.excess, reason }, throwOnError: true })
      }
    />
  );
}

/** An approved bill becomes payable in the background. The page then removes the button, which ends the reloading. */
function useReloadWhile(isWaiting: boolean): void {
  const queries = useQueryClient();
  useEffect(() => {
    if (!isWaiting) return;
    let isOver = false;
    void (async () => {
      for (let round = 0; !isOver; round++) {
        await pauseInPoll(round, RELOAD_MS);
        if (!isOver && focusManager.isFocused()) await queries.invalidateQueries();
      }
    })();
    return () => {
      isOver = true;
    };
  }, [isWaiting, queries]);
}
