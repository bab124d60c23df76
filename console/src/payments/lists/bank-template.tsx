/** The dialog in which a clerk says once what each column of the bank's file is (TRF-4). */
import { UploadOutlined } from '@ant-design/icons';
import { useMutation, useQuery } from '@tanstack/react-query';
import { Alert, Button, Flex, Input, InputNumber, Select, Table } from 'antd';
import { useRef, useState } from 'react';
import {
  BANK_FILE_ENCODINGS,
  BANK_FILE_FORMATS,
  BATCH_TRANSFERS_MAX,
  type TemplateColumn,
} from '../../../../src/domain/payments/lists/bank-template.ts';
import { COLUMN_CONTENTS } from '../../../../src/domain/payments/lists/column-words.ts';
import {
  type BankLayout,
  proposeBankTemplate,
  saveBankTemplate,
  showBankTemplateOptions,
} from '../../api/client.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { Field } from '../../parts/field.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { Refusal } from '../../parts/refusal.tsx';
import { useTexts } from '../../texts/language.ts';

interface Props {
  readonly account: { readonly id: string; readonly holder: string; readonly bankName: string };
  /** Setting it up is the next step. */
  readonly isNext?: boolean;
}

export function BankTemplateButton({ account: { id, holder, bankName }, isNext = false }: Props) {
  const { bankTemplate: words } = useTexts();
  const [changed, setChanged] = useState<BankLayout | null>(null);
  return (
    <ActionButton
      role="clerk"
      label={words.title}
      confirmLabel={words.save}
      title={`${words.title} · ${holder} · ${bankName}`}
      width={860}
      reason="none"
      ready={changed !== null}
      successText={words.saved}
      button={{ size: 'small', type: isNext ? 'primary' : 'default' }}
      onOpen={() => setChanged(null)}
      about={<Editor accountId={id} changed={changed} onChange={setChanged} />}
      run={() => saveBankTemplate({ path: { id }, body: changed! })}
    />
  );
}

interface LayoutProps {
  readonly layout: BankLayout;
  readonly onChange: (layout: BankLayout) => void;
}

function Editor({
  accountId,
  changed,
  onChange,
}: Omit<LayoutProps, 'layout'> & { accountId: string; changed: BankLayout | null }) {
  const { bankTemplate: words } = useTexts();
  const stored = useQuery(showBankTemplateOptions({ path: { id: accountId } }));
  const layout = changed ?? stored.data?.layout ?? null;
  const beginWith = (form: BankLayout) => onChange({ ...form, transfersMax: (layout ?? form).transfersMax });
  const input = useRef<HTMLInputElement>(null);
  const upload = useMutation({
    mutationFn: (body: File) => proposeBankTemplate({ body, throwOnError: true }),
    onSuccess: ({ data }) => beginWith(data),
  });
  return (
    <Loaded query={stored}>
      {({ presets }) => (
        <Flex vertical gap={12}>
          {words.about}
          <Flex gap={8} align="center" wrap>
            <input
              ref={input}
              type="file"
              hidden
              onChange={({ target }) => {
                if (target.files?.[0] !== undefined) upload.mutate(target.files[0]);
                target.value = '';
              }}
            />
            <Button
              icon={<UploadOutlined aria-hidden />}
              loading={upload.isPending}
              onClick={() => input.current?.click()}
            >
              {words.upload}
            </Button>
            {words.orPreset}
            {(Object.keys(presets) as (keyof typeof presets)[]).map((bank) => (
              <Button key={bank} onClick={() => beginWith(presets[bank])}>
                {words.presets[bank]}
              </Button>
            ))}
          </Flex>
          <span className="soft">{words.untried}</span>
          <Refusal error={upload.error} />
          {layout === null ? null : (
            <>
              <Settings layout={layout} onChange={onChange} />
              <Columns layout={layout} onChange={onChange} />
            </>
          )}
        </Flex>
      )}
    </Loaded>
  );
}

const FIELD_STYLE = { display: 'flex', width: 200 };

function Settings({ layout, onChange }: LayoutProps) {
  const { bankTemplate: words } = useTexts();
  const choice = (name: 'format' | 'encoding', values: readonly string[]) => (
    <Field label={words[name]}>
      {(field) => (
        <Select
          {...field}
          style={FIELD_STYLE}
          value={layout[name]}
          options={values.map((value) => ({ value, label: value.toUpperCase() }))}
          onChange={(value) => onChange({ ...layout, [name]: value })}
        />
      )}
    </Field>
  );
  return (
    <Flex gap={16} wrap>
      {choice('format', BANK_FILE_FORMATS)}
      {layout.format === 'csv' ? (
        choice('encoding', BANK_FILE_ENCODINGS)
      ) : (
        <Field label={words.sheetName}>
          {(field) => (
            <Input
              {...field}
              style={FIELD_STYLE}
              placeholder={words.byBatch}
              value={layout.sheetName}
              onChange={({ target }) => onChange({ ...layout, sheetName: target.value })}
            />
          )}
        </Field>
      )}
      <Field label={words.transfersMax} hint={words.fromNow}>
        {(field) => (
          <InputNumber
            {...field}
            style={FIELD_STYLE}
            min={1}
            max={BATCH_TRANSFERS_MAX}
            precision={0}
            value={layout.transfersMax}
            onChange={(value) => onChange({ ...layout, transfersMax: value ?? layout.transfersMax })}
          />
        )}
      </Field>
    </Flex>
  );
}

function Columns({ layout, onChange }: LayoutProps) {
  const { bankTemplate: words, columnContents } = useTexts();
  const { columns, titleRows } = layout;
  const change = (at: number, changed: Partial<TemplateColumn>) =>
    onChange({ ...layout, columns: columns.map((one, no) => (no === at ? { ...one, ...changed } : one)) });
  const textField = (at: number, name: 'text' | 'otherText', prefix?: string) => (
    <Input
      aria-label={`${columns[at]!.heading} ${prefix ?? words.text}`}
      prefix={prefix}
      placeholder={words.empty}
      value={columns[at]![name]}
      onChange={({ target }) => change(at, { [name]: target.value })}
    />
  );
  return (
    <>
      {titleRows.length === 0 ? null : (
        <span className="soft">{words.titleRows(titleRows.flat().join(' '))}</span>
      )}
      <Table
        size="small"
        rowKey="at"
        pagination={false}
        tableLayout="fixed"
        dataSource={columns.map((column, at) => ({ ...column, at }))}
        columns={[
          { title: words.heading, render: (_, { heading }) => <div className="marks">{heading}</div> },
          {
            title: words.content,
            render: (_, { at, heading, content }) => (
              <Select
                aria-label={heading || words.content}
                style={{ width: '100%' }}
                virtual={false}
                value={content}
                options={COLUMN_CONTENTS.map((value) => ({ value, label: columnContents[value] }))}
                onChange={(chosen) => change(at, { content: chosen, text: '', otherText: '' })}
              />
            ),
          },
          {
            title: words.text,
            render: (_, { at, content }) =>
              content === 'SAME_BANK' ? (
                <Flex gap={8}>
                  {textField(at, 'text', words.sameBank)}
                  {textField(at, 'otherText', words.otherBank)}
                </Flex>
              ) : (
                content === 'CONSTANT' && textField(at, 'text')
              ),
          },
        ]}
      />
      {columns.some(({ content }) => content === 'PURPOSE' || content === 'REFERENCE') ? null : (
        <Alert type="warning" showIcon title={words.noReference} />
      )}
    </>
  );
}
