/** The columns of the file, with their first values and as what each is read. A change checks the file again. */

import { Input, Table } from 'antd';
import { isPriceName } from '../../../src/domain/rent-plans/lease-columns.ts';
import type { Import, ImportKind } from '../api/client.ts';
import { Picker } from '../parts/picker.tsx';
import { useTexts } from '../texts/language.ts';
import { Fold } from './fold.tsx';
import { unreadColumnsOf } from './preview.ts';

type FileColumn = Import['columns'][number];
type Assignment = Pick<FileColumn, 'heading' | 'name' | 'years'>;

/** The value of the choice "do not read". No column has this name. */
const UNREAD = '';

interface HeadingsProps {
  readonly one: Import;
  readonly kind: ImportKind;
  readonly isEditable: boolean;
  readonly isAsked: boolean;
  readonly isBusy: boolean;
  readonly assign: (columns: Assignment[]) => void;
}

export function Headings({ one, kind, isEditable, isAsked, isBusy, assign }: HeadingsProps) {
  const { imports: words } = useTexts();
  const unread = unreadColumnsOf(one).map(({ heading }) => heading);
  const options = [
    { value: UNREAD, label: words.unread },
    ...kind.columns.map(({ name, heading, required }) => ({
      value: name,
      label: required ? words.required(heading) : heading,
    })),
  ];
  const readAs = ({ heading, name }: FileColumn) =>
    isEditable ? (
      <Picker
        showSearch={{ optionFilterProp: 'label' }}
        size="small"
        aria-label={words.readAsOf(heading)}
        value={name ?? UNREAD}
        options={options}
        disabled={isBusy}
        {...(name === null ? { status: 'warning' } : {})}
        onChange={(chosen) => assign([{ heading, name: chosen === UNREAD ? null : chosen }])}
        style={{ width: 240 }}
      />
    ) : (
      (kind.columns.find((column) => column.name === name)?.heading ?? words.unread)
    );
  const yearsOf = ({ heading, name, years = '' }: FileColumn) => {
    const send = ({ currentTarget: input }: { currentTarget: HTMLInputElement }) => {
      const typed = input.value
        .normalize('NFKC')
        .replace(/[~至到—–]/, '-')
        .replace(/[第年\s]/g, '');
      if (typed !== years)
        assign([{ heading, name, years: typed.replace(/^(\d*)$/, (one) => (one ? `${one}-${one}` : '1-')) }]);
    };
    if (!isEditable || !isPriceName(name)) return years;
    return (
      <Input
        key={`${one.checkNo} ${years}`}
        size="small"
        aria-label={words.yearsOf(heading)}
        placeholder={words.allYears}
        defaultValue={years}
        disabled={isBusy}
        onBlur={send}
        onPressEnter={({ currentTarget }) => currentTarget.blur()}
      />
    );
  };
  return (
    <Fold title={words.headings} about={words.unreadColumns(unread)} isNeeded={isAsked}>
      {isEditable ? (
        <span className="soft">{one.bankLayout ? words.headingsOfBank : words.headingsAbout}</span>
      ) : null}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard */}
      <section className="wide" aria-label={words.headings} tabIndex={0}>
        <Table<FileColumn>
          size="small"
          rowKey="heading"
          pagination={false}
          dataSource={one.columns}
          columns={[
            { title: words.headingInFile, width: 220, dataIndex: 'heading' },
            { title: words.readAs, width: 260, render: (_, column) => readAs(column) },
            ...(one.billFromMonth === null
              ? []
              : [
                  {
                    title: words.years,
                    width: 170,
                    render: (_: unknown, column: FileColumn) => yearsOf(column),
                  },
                ]),
            {
              title: words.samples,
              render: (_, { samples }) => (samples.length === 0 ? words.emptyColumn : samples.join(' ｜ ')),
            },
          ]}
        />
      </section>
    </Fold>
  );
}
