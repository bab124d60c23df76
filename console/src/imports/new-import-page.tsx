/** Takes any files, and shows one preview for them. If a kind is named, it explains the columns of that kind. */

import { InboxOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { Button, Card, Flex, Radio, Table } from 'antd';
import { useRef, useState } from 'react';
import { useNavigate } from 'react-router';
import {
  type Import,
  type ImportKind,
  type ImportKinds,
  showPartnerOptions,
  uploadImport,
} from '../api/client.ts';
import { readFilters, useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { importPath } from '../links.ts';
import { ExportButtons } from '../parts/export-buttons.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { useMayDo } from '../parts/missing-roles.tsx';
import { Page } from '../parts/page.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { PauseNotice } from '../tasks/pause-notice.tsx';
import { useTexts } from '../texts/language.ts';
import { useHasRole } from '../use-has-role.ts';
import { useSingleMutation } from '../use-single-mutation.ts';
import { addFiles, useDrop } from './drop/dropped-files.ts';
import { FileList } from './drop/file-list.tsx';
import { useHandedOverFiles } from './handed-over.tsx';
import { type Subject, SubjectField, useMegabytes, useTooLarge } from './subject-field.tsx';
import { queryOfBasis, useImportKinds } from './use-import-kinds.ts';

export function NewImportPage() {
  const { imports: words } = useTexts();
  const [{ partner }] = useFilters(['partner']);
  const chosen = useQuery({
    ...showPartnerOptions({ path: { partnerOrgId: partner ?? '' } }),
    enabled: partner !== undefined,
  });
  const basis = chosen.data?.paymentBasis;
  return (
    <Page
      title={words.importFile}
      about={words.about}
      actions={<LinkButton to="/imports">{words.earlier}</LinkButton>}
    >
      <Loaded query={useImportKinds(basis)}>{(kinds) => <Form kinds={kinds} basis={basis} />}</Loaded>
    </Page>
  );
}

const CHOICES = ['kind', 'partner', 'order', 'account'] as const;
type Basis = Import['paymentBasis'] | undefined;

function Form({ kinds, basis }: { kinds: ImportKinds; basis: Basis }) {
  const { imports: words, drop } = useTexts();
  const [{ kind: name, ...subject }, change] = useFilters(CHOICES);
  const kind = kinds.items.find((one) => one.name === name);
  const hasFiles = useDrop().files.length > 0;
  const isOperator = useHasRole('operator');
  const hasRole = useMayDo(
    kind?.role ?? (isOperator ? 'operator' : 'clerk'),
    kind === undefined ? words.importFile : words.kinds[kind.name].action,
    kind?.uploadRole ?? 'cashier',
  );
  useHandedOverFiles();
  const dropArea = <FileDrop kinds={kinds} onList={() => change({ kind: null })} />;
  return (
    <>
      <PauseNotice partnerOrgId={subject.partner} stages={['import']} />
      <Card size="small">
        <Flex vertical gap={12}>
          {hasRole ? dropArea : null}
          {hasFiles && kind === undefined ? null : (
            <>
              <div>
                <h2 className="subtitle">{words.whichKind}</h2>
                <span className="soft">{drop.kindAbout}</span>
              </div>
              <Radio.Group
                aria-label={words.whichKind}
                value={kind?.name ?? ''}
                onChange={({ target }) => change({ kind: target.value as string })}
                options={[
                  { value: '', label: drop.anyKind },
                  ...kinds.items.map((one) => ({ value: one.name, label: words.kindNames[one.name] })),
                ]}
              />
            </>
          )}
          {kind === undefined ? null : (
            <>
              <span>{words.kinds[kind.name].about}</span>
              <Flex
                gap={12}
                align="center"
                wrap
                style={kind.name === 'paying-accounts' ? { display: 'none' } : {}}
              >
                <SubjectField kind={kind} subject={subject} onChange={change} />
                <span className="soft">{words.needs[kind.needs]}</span>
              </Flex>
            </>
          )}
        </Flex>
      </Card>
      {kind === undefined ? <FileList kinds={kinds} /> : <Columns kind={kind} basis={basis} />}
    </>
  );
}

interface FileDropProps {
  readonly kinds: ImportKinds;
  /** The files have gone to the list. */
  readonly onList: () => void;
}

/** A single file of a named kind and subject needs no recognition, and opens its own page. */
function FileDrop({ kinds, onList }: FileDropProps) {
  const { imports: words } = useTexts();
  const formats = useFormats();
  const navigate = useNavigate();
  const input = useRef<HTMLInputElement>(null);
  const [isOver, setOver] = useState(false);
  const hasFiles = useDrop().files.length > 0;
  const megabytes = useMegabytes(kinds);
  const tooLarge = useTooLarge(kinds);
  const upload = useSingleMutation({
    mutationFn: async ({
      file,
      kind: { name, needs },
      partner,
      order,
      account,
    }: Subject & { file: File; kind: ImportKind }) => {
      if (file.size > kinds.bytesMax) throw new Error(tooLarge);
      const subject = needs === 'order' ? { order } : needs === 'account' ? { account } : { partner };
      const query = { kind: name, ...subject, fileName: file.name, answers: 'review' } as const;
      return (await uploadImport({ query, body: file, throwOnError: true })).data;
    },
  });
  const send = (chosen: FileList | null) => {
    const files = [...(chosen ?? [])];
    // A file may arrive before the page shows the last choice.
    const { kind, ...subject } = readFilters(CHOICES);
    const { partner } = subject;
    const named = files.length === 1 ? kinds.items.find((one) => one.name === kind) : undefined;
    if (named !== undefined && (named.needs !== 'partner' || partner !== undefined))
      return upload.mutate(
        { ...subject, file: files[0]!, kind: named },
        { onSuccess: ({ id }) => navigate(importPath(id)) },
      );
    addFiles(files, { pagePartner: partner }, { kind: named?.name });
    if (files.length > 0) onList();
  };
  return (
    <>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the button inside does the same by keyboard */}
      <div
        className={['drop', isOver && 'over', hasFiles && 'slim'].filter(Boolean).join(' ')}
        onDragOver={(event) => {
          event.preventDefault();
          setOver(true);
        }}
        onDragLeave={() => setOver(false)}
        onDrop={(event) => {
          event.preventDefault();
          setOver(false);
          send(event.dataTransfer.files);
        }}
      >
        <InboxOutlined aria-hidden style={{ fontSize: 32 }} />
        <span>{words.drop}</span>
        <input
          ref={input}
          type="file"
          multiple
          hidden
          onChange={({ target }) => {
            if (target.value !== '') send(target.files);
            // The same file can then be chosen again.
            target.value = '';
          }}
        />
        <Button
          type={hasFiles ? 'default' : 'primary'}
          loading={upload.isPending}
          onClick={() => input.current?.click()}
        >
          {upload.isPending ? words.uploading : words.choose}
        </Button>
        <span className="soft">{words.limits(formats.count(kinds.rowsMax), megabytes)}</span>
      </div>
      <Refusal error={upload.error} />
    </>
  );
}

function Columns({ kind, basis }: { kind: ImportKind; basis: Basis }) {
  const { imports: words } = useTexts();
  return (
    <Card size="small">
      <Flex vertical gap={12}>
        <Flex justify="space-between" align="center" gap={12} wrap>
          <div>
            <h2 className="subtitle">{words.columns}</h2>
            <span className="soft">{words.columnsAbout}</span>
          </div>
          <ExportButtons
            label={words.template}
            list={`import-kinds/${kind.name}/template`}
            filters={queryOfBasis(basis)}
          />
        </Flex>
        <Table<ImportKind['columns'][number]>
          size="small"
          rowKey="name"
          pagination={false}
          dataSource={kind.columns}
          columns={[
            {
              title: words.heading,
              width: 220,
              render: (_, { heading, required }) =>
                required ? <strong>{words.required(heading)}</strong> : heading,
            },
            { title: words.content, width: 200, render: (_, column) => words.columnKinds[column.kind] },
            { title: words.details, dataIndex: 'hint' },
          ]}
        />
      </Flex>
    </Card>
  );
}
