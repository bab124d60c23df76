/** Downloads bank files. The server decides whether to warn, because another cashier may have been quicker (TRF-3). */
import { DownloadOutlined } from '@ant-design/icons';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { App, Button, type ButtonProps } from 'antd';
import { downloadBankFiles } from '../../api/client.ts';
import { RefusedError } from '../../api/refused-error.ts';
import { useMayDo } from '../../parts/missing-roles.tsx';
import { Refusal } from '../../parts/refusal.tsx';
import { useTexts } from '../../texts/language.ts';

/** A browser reads the file some time after the click. */
const KEEP_FILE_MS = 60_000;
const WARNINGS = ['MAY_BE_AT_BANK', 'PAYMENT_STOPPED', 'BILLS_BLOCKED'];

interface Props extends Pick<ButtonProps, 'size' | 'type' | 'disabled'> {
  readonly orderId: string;
  /** Without it, all batches. */
  readonly batchNo?: number;
}

export function DownloadBankFiles({ orderId, batchNo, ...button }: Props) {
  const { batches: words, actions } = useTexts();
  const { modal } = App.useApp();
  const queries = useQueryClient();
  const label = batchNo === undefined ? words.downloadAll : words.download;
  const download = useMutation({
    async mutationFn(again: 'true' | 'false') {
      const query = { batchNo: batchNo?.toString(), again };
      const { data, response } = await downloadBankFiles({
        path: { id: orderId },
        query,
        parseAs: 'blob',
        throwOnError: true,
      });
      save(data as Blob, response.headers.get('Content-Disposition') ?? '');
    },
    onError(error) {
      if (error instanceof RefusedError && WARNINGS.includes(error.code))
        modal.confirm({
          title: error.code === 'MAY_BE_AT_BANK' ? words.againTitle : words.blockedTitle,
          content: error.message,
          okText: words.again,
          okButtonProps: { danger: true },
          cancelText: actions.cancel,
          focusable: { autoFocusButton: 'cancel' },
          onOk: (): void => download.mutate('true'),
        });
      else modal.error({ title: label, content: <Refusal error={error} /> });
    },
    onSettled: () => queries.invalidateQueries(),
  });
  if (!useMayDo('clerk', label)) return null;
  return (
    <Button
      {...button}
      icon={<DownloadOutlined aria-hidden />}
      loading={download.isPending}
      onClick={() => download.mutate('false')}
    >
      {label}
    </Button>
  );
}

function save(file: Blob, disposition: string): void {
  const [, plain = '', encoded] = /filename="(.*?)"(?:; filename\*=UTF-8''(.*))?/.exec(disposition) ?? [];
  const link = document.createElement('a');
  link.href = URL.createObjectURL(file);
  link.download = encoded === undefined ? plain : decodeURIComponent(encoded);
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), KEEP_FILE_MS);
}
