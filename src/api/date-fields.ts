/** Finds the days and times in the schema of a list's item. Their columns need no further declaration (CON-3). */
import { z } from 'zod';

/** @param field a path such as `lastNote.createTime`; `-1` is the last entry of a list */
export function isDateField(item: z.ZodType, field: string): boolean {
  return isDateAt(item, field.split('.'));
}

function isDateAt(schema: z.core.$ZodType | undefined, path: readonly string[]): boolean {
  if (schema instanceof z.ZodNullable || schema instanceof z.ZodOptional)
    return isDateAt(schema.unwrap(), path);
  if (schema instanceof z.ZodUnion) return schema.options.some((one) => isDateAt(one, path));
  const [name, ...rest] = path;
  if (name === undefined) return schema instanceof z.ZodISODate || schema instanceof z.ZodISODateTime;
  if (schema instanceof z.ZodArray) return isDateAt(schema.element, rest);
  return schema instanceof z.ZodObject && isDateAt(schema.shape[name], rest);
}
