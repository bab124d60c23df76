import { useFormats } from '../formats.ts';

/** An amount of money, or a dash for null. In a column, the digits are aligned. */
export function Amount({ value, strong = false }: { value: string | null; strong?: boolean }) {
  const formats = useFormats();
  if (value === null) return <span className="figure">–</span>;
  const text = formats.money(value);
  return <span className="figure">{strong ? <strong>{text}</strong> : text}</span>;
}

/** A number of bills, always together with their amount of money. */
export function AmountWithCount({ bills, amount }: { bills: number; amount: string }) {
  const formats = useFormats();
  return (
    <span className="figure">
      {formats.money(amount)} <small className="soft">({formats.count(bills)})</small>
    </span>
  );
}
