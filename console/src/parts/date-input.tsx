/** Ant Design's picker reads one spelling, and drops any other text without a word. This one reads more, or says so. */
import { App, DatePicker, type DatePickerProps } from 'antd';
import type { Dayjs } from 'dayjs';
import { useTexts } from '../texts/language.ts';
import { readTypedDate } from '../typed-values.ts';

interface Props extends Omit<DatePickerProps<Dayjs, false>, 'onChange'> {
  readonly onChange: (date: Dayjs | null) => void;
}

export function DateInput(props: Props) {
  const { filters: words } = useTexts();
  const { message } = App.useApp();
  const { picker, value, minDate, maxDate, onChange } = props;
  const unit = picker === 'month' ? 'month' : 'day';
  // Texts are compared, because the limits may be in Shanghai's time zone and the typed date in the browser's.
  const textOf = (date: Dayjs) => date.format(unit === 'month' ? 'YYYY-MM' : 'YYYY-MM-DD');
  const warn = (content: string) => void message.warning({ content, key: 'date' });
  const takeTyped = ({ target }: React.SyntheticEvent) => {
    if (!(target instanceof HTMLInputElement) || target.value.trim() === '') return;
    const date = readTypedDate(target.value, unit);
    if (date === null) return warn(words.noDate(target.value));
    const typed = textOf(date);
    if (value && typed === textOf(value)) return;
    if (typed < textOf(minDate ?? date) || typed > textOf(maxDate ?? date))
      return warn(words.dateNotAllowed(typed));
    onChange(date);
  };
  return (
    <DatePicker
      {...props}
      // Otherwise the day under the mouse would stand in the field, and count as typed.
      previewValue={false}
      // A click into the calendar chooses a date itself.
      onBlur={(event) => event.relatedTarget?.closest('.ant-picker-dropdown') || takeTyped(event)}
      onKeyDown={(event) => ['Enter', 'Tab'].includes(event.key) && takeTyped(event)}
    />
  );
}
