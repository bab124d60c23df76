import { UploadOutlined } from '@ant-design/icons';
import type { ImportKindName } from '../api/client.ts';
import { type ImportTarget, newImportPath } from '../links.ts';
import { LinkButton } from '../parts/link-button.tsx';
import { useTexts } from '../texts/language.ts';

/** Leads to the page on which a file is uploaded. That page names the role that the kind needs. */
export function ImportButton({ kind, ...target }: ImportTarget & { readonly kind?: ImportKindName }) {
  const { imports: words } = useTexts();
  return (
    <LinkButton to={newImportPath(kind, target)} icon={<UploadOutlined aria-hidden />}>
      {kind === undefined ? words.importFile : words.kinds[kind].action}
    </LinkButton>
  );
}
