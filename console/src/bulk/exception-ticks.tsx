/** The bills that "our amount for all" includes only after a tick. Each tick opens a new preview (VER-31). */
import { useQueryClient } from '@tanstack/react-query';
import { Card, Checkbox, Flex } from 'antd';
import { useNavigate } from 'react-router';
import { EXCEPTIONS } from '../../../src/domain/bulk/bulk-action.ts';
import { type BulkAction, showBulkActionOptions } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { bulkActionPath } from '../links.ts';
import { Refusal } from '../parts/refusal.tsx';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { useSingleMutation } from '../use-single-mutation.ts';
import { type BillChoice, previewInSteps } from './bulk-buttons.tsx';

export const TICKING = { mutationKey: ['bulk-exception'] };

/** Replaces the open preview with one for another choice. */
export function useOtherPreview() {
  const navigate = useNavigate();
  const queries = useQueryClient();
  return useSingleMutation({
    ...TICKING,
    mutationFn: (choice: BillChoice) => previewInSteps(choice, () => {}),
    async onSuccess({ id }) {
      // A loading state would remove the form with its typed reason.
      await queries.prefetchQuery(showBulkActionOptions({ path: { id } }));
      await navigate(bulkActionPath(id), { replace: true });
    },
  });
}

export function ExceptionTicks({ action: { chosenBy, leftOutReasons } }: { action: BulkAction }) {
  const { bulk: words } = useTexts();
  const formats = useFormats();
  const isClerk = useHasRole('clerk');
  const preview = useOtherPreview();
  const ticks = EXCEPTIONS.flatMap(({ name, obstacle }) => {
    const skipped = leftOutReasons.find(({ reason }) => reason === obstacle);
    if (skipped === undefined && chosenBy[name] !== 'INCLUDE') return [];
    return (
      <Checkbox
        key={name}
        checked={(preview.isIdle || preview.isError ? chosenBy : preview.variables)[name] === 'INCLUDE'}
        disabled={!isClerk || preview.isPending}
        onChange={({ target }) =>
          preview.mutate({ ...chosenBy, [name]: target.checked ? 'INCLUDE' : 'SKIP' })
        }
      >
        {words.exceptions[name]}{' '}
        <span className="soft">
          {skipped && words.bills(formats.count(skipped.items), formats.money(skipped.amount))}
        </span>
      </Checkbox>
    );
  });
  if (ticks.length === 0) return null;
  return (
    <Card size="small">
      <Flex vertical gap={8}>
        {ticks}
        <Refusal error={preview.error} />
      </Flex>
    </Card>
  );
}
