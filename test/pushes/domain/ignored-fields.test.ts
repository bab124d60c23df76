/** The numbers and names of the fields that a push has ignored (ING-15, VER-34). */
import { expect } from 'chai';
import type { FieldAnswer } from '../../../src/domain/pushes/field-answers.ts';
import {
  findNumber,
  listNumbers,
  listWaitingFields,
  looksLikeAmount,
  noteNestedValue,
  shownFieldName,
} from '../../../src/domain/pushes/ignored-fields.ts';
import {
  JsonNumber,
  NestedValue,
  type RawValue,
  RepeatedValue,
} from '../../../src/domain/pushes/raw-value.ts';

const number = (text: string) => new JsonNumber(text);

describe('ignored fields', () => {
  it('ING-15 finds a number other than 0, however it is written', () => {
    const values: RawValue[] = [
      ...['0.01', '-5', '1e2', '1e999'].map(number),
      ...[
        '113.75',
        ' -5 ',
        '.5',
        '¥1,200.00',
        '￥ 100',
        '(100.00)',
        '100元',
        '１００',
        '5%',
        '100.00 CNY',
        '1E+2',
      ],
      ...['本月扣款100元', 'less ¥0.00 and ¥30', '{"id":0,"deduct":"12.50"}'],
      ...['贰拾元', '零元伍角', '二十', '本月扣二十', '维修费：50', '9月扣款50'],
    ];
    expect(values.filter((value) => findNumber(value) === null)).to.deep.equal([]);
  });

  it('ING-15 zeros, days, codes and words are no such number', () => {
    const values: RawValue[] = [
      ...['0', '-0.0', '0E-8', '2.842170943040401e-14'].map(number),
      ...[
        '',
        '0.00',
        '¥0',
        '0e5',
        '2026-09-01',
        '2026-09-01T08:00:00Z',
        'B-17',
        '幸福路3号',
        ...['零元整', '第一批', '补发9月租金', '扣款日2026-09-01'],
        'red',
        true,
        null,
      ],
      `${'-'.repeat(500_000)}1x`,
    ];
    expect(values.filter((value) => findNumber(value) !== null)).to.deep.equal([]);
  });

  it('ING-15 a value that was not seen counts as a number, and a known field in another place never does', () => {
    const reference = new NestedValue('object');
    noteNestedValue(reference, ['$ref'], '$.stations[0].extra');
    expect(listNumbers('extra', reference)).to.have.length(1);
    expect(listNumbers('fee', new RepeatedValue())).to.have.length(1);
    for (const name of ['rentPayMethod', 'partnerOrgId'])
      expect(listNumbers(name, number('1'))).to.deep.equal([]);
  });

  it('ING-15 numbers inside a value are named by their paths, without days, and at most 21', () => {
    const nested = new NestedValue('object');
    noteNestedValue(nested, ['items', '', 'fee'], number('3'));
    noteNestedValue(nested, ['daily', '2026-09-01'], number('4'));
    for (let at = 0; at < 1_000; at++) noteNestedValue(nested, [`f${at}`], number('5'));
    const names = listNumbers('extra', nested).map(([name]) => name);
    expect([names.length, names[0], names[1], names.at(-1)]).to.deep.equal([
      21,
      'extra.items.fee',
      'extra.daily',
      'extra',
    ]);
  });

  it('ING-15 SEC-5 a name is short and printable, and has no card or phone number', () => {
    const names = [
      'a\u0000\u202e\ud800',
      ' a\n b ',
      '',
      '😀'.repeat(150),
      'to_6217009900045600102',
      '13800138000',
    ];
    expect(names.map(shownFieldName)).to.deep.equal([
      'a\uFFFD\uFFFD\uFFFD',
      'a b',
      '""',
      `${'😀'.repeat(99)}…`,
      'to_****0102',
      '****8000',
    ]);
  });

  it('ING-15 SEC-5 only a number that looks like an amount is kept as an example', () => {
    const numbers = ['113.75', '-5', '1,200.0000', '13800138000', '19580312', '36.123456', '?'];
    expect(numbers.filter(looksLikeAmount)).to.deep.equal(numbers.slice(0, 3));
  });

  it('VER-34 a bill waits for each of its marked fields that is not answered as harmless', () => {
    const fields = [...'abcde'].map((name) => ({
      name,
      count: 1,
      hasNumber: true,
      billCount: 1,
      examples: [],
    }));
    const answers = new Map<string, FieldAnswer | null>([
      ['a', 'HARMLESS'],
      ['b', 'AFFECTS_AMOUNT'],
      ['c', null],
    ]);
    expect(listWaitingFields(fields, '17', answers)).to.deep.equal(['b', 'c', 'e']);
    expect(listWaitingFields(fields, '1', answers)).to.deep.equal([]);
  });
});
