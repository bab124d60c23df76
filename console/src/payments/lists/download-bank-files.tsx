/** Downloads bank files and payment lists. The server decides whether to warn, because another cashier may have been quicker (TRF-3). */

import { DownloadOutlined } from '@ant-design/icons';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { App, Button, type ButtonProps } from 'antd';
import { downloadBankFiles, downloadPaymentList } from '../../api/client.ts';
import { RefusedError } from '../../api/refused-error.ts';
import { saveFile } from '../../api/save-file.ts';
import { useMayDo } from '../../parts/missing-roles.tsx';
import { Refusal } from '../../parts/refusal.tsx';
import { useTexts } from '../../texts/language.ts';

const WARNINGS = ['MAY_BE_AT_BANK', 'PAYMENT_STOPPED', 'BILLS_BLOCKED'];

/** The query parameters that answer a warning. */
export interface Confirmation {
  readonly again?: 'true' | undefined;
  readonly despite?: string | undefined;
}

function confirmationOf({ members }: RefusedError): Confirmation {
  const { again, despite } = members.toConfirm as { again?: true; despite?: string };
  return { again: again && 'true', despite };
}

export const AS_FILE = { parseAs: 'blob', throwOnError: true } as const;

interface Props extends Pick<ButtonProps, 'size' | 'type' | 'disabled' | 'aria-label'> {
  readonly orderId: string;
  /** Without it, all batches. */
  readonly batchNo?: number;
}

export function DownloadBankFiles({ orderId, batchNo, ...button }: Props) {
  const { batches: words } = useTexts();
  const label = batchNo === undefined ? words.downloadAll : words.download;
  const get = (confirmed: Confirmation) =>
    downloadBankFiles({
      path: { id: orderId },
      query: { batchNo: batchNo?.toString(), ...confirmed },
      ...AS_FILE,
    });
  return useMayDo('clerk', label, 'cashier') ? <DownloadButton {...button} label={label} get={get} /> : null;
}

interface ListProps extends Omit<Props, 'batchNo'> {
  readonly label: string;
  readonly query?: { readonly format?: 'csv'; readonly projectCompanyId?: string };
}

export function DownloadList({ orderId, query, ...button }: ListProps) {
  const get = (confirmed: Confirmation) =>
    downloadPaymentList({ path: { id: orderId }, query: { ...query, ...confirmed }, ...AS_FILE });
  return <DownloadButton {...button} get={get} />;
}

interface FileProps extends Omit<ListProps, 'orderId' | 'query'> {
  /** Names the download below a warning. */
  readonly summary?: string;
  get(confirmed: Confirmation): Promise<{ data: unknown; response: Response }>;
  onSaved?(): void;
}

export function DownloadButton({ label, summary, get, onSaved, ...button }: FileProps) {
  const { batches: words, actions } = useTexts();
  const { modal } = App.useApp();
  const queries = useQueryClient();
  const download = useMutation({
    mutationFn: (confirmed: Confirmation) => get(confirmed).then(saveFile),
    onSuccess: () => onSaved?.(),
    onError(error) {
      if (error instanceof RefusedError && WARNINGS.includes(error.code))
        modal.confirm({
          title: error.code === 'MAY_BE_AT_BANK' ? words.againTitle : words.blockedTitle,
          content: (
            <>
              {error.message}
              {summary === undefined ? null : (
                <p>
                  <strong>{summary}</strong>
                </p>
              )}
            </>
          ),
          okText: words.again,
          okButtonProps: { danger: true },
          cancelText: actions.cancel,
          focusable: { autoFocusButton: 'cancel' },
          onOk: (): void => download.mutate(confirmationOf(error)),
        });
      else modal.error({ title: label, content: <Refusal error={error} /> });
    },
    onSettled: () => queries.invalidateQueries(),
  });
  return (
    <Button
      {...button}
      icon={<DownloadOutlined aria-hidden />}
      loading={download.isPending}
      onClick={() => download.mutate({})}
    >
      {label}
    </Button>
  );
}
