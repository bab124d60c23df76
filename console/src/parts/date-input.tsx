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
  const { picker, minDate, maxDate, onChange } = props;
  const unit = picker === 'month' ? 'month' : 'day';
  const takeTyped = ({ target }: React.FocusEvent) => {
    if (!(target instanceof HTMLInputElement) || target.value.trim() === '') return;
    const date = readTypedDate(target.value, unit);
    if (props.value?.isSame(date, unit)) return;
    if (date === null) void message.warning(words.noDate(target.value));
    else if (minDate?.isAfter(date, unit) || maxDate?.isBefore(date, unit))
      void message.warning(words.dateNotAllowed(target.value));
    else onChange(date);
  };
  return <DatePicker {...props} onBlur={takeTyped} />;
}
