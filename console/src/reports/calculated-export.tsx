/** Exports a report that reads all roofs. The button shows the progress, because a link would show nothing (RPT-10). */
import { useMutation } from '@tanstack/react-query';
import { App } from 'antd';
import type { LateFile } from '../../../src/domain/no-answer.ts';
import { fetchPatiently, useProgress } from '../api/late-answers.ts';
import { saveFile } from '../api/save-file.ts';
import { ExportButtons, type ExportedList } from '../parts/export-buttons.tsx';
import { useTexts } from '../texts/language.ts';

export function CalculatedExport({ list, filters }: ExportedList) {
  const { reportSheet: words } = useTexts();
  const { message } = App.useApp();
  const progress = useProgress(`/${list}`);
  const download = useMutation({
    mutationFn: async (address: string) => {
      const response = await fetchFile(address);
      saveFile({ data: await response.blob(), response });
    },
    onError: () => message.error(words.exportFailed),
  });
  return (
    <ExportButtons
      list={list}
      filters={filters}
      onDownload={download.mutate}
      busyLabel={download.isPending ? words.exporting(Math.floor(100 * (progress ?? 0))) : undefined}
    />
  );
}

/** A file that came late is unpacked, so that it looks like one that came at once. */
async function fetchFile(address: string): Promise<Response> {
  const response = await fetchPatiently(address);
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  if (response.headers.has('Content-Disposition')) return response;
  const { headers, base64 }: LateFile = await response.json();
  return new Response(
    Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0)),
    { headers },
  );
}
