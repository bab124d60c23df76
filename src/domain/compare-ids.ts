/** Orders ids by their value, as the database does. Rows are locked in this order (ENG-17). */
export function compareIds(left: string, right: string): number {
  const difference = BigInt(left) - BigInt(right);
  return difference === 0n ? 0 : difference < 0n ? -1 : 1;
}
