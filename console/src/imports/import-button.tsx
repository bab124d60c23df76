import { UploadOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { Button } from 'antd';
import type { ReactNode } from 'react';
import { useNavigate } from 'react-router';
import { type ImportKindName, listImportKindsOptions } from '../api/client.ts';
import { type ImportTarget, newImportPath } from '../links.ts';
import { LinkButton } from '../parts/link-button.tsx';
import { useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';
import { addFiles, type Origin, useDrop } from './drop/dropped-files.ts';
import { usePreviews } from './drop/use-previews.ts';

interface Props extends ImportTarget, Pick<Origin, 'expected'> {
  readonly kind?: ImportKindName;
  /** The kinds of waiting files that are named beside the button. Default: all. */
  readonly waitingKinds?: readonly ImportKindName[] | undefined;
  readonly type?: 'primary' | 'default' | 'link';
  readonly size?: 'small' | 'middle';
  /** The label. */
  readonly children?: ReactNode;
}

/**
 * Without a kind, it opens the choice of any files at once. With one, it leads to the page that explains that kind, and
 * names the role that it needs.
 */
export function ImportButton({
  kind,
  expected,
  waitingKinds,
  type = 'default',
  size = 'middle',
  children,
  ...target
}: Props) {
  const { imports: words } = useTexts();
  const navigate = useNavigate();
  const mayImport = useMe()?.roles.some((role) => ['clerk', 'cashier', 'operator'].includes(role));
  const look = { type, size, icon: <UploadOutlined aria-hidden /> };
  const label = children ?? (kind === undefined ? words.importFile : words.kinds[kind].action);
  if (kind !== undefined || mayImport === false)
    return (
      <LinkButton {...look} to={newImportPath(kind, target)}>
        {label}
      </LinkButton>
    );
  const take = (files: File[]) => {
    addFiles(files, { pagePartner: target.partnerOrgId ?? undefined, expected });
    void navigate(newImportPath(undefined, target));
  };
  return (
    <>
      <Button {...look} onClick={() => openChooser(take)}>
        {label}
      </Button>
      <WaitingFiles size={size} waitingKinds={waitingKinds} />
    </>
  );
}

/** Leads back to dropped files that are not imported yet. */
export function WaitingFiles({ size = 'middle', waitingKinds }: Pick<Props, 'size' | 'waitingKinds'>) {
  const { drop: words } = useTexts();
  const files = useDrop().files.filter(({ isSettled }) => !isSettled);
  const { data: kinds } = useQuery({ ...listImportKindsOptions(), enabled: files.length > 0 });
  // The user may have left the list of files while they were being uploaded or imported.
  usePreviews(kinds === undefined ? [] : files, kinds?.items ?? []);
  const named = files.filter(({ choice, found }) => {
    const kind = choice?.kind ?? found?.kind;
    return kind == null || (waitingKinds?.includes(kind) ?? true);
  });
  return named.length === 0 ? null : (
    <LinkButton type="link" size={size} to={newImportPath(undefined)}>
      {words.waiting(named.length)}
    </LinkButton>
  );
}

function openChooser(take: (files: File[]) => void): void {
  const input = Object.assign(document.createElement('input'), {
    type: 'file',
    multiple: true,
    hidden: true,
  });
  input.oncancel = () => input.remove();
  input.onchange = () => {
    input.remove();
    take([...input.files!]);
  };
  document.body.append(input);
  input.click();
}
