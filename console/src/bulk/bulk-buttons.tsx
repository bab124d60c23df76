/**
 * Buttons that prepare a bulk action. Each creates a preview and opens it; nothing changes until a user confirms the
 * preview. Only users who may confirm it see the button.
 */
import { Button, type ButtonProps } from 'antd';
import { useState } from 'react';
import { useNavigate } from 'react-router';
import {
  type BulkAction,
  type PreviewBulkRetryData,
  type PreviewBulkVerificationData,
  previewBulkRetryMutation,
  previewBulkVerificationInSteps,
} from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { bulkActionPath } from '../links.ts';
import { LateHint } from '../parts/late-hint.tsx';
import { useMayDo } from '../parts/missing-roles.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { useTexts } from '../texts/language.ts';
import { useSingleMutation } from '../use-single-mutation.ts';

export type BillChoice = NonNullable<PreviewBulkVerificationData['body']>;
type FailedWork = NonNullable<PreviewBulkRetryData['body']>;

interface VerificationProps extends Pick<ButtonProps, 'size' | 'type'> {
  /** The filters of the list of bills. */
  readonly choice: BillChoice;
  readonly label: string;
}

export function PreviewVerificationButton({ choice, label, ...button }: VerificationProps) {
  const { verifying } = useTexts();
  const open = useOpenAction();
  const [listed, setListed] = useState(0);
  const preview = useSingleMutation({ mutationFn: () => previewInSteps(choice, setListed), onSuccess: open });
  if (!useMayDo('clerk', verifying.one)) return null;
  return (
    <>
      <Button {...button} loading={preview.isPending} onClick={() => preview.mutate()}>
        {label}
      </Button>
      {preview.isPending ? <StillPreparing listed={listed} /> : null}
      <Refusal error={preview.error} />
    </>
  );
}

/** One request for a large month would take longer than a proxy waits. */
export async function previewInSteps(chosenBy: BillChoice, showListed: (bills: number) => void) {
  showListed(0);
  const takeStep = async (body: { chosenBy: BillChoice } | { cursor: string }) =>
    (await previewBulkVerificationInSteps({ body, throwOnError: true })).data;
  let step = await takeStep({ chosenBy });
  while (step.nextCursor !== null) {
    showListed(step.items);
    step = await takeStep({ cursor: step.nextCursor });
  }
  return step;
}

interface RetryProps extends Pick<ButtonProps, 'size' | 'type'> {
  /** Selects the failed work, for example that of one push. */
  readonly choice: FailedWork;
  readonly label?: string;
}

export function RetryAllButton({ choice, label, ...button }: RetryProps) {
  const { bulk } = useTexts();
  const open = useOpenAction();
  const preview = useSingleMutation({ ...previewBulkRetryMutation(), onSuccess: open });
  if (!useMayDo('operator', label ?? bulk.retryAll)) return null;
  return (
    <>
      <Button
        {...button}
        {...(button.type === 'link' ? { style: { padding: 0 } } : {})}
        loading={preview.isPending}
        onClick={() => preview.mutate({ body: choice })}
      >
        {label ?? bulk.retryAll}
      </Button>
      {preview.isPending ? <StillPreparing /> : null}
      <Refusal error={preview.error} />
    </>
  );
}

function StillPreparing({ listed = 0 }: { readonly listed?: number }) {
  const { bulk } = useTexts();
  const formats = useFormats();
  return (
    <LateHint>
      {bulk.preparing} {listed === 0 ? null : bulk.listed(formats.count(listed))}
    </LateHint>
  );
}

function useOpenAction() {
  const navigate = useNavigate();
  return ({ id }: Pick<BulkAction, 'id'>) => navigate(bulkActionPath(id));
}
