/** The dialog in which a clerk says once what each cell of the bank's file is, and sees a sample (TRF-4, TRF-10). */
import { UploadOutlined } from '@ant-design/icons';
import { useMutation, useQuery } from '@tanstack/react-query';
import { Alert, AutoComplete, Button, Checkbox, Flex, Input, InputNumber, Select, Table, Upload } from 'antd';
import { useState } from 'react';
import { bankOf } from '../../../../src/domain/payees/banks.ts';
import * as template from '../../../../src/domain/payments/lists/bank-template.ts';
import { PLACES, sampleOf, textOfCell } from '../../../../src/domain/payments/lists/batch-rows.ts';
import { COLUMN_CONTENTS } from '../../../../src/domain/payments/lists/column-words.ts';
import { MARKS } from '../../../../src/domain/payments/lists/template-marks.ts';
import {
  type BankLayout,
  proposeBankTemplate,
  saveBankTemplate,
  showBankTemplateOptions,
} from '../../api/client.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { Field, SelectField, TextField } from '../../parts/field.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { Refusal } from '../../parts/refusal.tsx';
import { useLanguage, useTexts } from '../../texts/language.ts';

type Draft = BankLayout & { readonly isOfBank: boolean };

interface Props {
  readonly account: { readonly id: string; readonly holder: string; readonly bankName: string };
  /** Setting it up is the next step. */
  readonly isNext?: boolean;
  readonly isAsked?: boolean;
  readonly size?: 'small' | 'middle';
}

export function BankTemplateButton({ account, isNext = false, isAsked = false, size = 'small' }: Props) {
  const { bankTemplate: words } = useTexts();
  const [changed, setChanged] = useState<Draft | null>(null);
  return (
    <ActionButton
      role="clerk"
      label={words.title}
      confirmLabel={words.save}
      title={`${words.title} · ${account.holder} · ${account.bankName}`}
      width={960}
      reason="none"
      ready={changed !== null}
      opensAtOnce={isAsked}
      successText={words.saved}
      button={{ size, type: isNext ? 'primary' : 'default' }}
      onOpen={() => setChanged(null)}
      about={<Editor accountId={account.id} changed={changed} onChange={setChanged} />}
      run={() => saveBankTemplate({ path: { id: account.id }, body: changed! })}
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
  onChange: onDraft,
}: {
  accountId: string;
  changed: Draft | null;
  onChange(draft: Draft): void;
}) {
  const { bankTemplate: words } = useTexts();
  const stored = useQuery(showBankTemplateOptions({ path: { id: accountId } }));
  const layout = changed ?? stored.data?.layout ?? null;
  const isOfBank = changed?.isOfBank ?? !stored.data?.isOwn;
  const onChange = (next: BankLayout) => onDraft({ ...next, isOfBank });
  const { transfersMax = template.BATCH_TRANSFERS_MAX, splitsByBank = false } = layout ?? {};
  const beginWith = (form: BankLayout) => onChange({ ...form, transfersMax, splitsByBank });
  const upload = useMutation({
    mutationFn: (body: File) => proposeBankTemplate({ body, throwOnError: true }),
    onSuccess: ({ data }, { name }) => beginWith(/\.txt$/i.test(name) ? { ...data, format: 'txt' } : data),
  });
  return (
    <Loaded query={stored}>
      {({ presets, payer }) => (
        <Flex vertical gap={12}>
          {words.about}
          <Flex gap={8} align="center" wrap>
            <Upload showUploadList={false} customRequest={({ file }) => upload.mutate(file as File)}>
              <Button icon={<UploadOutlined aria-hidden />} loading={upload.isPending}>
                {words.upload}
              </Button>
            </Upload>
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
              <Checkbox checked={isOfBank} onChange={() => onDraft({ ...layout, isOfBank: !isOfBank })}>
                {words.forBank(bankOf(payer))}
              </Checkbox>
              <Settings layout={layout} onChange={onChange} />
              <FixedRows name="titleRows" layout={layout} onChange={onChange} />
              <Columns layout={layout} onChange={onChange} />
              <FixedRows name="footerRows" layout={layout} onChange={onChange} />
              <Sample {...sampleOf(layout, payer)} />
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
    <SelectField
      label={words[name]}
      style={FIELD_STYLE}
      value={layout[name]}
      options={values.map((value) => ({ value, label: value.toUpperCase() }))}
      onChange={(value) => onChange({ ...layout, [name]: value })}
    />
  );
  const tick = (name: 'hasHeadings' | 'splitsByBank', checked: boolean) => (
    <Checkbox checked={checked} onChange={() => onChange({ ...layout, [name]: !checked })}>
      {words[name]}
    </Checkbox>
  );
  return (
    <Flex gap={16} wrap align="start">
      {choice('format', template.BANK_FILE_FORMATS)}
      {layout.format === 'csv' || layout.format === 'txt' ? (
        choice('encoding', template.BANK_FILE_ENCODINGS)
      ) : (
        <TextField
          label={words.sheetName}
          style={FIELD_STYLE}
          placeholder={words.byBatch}
          value={layout.sheetName}
          onChange={(text) => onChange({ ...layout, sheetName: text })}
        />
      )}
      <Field label={words.transfersMax} hint={words.fromNow}>
        {(field) => (
          <InputNumber
            {...field}
            style={FIELD_STYLE}
            min={1}
            max={template.BATCH_TRANSFERS_MAX}
            precision={0}
            value={layout.transfersMax}
            onChange={(value) => onChange({ ...layout, transfersMax: value ?? layout.transfersMax })}
          />
        )}
      </Field>
      <Flex vertical gap={8}>
        {tick('hasHeadings', layout.hasHeadings ?? true)}
        {tick('splitsByBank', layout.splitsByBank ?? false)}
      </Flex>
    </Flex>
  );
}

/** Each row ends with a spare cell. A chosen mark replaces the text after the cell's label. */
function FixedRows({ name, layout, onChange }: LayoutProps & { name: 'titleRows' | 'footerRows' }) {
  const { bankTemplate: words } = useTexts();
  const rows = layout[name] ?? [];
  const change = (changed: string[][]) => onChange({ ...layout, [name]: changed });
  const cellOf = (no: number, text: string, at: number) => (
    <AutoComplete
      key={at}
      aria-label={`${words[name]} ${no + 1}-${at + 1}`}
      style={{ flex: `0 1 ${Math.max(6, text.length + 3)}em`, minWidth: 48 }}
      popupMatchSelectWidth={false}
      value={text}
      options={Object.values(MARKS).map((mark) => ({ value: text.replace(/[^:：]*$/, mark) }))}
      onChange={(value) => change(rows.with(no, rows[no]!.toSpliced(at, 1, value)))}
    />
  );
  return (
    <Flex vertical gap={4} align="start">
      {words[name]}
      {[...rows.entries()].map(([no, cells]) => (
        <Flex key={no} gap={4} style={{ width: '100%' }}>
          <Button onClick={() => change(rows.toSpliced(no, 1))}>{words.removeRow}</Button>
          {[...cells, ''].map((text, at) => cellOf(no, text, at))}
        </Flex>
      ))}
      <Button onClick={() => change([...rows, []])}>{words.addRow}</Button>
    </Flex>
  );
}

function Sample({ rows, fault }: ReturnType<typeof sampleOf>) {
  const { language, texts } = useLanguage();
  const cellAt = (at: number) => (no: number) => textOfCell(rows[no]![at] ?? '');
  const widest = rows.reduce((one, other) => (other.length > one.length ? other : one));
  return (
    <>
      <Table
        size="small"
        bordered
        title={() => texts.bankTemplate.sample}
        showHeader={false}
        pagination={false}
        scroll={{ x: 'max-content' }}
        onRow={() => ({ tabIndex: 0 })}
        dataSource={rows.map((_, key) => ({ key }))}
        columns={widest.map((_, at) => ({ key: at, dataIndex: 'key', render: cellAt(at) }))}
      />
      {fault === null ? null : <Alert type="error" showIcon title={fault[language]} />}
    </>
  );
}

function Columns({ layout, onChange }: LayoutProps) {
  const { bankTemplate: words, columnContents } = useTexts();
  const { columns } = layout;
  const empty = template.listEmptyColumns(layout);
  const change = (at: number, changed: object) =>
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
                (content === 'CONSTANT' || PLACES.includes(content)) &&
                textField(at, 'text', content === 'CONSTANT' ? undefined : words.ifMissing)
              ),
          },
          {
            title: words.lengthMax,
            width: 130,
            render: (_, { at, heading, lengthMax = null }) => (
              <InputNumber
                aria-label={`${heading} ${words.lengthMax}`}
                min={1}
                precision={0}
                value={lengthMax}
                onChange={(value) => change(at, { lengthMax: value ?? undefined })}
              />
            ),
          },
        ]}
      />
      {empty.length === 0 ? null : <Alert type="warning" showIcon title={words.staysEmpty(empty)} />}
      {columns.some(({ content }) => content === 'PURPOSE' || content === 'REFERENCE') ? null : (
        <Alert type="warning" showIcon title={words.noReference} />
      )}
    </>
  );
}
