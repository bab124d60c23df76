/** Chooses the bill months of a payment, from the last three years. */
import { Select } from 'antd';
import { monthsUpTo } from '../../../../src/domain/month.ts';
import { useFormats } from '../../formats.ts';
import { useTexts } from '../../texts/language.ts';

const MONTHS_SHOWN = 36;

interface MonthsProps {
  readonly value: readonly string[];
  /** The newest month that can be chosen. */
  readonly newest: string;
  readonly onChange: (months: string[]) => void;
}

export function MonthsField({ value, newest, onChange }: MonthsProps) {
  const { payments } = useTexts();
  const formats = useFormats();
  const months = [...new Set([...value, ...monthsUpTo(newest, MONTHS_SHOWN)])].sort().reverse();
  return (
    <Select
      mode="multiple"
      aria-label={payments.start.months}
      placeholder={payments.start.months}
      value={[...value]}
      onChange={onChange}
      options={months.map((month) => ({ value: month, label: formats.month(month) }))}
      style={{ minWidth: 240 }}
    />
  );
}
