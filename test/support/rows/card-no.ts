/** A number of 19 digits that passes the Luhn check. */
export function cardNo(serial: number): string {
  const digits = `621799${String(serial).padStart(9, '0')}${String(100 + (serial % 900))}`;
  const values = [...digits].reverse().map((digit, at) => Number(digit) * (at % 2 === 0 ? 2 : 1));
  const sum = values.reduce((all, value) => all + (value > 9 ? value - 9 : value), 0);
  return `${digits}${(10 - (sum % 10)) % 10}`;
}
