/** The answer to one difference or to a group, with its month or date (IMP-30). */
import { Button, Flex, Radio } from 'antd';
import dayjs from 'dayjs';
import { Fragment, useId } from 'react';
import { SUGGESTED } from '../../../../src/domain/imports/difference.ts';
import type { ImportDifference } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { DateInput } from '../../parts/date-input.tsx';
import { useTexts } from '../../texts/language.ts';

type Option = ImportDifference['options'][number];

interface Props {
  readonly label: string;
  readonly options: readonly (Pick<Option, 'value' | 'label'> & Partial<Option>)[];
  readonly answer: string | null;
  readonly isGroup?: boolean;
  readonly mayClear: boolean;
  readonly disabled: boolean;
  readonly onChange: (answer: string) => void;
}

export function AnswerField({
  label,
  options,
  answer,
  isGroup = false,
  mayClear,
  disabled,
  onChange,
}: Props) {
  const { review: words } = useTexts();
  const formats = useFormats();
  const name = useId();
  const [value, given] = (answer ?? '').split(':');
  const chosen = options.find((option) => option.value === value);
  const when = given === SUGGESTED ? chosen?.suggested : given;
  const choose = (option: Props['options'][number]) =>
    onChange(option.takes ? `${option.value}:${option.suggested ?? ''}` : option.value);
  const dateInput =
    chosen?.takes === undefined ? null : (
      <DateInput
        key={chosen.value}
        aria-label={`${label} ${words.inputs[chosen.takes]}`}
        picker={chosen.takes}
        placeholder={words.inputs[chosen.takes]}
        status={when ? '' : 'error'}
        allowClear={false}
        disabled={disabled}
        value={when ? dayjs(when) : null}
        {...(chosen.earliest && { minDate: dayjs(chosen.earliest) })}
        {...(chosen.latest && { maxDate: dayjs(chosen.latest) })}
        onChange={(date) =>
          date && onChange(`${value}:${date.format(chosen.takes === 'month' ? 'YYYY-MM' : 'YYYY-MM-DD')}`)
        }
      />
    );
  return (
    <Flex
      role="radiogroup"
      aria-label={label}
      vertical={!isGroup}
      wrap
      gap={4}
      align={isGroup ? 'center' : 'start'}
    >
      {options.map((option) => (
        <Fragment key={option.value}>
          <Radio name={name} disabled={disabled} checked={option === chosen} onChange={() => choose(option)}>
            {option.effect == null ? option.label : `${option.label} (${formats.money(option.effect)})`}
          </Radio>
          {option === chosen ? dateInput : null}
        </Fragment>
      ))}
      {mayClear && !disabled ? (
        <Button size="small" type="link" onClick={() => onChange('')}>
          {words.takeBack}
        </Button>
      ) : null}
    </Flex>
  );
}
