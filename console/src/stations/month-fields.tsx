/** Fields for the first and the last month in which a mapping is valid. */

import { Flex } from 'antd';
import dayjs from 'dayjs';
import { DateInput } from '../parts/date-input.tsx';
import { Field } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';

interface MonthInputProps {
  readonly label: string;
  readonly value: string | null;
  readonly onChange: (month: string | null) => void;
  readonly placeholder?: string;
  readonly allowClear?: boolean;
  readonly disabled?: boolean;
}

export function MonthInput({
  label,
  value,
  onChange,
  placeholder = '',
  allowClear = true,
  disabled = false,
}: MonthInputProps) {
  return (
    <Field label={label}>
      {(field) => (
        <DateInput
          {...field}
          picker="month"
          allowClear={allowClear}
          disabled={disabled}
          placeholder={placeholder}
          value={value === null ? null : dayjs(`${value}-01`)}
          onChange={(chosen) => onChange(chosen?.format('YYYY-MM') ?? null)}
          style={{ width: 180, display: 'flex' }}
        />
      )}
    </Field>
  );
}

export interface Period {
  readonly activeFromMonth: string | null;
  /** Null if the mapping has no last month. */
  readonly activeToMonth: string | null;
}

export function PeriodFields({ period, onChange }: { period: Period; onChange: (period: Period) => void }) {
  const { mappingForms: words } = useTexts();
  return (
    <Flex gap={16} wrap>
      <MonthInput
        label={words.from}
        allowClear={false}
        value={period.activeFromMonth}
        onChange={(activeFromMonth) => onChange({ ...period, activeFromMonth })}
      />
      <MonthInput
        label={words.to}
        placeholder={words.noEnd}
        value={period.activeToMonth}
        onChange={(activeToMonth) => onChange({ ...period, activeToMonth })}
      />
    </Flex>
  );
}
