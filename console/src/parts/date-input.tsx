/** Ant Design's picker reads one spelling, and drops any other text without a word. This one reads more, or says so. */
import { App, DatePicker, type DatePickerProps } from 'antd';
import type { Dayjs } from 'dayjs';
import { useRef, useState } from 'react';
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
  const isAllowed = (date: Dayjs) =>
    textOf(date) >= textOf(minDate ?? date) && textOf(date) <= textOf(maxDate ?? date);
  const holdsRefusedDate = useRef(false);
  const [pickerNo, setPickerNo] = useState(0);
  const warn = (content: string) => void message.warning({ content, key: 'date' });
  const takeTyped = ({ target }: React.SyntheticEvent) => {
    if (!(target instanceof HTMLInputElement) || target.value.trim() === '') return;
    const date = readTypedDate(target.value, unit);
    if (date === null) return warn(words.noDate(target.value));
    const typed = textOf(date);
    if (value && typed === textOf(value)) return;
    if (!isAllowed(date)) return warn(words.dateNotAllowed(typed));
    onChange(date);
  };
  const leave = (event: React.FocusEvent) => {
    takeTyped(event);
    // The picker would go on showing a date that it has refused. A new picker shows the value.
    if (holdsRefusedDate.current) setPickerNo(pickerNo + 1);
    holdsRefusedDate.current = false;
  };
  return (
    <DatePicker
      key={pickerNo}
      {...props}
      onCalendarChange={(date) => {
        holdsRefusedDate.current = [date ?? []].flat().some((one) => !isAllowed(one));
      }}
      // Otherwise the day under the mouse would stand in the field, and count as typed.
      previewValue={false}
      // A click into the calendar chooses a date itself.
      onBlur={(event) => event.relatedTarget?.closest('.ant-picker-dropdown') || leave(event)}
      onKeyDown={(event) => ['Enter', 'Tab'].includes(event.key) && takeTyped(event)}
    />
  );
}
