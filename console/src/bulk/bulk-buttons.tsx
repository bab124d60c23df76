/**
 * Buttons that prepare a bulk action. Each creates a preview and opens it; nothing changes until a user confirms the
 * preview. Only users who may confirm it see the button.
 */
import { Button, type ButtonProps, Typography } from 'antd';
import { useEffect, useState } from 'react';
import { useNavigate } from 'react-router';
import {
  type BulkAction,
  type PreviewBulkRetryData,
  type PreviewBulkVerificationData,
  previewBulkRetryMutation,
  previewBulkVerificationMutation,
} from '../api/client.ts';
import { bulkActionPath } from '../links.ts';
import { useMayDo } from '../parts/missing-roles.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { useTexts } from '../texts/language.ts';
import { useSingleMutation } from '../use-single-mutation.ts';

export type BillChoice = NonNullable<PreviewBulkVerificationData['body']>;
type FailedWork = NonNullable<PreviewBulkRetryData['body']>;

interface VerificationProps {
  /** The filters of the list of bills. */
  readonly choice: BillChoice;
  readonly label: string;
  readonly type: 'primary' | 'default';
}

export function PreviewVerificationButton({ choice, label, type }: VerificationProps) {
  const { verifying } = useTexts();
  const open = useOpenAction();
  const preview = useSingleMutation({ ...previewBulkVerificationMutation(), onSuccess: open });
  if (!useMayDo('clerk', verifying.one)) return null;
  return (
    <>
      <Button type={type} loading={preview.isPending} onClick={() => preview.mutate({ body: choice })}>
        {label}
      </Button>
      {preview.isPending ? <StillPreparing /> : null}
      <Refusal error={preview.error} />
    </>
  );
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

const HINT_AFTER_MS = 1_500;

/** Most previews open at once. The hint appears only if this one does not. */
function StillPreparing() {
  const { bulk } = useTexts();
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), HINT_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  if (!isLate) return null;
  return (
    <Typography.Text type="secondary" role="status" style={{ alignSelf: 'center' }}>
      {bulk.preparing}
    </Typography.Text>
  );
}

function useOpenAction() {
  const navigate = useNavigate();
  return ({ id }: BulkAction) => navigate(bulkActionPath(id));
}
