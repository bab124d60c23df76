/** The months of a mapping, with those in which the station was away from the partner (NUM-6). */
import { addMonths } from '../../../src/domain/month.ts';
import { spansOf } from '../../../src/domain/stations/mapping-period.ts';
import { useFormats } from '../formats.ts';
import { SelectField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';

export interface ShownMonths {
  readonly activeFromMonth: string;
  readonly activeToMonth: string | null;
  readonly absentMonths?: string[] | undefined;
}

export function MappingMonths({ mapping }: { readonly mapping: ShownMonths }) {
  const { station: words, stationNumbers } = useTexts();
  const formats = useFormats();
  return spansOf({ ...mapping, absentMonths: mapping.absentMonths?.join(',') ?? null })
    .map(({ activeFromMonth: from, activeToMonth: to }) =>
      words.active(formats.month(from), to === null ? null : formats.month(to)),
    )
    .join(stationNumbers.separator);
}

/** A wrong month of a hand-over or a return is at most this far from the stored one. */
const MONTHS_AROUND = 12;

interface AbsentMonthsProps {
  readonly stored: readonly string[];
  readonly value: string[];
  readonly onChange: (months: string[]) => void;
}

export function AbsentMonthsField({ stored, value, onChange }: AbsentMonthsProps) {
  const { stationNumbers: words } = useTexts();
  const formats = useFormats();
  const offered = stored.flatMap((month) =>
    Array.from({ length: 2 * MONTHS_AROUND + 1 }, (_, at) => addMonths(month, at - MONTHS_AROUND)),
  );
  return (
    <SelectField
      label={words.absentMonths}
      mode="multiple"
      virtual={false}
      value={value}
      options={[...new Set(offered)].sort().map((month) => ({ value: month, label: formats.month(month) }))}
      onChange={(months) => onChange(months.toSorted())}
    />
  );
}
