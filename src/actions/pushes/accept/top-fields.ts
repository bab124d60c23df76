/**
 * Reads the top-level fields of a JSON push other than `stations`. These are `partnerOrgId` and the control totals:
 * the number of bills and the sum of their rent. A total that was not sent is null (ING-9, DEC-17).
 */
import type { RowRules } from '../../../domain/pushes/check-row.ts';
import { whyOtherPartner } from '../../../domain/pushes/java-fields.ts';
import type { ControlTotals } from '../../../domain/pushes/push-outcome.ts';
import { TOTAL_FIELDS } from '../../../domain/pushes/pushed-fields.ts';
import { type RawField, type RawValue, RepeatedValue, showRaw } from '../../../domain/pushes/raw-value.ts';
import { pointerTo } from '../../../domain/pushes/refusal.ts';
import type { Text } from '../../../domain/text.ts';
import { RefusedError } from '../../../errors/errors.ts';

export class TopFields {
  readonly #rules: RowRules;
  readonly #query: ControlTotals;
  #count: number | null = null;
  #amount: string | null = null;
  readonly #ignored: RawField[] = [];

  /** @param query the totals in the request's query */
  constructor(rules: RowRules, query: ControlTotals) {
    this.#rules = rules;
    this.#query = query;
  }

  /** The totals of body and query. @throws RefusedError 400 if both have a total and the values differ */
  get totals(): ControlTotals {
    return {
      count: mergeTotal('totalCount', this.#count, this.#query.count),
      amount: mergeTotal('totalAmount', this.#amount, this.#query.amount),
    };
  }

  /** Read it at the end of the body: a nested value is filled after its event. */
  get ignored(): readonly RawField[] {
    return this.#ignored;
  }

  /** @throws RefusedError 400 if a value is not valid, a field is sent twice, or, in strict mode, a field is unknown */
  take(name: string, value: RawValue): void {
    if (value instanceof RepeatedValue)
      throw malformed(name, {
        en: `Send ${name} only once; the push contains it twice.`,
        zh: `${name} 重复出现，请只保留一个。`,
      });
    if (name === 'totalCount') this.#count = readTotal('totalCount', value) as number | null;
    else if (name === 'totalAmount') this.#amount = readTotal('totalAmount', value) as string | null;
    else if (name === 'partnerOrgId' && this.#rules.keyPartnerId !== undefined) {
      const why = whyOtherPartner(value, this.#rules.keyPartnerId);
      if (why !== null) throw malformed(name, why);
    } else if (this.#rules.strict) throw unknownField(name);
    else this.#ignored.push([name, value]);
  }
}

function mergeTotal<Value extends string | number>(
  name: string,
  inBody: Value | null,
  inQuery: Value | null,
): Value | null {
  if (inBody !== null && inQuery !== null && inBody !== inQuery) {
    const detail = {
      en: `${name} is ${inBody} in the body but ${inQuery} in the query. Send it once, or send the same value in both.`,
      zh: `${name} 在请求内容中为 ${inBody}，在查询参数中为 ${inQuery}。请只发送一个，或保持一致。`,
    };
    throw new RefusedError('malformed', 'TOTALS_CONFLICT', detail, {
      pointer: pointerTo('', name),
      parameter: name,
    });
  }
  return inBody ?? inQuery;
}

function readTotal(name: keyof typeof TOTAL_FIELDS, value: RawValue): string | number | null {
  if (value === null) return null;
  const spec = TOTAL_FIELDS[name];
  const parsed = spec.schema.safeParse(spec.read(spec.respell(value)));
  if (!parsed.success) {
    const shown = showRaw(value);
    throw malformed(name, {
      en: `Send ${name} as ${spec.hint.en}. Received: ${shown.en}.`,
      zh: `${name} 应为${spec.hint.zh}。收到的值：${shown.zh}。`,
    });
  }
  return spec.normalise(parsed.data);
}

function unknownField(name: string): RefusedError {
  const shown = JSON.stringify(name.slice(0, 40));
  return malformed(name, {
    en: `Remove ${shown}: a push has no such field. Known fields: stations, totalCount, totalAmount.`,
    zh: `请删除 ${shown}：报送没有这样的字段。可用字段：stations, totalCount, totalAmount。`,
  });
}

function malformed(name: string, detail: Text): RefusedError {
  return new RefusedError('malformed', 'MALFORMED_BODY', detail, {
    pointer: pointerTo('', name.slice(0, 100)),
  });
}
