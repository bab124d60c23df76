/**
 * Turns the JSON tokens of a push into bills, stations and control totals. Only the current object is kept in memory.
 *
 * This is a state machine. Its state, the *level*, says where in `{"stations":[{"bills":[{…}]}]}` the reader is:
 * document → push → stations → station → bills → bill. An opening bracket goes one level down, a closing one goes up.
 * Any other object or array is passed over at the level `skipped`, and reported as a `NestedValue`.
 *
 * The output is a list of events: `bill` and `station` when such an object ends, and `top` for any other field of the
 * outermost object, such as a control total. A *step* is a number in a JSON pointer: `/stations/2/bills/0` has the
 * station step 2 and the bill step 0. A field that occurs twice gets a `RepeatedValue`.
 */
import type { Token } from 'stream-json/parser.js';
import type { PointerScheme, SourceEvent } from '../../actions/pushes/accept/station-source.ts';
import { noteNestedValue } from '../../domain/pushes/ignored-fields.ts';
import { JsonNumber, NestedValue, type RawValue, RepeatedValue } from '../../domain/pushes/raw-value.ts';
import { pointerTo, REFERENCE, REFERENCE_TEXT } from '../../domain/pushes/refusal.ts';
import type { Text } from '../../domain/text.ts';
import { RefusedError } from '../../errors/errors.ts';

/** A bill or station has about twenty fields. An object with more than this number is neither. */
const FIELDS_MAX = 200;

type Level = 'document' | 'push' | 'stations' | 'station' | 'bills' | 'bill' | 'skipped';

const LIST_NAMES: Partial<Record<Level, string>> = { push: 'stations', station: 'bills' };

/**
 * Reads one body: a whole push if it starts at `document`, only its array of stations if it starts at `list`, or one
 * station after the other if it starts at `stations`.
 */
export class PushShape {
  readonly #pointers: PointerScheme;
  #level: Level;
  /** While a nested value is skipped: the level to return to, and the value. */
  #levelAfterSkip: Level = 'document';
  #nested = new NestedValue('object');
  /** For each open bracket inside that value: the name of the object's current field, or '' in an array. */
  #nestedKeys: string[] = [];
  /** The name of the field whose value comes next. */
  #key = '';
  #station = new Map<string, RawValue>();
  #bill = new Map<string, RawValue>();
  /** The names of the fields of the outermost object that were read so far. */
  #topNames = new Set<string>();
  /** The number in the current station's pointer: its array index, or its line in NDJSON. */
  #stationStep = 0;
  #billCount = 0;
  #hasBills = false;
  /** `bills` is an object. Its first field shows whether it is a reference. */
  #areBillsAnObject = false;
  #events: SourceEvent[] = [];

  constructor(pointers: PointerScheme, from: 'document' | 'list' | 'stations') {
    this.#pointers = pointers;
    // A bare list is read as the value of the field "stations".
    this.#level = from === 'list' ? 'push' : from;
    if (from === 'list') this.#key = 'stations';
  }

  /** Sets the number that the next station's pointer contains. Without this call the stations are counted from 0. */
  startAt(step: number): void {
    this.#stationStep = step;
  }

  /** Reads the next tokens of the body. @returns the events that they complete */
  take(tokens: readonly Token[]): readonly SourceEvent[] {
    this.#events = [];
    for (const token of tokens) this.#readToken(token);
    return this.#events;
  }

  /** @throws RefusedError if the body has no `stations` */
  assertStations(): void {
    if (!this.#topNames.has('stations')) {
      throw malformed('', {
        en: 'it has no "stations". Send {"stations":[…]}, with an empty array if there are none',
        zh: '缺少 "stations"。请发送 {"stations":[…]}，没有电站时使用空数组',
      });
    }
  }

  #readToken(token: Token): void {
    if (this.#areBillsAnObject) throw this.#refusalOfBills(token);
    switch (token.name) {
      case 'keyValue':
        if (this.#level === 'skipped') this.#nestedKeys[this.#nestedKeys.length - 1] = token.value;
        else this.#key = token.value;
        return;
      case 'startObject':
      case 'startArray':
        this.#open(token.name === 'startObject' ? 'object' : 'array');
        return;
      case 'endObject':
      case 'endArray':
        this.#close();
        return;
      default:
        this.#readValue(scalar(token));
        return;
    }
  }

  #open(kind: 'object' | 'array'): void {
    switch (this.#level) {
      case 'skipped':
        this.#nestedKeys.push('');
        return;
      case 'document':
        if (kind !== 'object')
          throw malformed('', {
            en: 'it is an array. Send an object with "stations"',
            zh: '收到的是数组。请发送包含 "stations" 的对象',
          });
        this.#level = 'push';
        return;
      case 'push':
        if (this.#key === 'stations') this.#openStations(kind);
        else this.#skip(kind);
        return;
      case 'stations':
        if (kind !== 'object')
          throw malformed(this.#stationPointer(), {
            en: 'it is an array. Send each station as an object',
            zh: '收到的是数组。每个电站应为对象',
          });
        this.#openStation();
        return;
      case 'station':
        if (this.#key === 'bills') this.#openBills(kind);
        else this.#skip(kind);
        return;
      case 'bills':
        if (kind === 'object') this.#openBill();
        else this.#skip(kind);
        return;
      case 'bill':
        this.#skip(kind);
        return;
    }
  }

  #openStations(kind: 'object' | 'array'): void {
    if (kind !== 'array')
      throw malformed('/stations', {
        en: 'it is an object. Send an array of stations',
        zh: '收到的是对象。请发送电站数组',
      });
    if (this.#topNames.has('stations'))
      throw malformed('/stations', { en: 'it appears twice in the body', zh: '在请求内容中重复出现' });
    this.#topNames.add('stations');
    this.#level = 'stations';
  }

  #openStation(): void {
    this.#level = 'station';
    this.#station = new Map();
    this.#hasBills = false;
    this.#billCount = 0;
  }

  #openBill(): void {
    this.#level = 'bill';
    this.#bill = new Map();
  }

  #openBills(kind: 'object' | 'array'): void {
    const pointer = pointerTo(this.#stationPointer(), 'bills');
    this.#areBillsAnObject = kind === 'object';
    if (this.#hasBills)
      throw malformed(pointer, { en: 'it appears twice in the station', zh: '在该电站中重复出现' });
    this.#hasBills = true;
    this.#level = 'bills';
  }

  #refusalOfBills(first: Token): RefusedError {
    const pointer = pointerTo(this.#stationPointer(), 'bills');
    if (first.name === 'keyValue' && first.value === REFERENCE) return refusalOfReference(pointer);
    return malformed(pointer, {
      en: 'it is an object. Send an array of bills',
      zh: '收到的是对象。请发送账单数组',
    });
  }

  #skip(kind: 'object' | 'array'): void {
    this.#nested = new NestedValue(kind);
    this.#readValue(this.#nested);
    this.#levelAfterSkip = this.#level;
    this.#level = 'skipped';
    this.#nestedKeys = [''];
  }

  #close(): void {
    switch (this.#level) {
      case 'skipped':
        this.#nestedKeys.pop();
        if (this.#nestedKeys.length === 0) this.#level = this.#levelAfterSkip;
        return;
      case 'bill':
        this.#emitBill(this.#bill);
        this.#level = 'bills';
        return;
      case 'bills':
        this.#level = 'station';
        return;
      case 'station':
        this.#closeStation();
        return;
      case 'stations':
        this.#level = 'push';
        return;
      default:
        this.#level = 'document';
    }
  }

  #closeStation(): void {
    if (!this.#hasBills) {
      if (this.#station.has(REFERENCE)) throw refusalOfReference(this.#stationPointer());
      throw malformed(this.#stationPointer(), {
        en: 'the station has no "bills". Send an array of bills',
        zh: '该电站缺少 "bills"。请发送账单数组',
      });
    }
    this.#events.push({ kind: 'station', fields: this.#station, step: this.#stationStep });
    this.#stationStep += 1;
    this.#level = 'stations';
  }

  #readValue(value: RawValue): void {
    // Go writes null for an empty list.
    if (value === null && this.#key === LIST_NAMES[this.#level]) {
      this.#open('array');
      this.#close();
      return;
    }
    switch (this.#level) {
      case 'skipped':
        noteNestedValue(this.#nested, this.#nestedKeys, value);
        return;
      case 'document':
        throw malformed('', {
          en: 'it is a single value. Send an object with "stations"',
          zh: '收到的是单个值。请发送包含 "stations" 的对象',
        });
      case 'push':
        this.#readTopValue(value);
        return;
      case 'stations':
        throw malformed(this.#stationPointer(), {
          en: 'it is a single value. Send each station as an object',
          zh: '收到的是单个值。每个电站应为对象',
        });
      case 'station':
        if (this.#key === 'bills') {
          throw malformed(pointerTo(this.#stationPointer(), 'bills'), {
            en: 'it is a single value. Send an array of bills',
            zh: '收到的是单个值。请发送账单数组',
          });
        }
        this.#setField(this.#station, value);
        return;
      case 'bills':
        this.#emitBill(null);
        return;
      case 'bill':
        this.#setField(this.#bill, value);
        return;
    }
  }

  #readTopValue(value: RawValue): void {
    if (this.#key === 'stations')
      throw malformed('/stations', {
        en: 'it is a single value. Send an array of stations',
        zh: '收到的是单个值。请发送电站数组',
      });
    const repeated = this.#topNames.has(this.#key);
    if (this.#topNames.size >= FIELDS_MAX)
      throw malformed('', { en: `it has more than ${FIELDS_MAX} fields`, zh: `字段超过 ${FIELDS_MAX} 个` });
    this.#topNames.add(this.#key);
    this.#events.push({ kind: 'top', name: this.#key, value: repeated ? new RepeatedValue() : value });
  }

  #setField(fields: Map<string, RawValue>, value: RawValue): void {
    if (fields.has(this.#key)) value = new RepeatedValue();
    if (fields.size >= FIELDS_MAX)
      throw malformed(this.#stationPointer(), {
        en: `an object has more than ${FIELDS_MAX} fields`,
        zh: `有对象的字段超过 ${FIELDS_MAX} 个`,
      });
    fields.set(this.#key, value);
  }

  /** @param fields null if the element of `bills` is not an object */
  #emitBill(fields: Map<string, RawValue> | null): void {
    this.#events.push({ kind: 'bill', fields, stationStep: this.#stationStep, step: this.#billCount });
    this.#billCount += 1;
  }

  #stationPointer(): string {
    return this.#pointers.station(this.#stationStep);
  }
}

function scalar(token: Token): RawValue {
  switch (token.name) {
    case 'stringValue':
      return token.value;
    case 'numberValue':
      return new JsonNumber(token.value);
    case 'trueValue':
      return true;
    case 'falseValue':
      return false;
    default:
      return null;
  }
}

function refusalOfReference(pointer: string): RefusedError {
  const detail = {
    en: `Correct ${pointer}. ${REFERENCE_TEXT.en}`,
    zh: `请更正 ${pointer}。${REFERENCE_TEXT.zh}`,
  };
  return new RefusedError('malformed', 'MALFORMED_BODY', detail, { pointer });
}

/** @param pointer a JSON pointer to the error; empty for the body as a whole */
function malformed(pointer: string, why: Text): RefusedError {
  const detail = {
    en: `Correct ${pointer || 'the body'}: ${why.en}.`,
    zh: `请更正${pointer === '' ? '请求内容' : ` ${pointer}`}：${why.zh}。`,
  };
  return new RefusedError('malformed', 'MALFORMED_BODY', detail, { pointer });
}
