/** Compares two descriptions of a part of a page, so that an unchanged part need not be drawn again. */
import { isValidElement } from 'react';

/** Elements, arrays and plain objects are compared by their content. Anything else, such as a callback, must be identical. */
export function drawsTheSame(one: unknown, other: unknown): boolean {
  if (Object.is(one, other)) return true;
  if (isValidElement(one) && isValidElement(other))
    return one.type === other.type && one.key === other.key && drawsTheSame(one.props, other.props);
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((part, at) => drawsTheSame(part, other[at]));
  if (!isPlain(one) || !isPlain(other)) return false;
  const names = Object.keys(one);
  return (
    names.length === Object.keys(other).length &&
    names.every((name) => name in other && drawsTheSame(one[name], other[name]))
  );
}

function isPlain(value: unknown): value is Record<string, unknown> {
  return (
    typeof value === 'object' &&
    value !== null &&
    Object.getPrototypeOf(value) === Object.prototype &&
    !isValidElement(value)
  );
}
