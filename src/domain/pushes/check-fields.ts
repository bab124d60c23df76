/**
 * Checks the fields of one station or bill in a push. Valid values are kept; the first invalid field gives the reason
 * for the refusal (ING-3).
 *
 * The check also produces the text from which the row's content hash is computed. The hash tells whether a repeated
 * request has the same content, so the text includes invalid values, too.
 */

import { andOthers, type Text } from '../text.ts';
import { createHashTextWriter, type HashTextWriter } from './hashed-values.ts';
import type { FieldSpec, FieldValue } from './pushed-fields.ts';
import { hasSmallExponent, numberOrText } from './pushed-spellings.ts';
import {
  hashableValue,
  type RawField,
  type RawFields,
  type RawValue,
  RepeatedValue,
  showRaw,
  UnreadableCell,
} from './raw-value.ts';
import { pointerTo, REFERENCE, REFERENCE_TEXT, type Refusal, refusal } from './refusal.ts';

export interface CheckedFields<Name extends string> {
  /** Normalised; null if the field is absent or invalid. */
  readonly values: Record<Name, FieldValue>;
  /** One for each invalid field, in the order of the fields, and then one for all unknown fields. */
  readonly faults: readonly Refusal[];
  /** The unknown fields that were ignored, because the push is not strict (DEC-1). */
  readonly ignored: readonly RawField[];
  /** Text for the content hash: equal content gives equal text, however it was written. */
  readonly content: string;
}

/** Jackson and fastjson name a field after its getter, without the `is` of `isSupplement()`. */
const OTHER_NAMES: ReadonlyMap<string, string> = new Map([['supplement', 'isSupplement']]);

/** The fields that a station or a bill may have: by name (`specs`), and in the order of checking (`entries`). */
export class FieldRules<Name extends string> {
  /** The name of an object with these fields in messages. */
  readonly noun: Text;
  readonly specs: ReadonlyMap<string, FieldSpec>;
  readonly entries: readonly (readonly [Name, FieldSpec])[];
  readonly hashTextOf: HashTextWriter;

  constructor(noun: Text, fields: Readonly<Record<Name, FieldSpec>>) {
    this.noun = noun;
    this.entries = Object.entries(fields) as [Name, FieldSpec][];
    this.specs = new Map(this.entries);
    this.hashTextOf = createHashTextWriter(this.specs);
  }

  /** The same fields, with each value in its field's own spelling (ING-11). */
  respell(given: RawFields, refusesSmallExponent = false): RawFields {
    const fields = new Map<string, RawValue>();
    for (const [sentName, value] of given) {
      const other = OTHER_NAMES.get(sentName);
      const name = other !== undefined && this.specs.has(other) && !given.has(other) ? other : sentName;
      const spec = this.specs.get(name);
      if (refusesSmallExponent && spec?.isNumber && hasSmallExponent(value))
        fields.set(name, numberOrText(value));
      else fields.set(name, spec === undefined ? value : spec.respell(value));
    }
    return fields;
  }
}

/**
 * @param pointer JSON pointer to the object in the request body
 * @param strict if true, an unknown field is a reason for refusal
 */
export function checkFields<Name extends string>(
  raw: RawFields,
  pointer: string,
  rules: FieldRules<Name>,
  strict: boolean,
): CheckedFields<Name> {
  const values = {} as Record<Name, FieldValue>;
  const invalidFields: [string, unknown][] = [];
  const faults: Refusal[] = [];
  let knownCount = 0;
  for (const [name, spec] of rules.entries) {
    const given = raw.get(name);
    if (given !== undefined) knownCount += 1;
    const value = readValue(spec, given);
    values[name] = value === INVALID ? null : value;
    if (value !== INVALID) continue;
    faults.push(refusal('INVALID_FIELD', pointerTo(pointer, name), invalidFieldText(name, spec, given)));
    if (given !== undefined) invalidFields.push([name, valueForHash(spec, given)]);
  }
  const unknown = knownCount === raw.size ? NO_NAMES : unknownNames(raw, rules.specs);
  if (strict && unknown.length > 0) {
    faults.push(refusal('INVALID_FIELD', pointerTo(pointer, unknown[0]!), unknownFieldsText(unknown, rules)));
    for (const name of unknown) invalidFields.push([name, hashableValue(raw.get(name)!)]);
  }
  if (faults.length > 0 && raw.has(REFERENCE))
    faults.unshift(refusal('INVALID_FIELD', pointerTo(pointer, REFERENCE), REFERENCE_TEXT));
  const hashText = rules.hashTextOf(values);
  return {
    values,
    faults,
    ignored: strict ? [] : unknown.map((name) => [name, raw.get(name)!]),
    content: invalidFields.length === 0 ? hashText : `${hashText}${JSON.stringify(invalidFields)}`,
  };
}

const NO_NAMES: readonly string[] = [];
const INVALID = Symbol('invalid');

/** For an optional field, null means the same as an absent field: there is no value (DEC-1). */
function readValue(spec: FieldSpec, given: RawValue | undefined): FieldValue | typeof INVALID {
  if (given === undefined || given === null) return spec.required ? INVALID : spec.absent;
  const parsed = spec.schema.safeParse(spec.read(given));
  return parsed.success ? spec.normalise(parsed.data) : INVALID;
}

/** An invalid amount gives the same content as a string and as a number, because both are checked alike (DEC-17). */
function valueForHash(spec: FieldSpec, given: RawValue): unknown {
  const read = spec.read(given);
  return typeof read === 'string' ? read : hashableValue(given);
}

function invalidFieldText(name: string, spec: FieldSpec, given: RawValue | undefined): Text {
  const { hint } = spec;
  if (given === undefined || given === null)
    return {
      en: `Add ${name}, which is required: ${hint.en}.`,
      zh: `请补充必填字段 ${name}：${hint.zh}。`,
    };
  if (given instanceof RepeatedValue)
    return {
      en: `Send ${name} only once; the same object contains it twice.`,
      zh: `同一对象中 ${name} 重复出现，请只保留一个。`,
    };
  if (given instanceof UnreadableCell) return given.message;
  const shown = showRaw(given);
  return {
    en: `Send ${name} as ${hint.en}. Received: ${shown.en}.`,
    zh: `${name} 应为${hint.zh}。收到的值：${shown.zh}。`,
  };
}

function unknownNames(raw: RawFields, known: ReadonlyMap<string, FieldSpec>): readonly string[] {
  return [...raw.keys()].filter((name) => !known.has(name)).sort();
}

function unknownFieldsText(unknown: readonly string[], rules: FieldRules<string>): Text {
  const quotedNames = unknown.slice(0, 5).map((name) => JSON.stringify(name.slice(0, 40)));
  const others = andOthers(unknown.length, quotedNames.length, '个字段');
  const known = [...rules.specs.keys()].join(', ');
  return {
    en: `Remove ${quotedNames.join(', ')}${others.en}: ${rules.noun.en} has no such field. Known fields: ${known}.`,
    zh: `请删除 ${quotedNames.join('、')}${others.zh}：${rules.noun.zh}没有这样的字段。可用字段：${known}。`,
  };
}
