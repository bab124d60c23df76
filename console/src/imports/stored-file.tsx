/** The uploaded file of an import: its download, its removal, and what the reader gets of it. */
import { DownloadOutlined } from '@ant-design/icons';
import { Alert, Button, Flex } from 'antd';
import type { Import } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { RemoveFile } from './remove-file.tsx';

export function FileButtons({ one }: { one: Import }) {
  const { id } = one;
  const isMasked = useIsMasked(one);
  const { imports: words } = useTexts();
  return (
    <Flex gap={8} wrap>
      <Button icon={<DownloadOutlined aria-hidden />} href={`/admin/api/v1/imports/${id}/file`}>
        {isMasked ? words.maskedCopy : words.original}
      </Button>
      <RemoveFile id={id} />
    </Flex>
  );
}

export function FileNotice({ one }: { one: Import }) {
  const { fileRemovedBy, fileRemovedTime } = one;
  const { imports: words } = useTexts();
  const formats = useFormats();
  const isMasked = useIsMasked(one);
  if (fileRemovedBy !== null && fileRemovedTime !== null) {
    const title = words.fileRemoved(fileRemovedBy, formats.time(fileRemovedTime));
    return <Alert type="warning" showIcon title={title} description={words.fileRemovedAbout} />;
  }
  return isMasked ? <span className="soft">{words.masked}</span> : null;
}

function useIsMasked({ columns }: Import): boolean {
  const isClerk = useHasRole('clerk');
  return !isClerk && columns.some(({ samples }) => samples.some((sample) => sample.includes('****')));
}
