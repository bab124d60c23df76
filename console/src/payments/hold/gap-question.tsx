/** Asks whether a download is missing from the data. It shows nothing unless a data gap awaits its answer (HLD-10). */
import { useQuery } from '@tanstack/react-query';
import { Alert, Flex } from 'antd';
import { answerDataGap, showDataGapOptions } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { useTexts } from '../../texts/language.ts';

/** No file can be made or downloaded while this returns a gap. */
export function useOpenGap() {
  return useQuery({ ...showDataGapOptions(), staleTime: 0 }).data?.gap ?? null;
}

export function GapQuestion() {
  const { gap: words } = useTexts().paymentHold;
  const formats = useFormats();
  const gap = useOpenGap();
  if (gap === null) return null;
  const { version, missingSince, lastDownload: last } = gap;
  const answer = (downloadedLater: boolean) => () =>
    answerDataGap({ body: { version, downloadedLater }, throwOnError: true });
  const known =
    last === null
      ? words.noDownload
      : words.last(
          last.batchNo === null ? words.list(last.orderNo) : words.batch(last.orderNo, last.batchNo),
          formats.money(last.amount),
          last.downloadedBy,
          formats.time(last.time),
        );
  const button = { role: 'clerk', orRole: 'cashier', reason: 'none' } as const;
  return (
    <Alert
      type="warning"
      showIcon
      title={words.title}
      description={
        // A further gap closes an open dialog, so that its answer never counts for a question that was not read.
        <Flex key={version} vertical gap={8}>
          <div>{words.why(formats.time(missingSince))}</div>
          <strong>{known}</strong>
          <div>{last === null ? words.askAny : words.askLater}</div>
          <Flex gap={8} wrap>
            <ActionButton {...button} label={words.no} about={words.noAbout} run={answer(false)} />
            <ActionButton {...button} label={words.yes} about={words.yesAbout} run={answer(true)} danger />
          </Flex>
        </Flex>
      }
    />
  );
}
