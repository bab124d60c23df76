import { expect } from 'chai';
import { hasKnownForm } from '../../src/domain/imports/cell-forms.ts';
import { changesPayment } from '../../src/domain/imports/open-questions.ts';
import { listNumbersIn, namesOnly } from '../../src/domain/stations/numbers-in-text.ts';

describe('imports: what is understood beside a stored roof', () => {
  for (const [form, understood, other] of [
    [
      'place',
      '东王村12号|德州市齐河县赵官镇东沟村三组|幸福小区3栋2单元501|张庄村东头|第12村|无',
      '老人作古|东沟村 搬去城里|gone away',
    ],
    [
      'code',
      'HT-2023-001|鲁光租字2023第1号|鲁(2020)齐河县不动产权第001号|a@example.org',
      'HT-1作古|HT-1 gone|作古',
    ],
    [
      'label',
      '隆基|晶科550W|平屋顶|南坡+北坡|砖混结构|城关供电所|汉族|全额上网|220V',
      '老人作古|隆基 典当|gone',
    ],
    ['person', '张三|儿子李强|王会计 19900000001|admin', '老人作古|gone away|本人 盘给亲戚|老钱作古'],
    ['number', '19900000001（儿子）|18.15kW|20千瓦|1.99E+10', '19900000001 作古|19900000001 gone|作古'],
  ] as const)
    it(`IMP-37 a ${form} is understood only as a whole`, () => {
      expect(understood.split('|').filter((cell) => !hasKnownForm(form, cell))).to.deep.equal([]);
      expect(other.split('|').filter((cell) => hasKnownForm(form, cell))).to.deep.equal([]);
    });

  it('IMP-65 only details and names of a station change no payment', () => {
    const changes = (field: string) => changesPayment({ [field]: ['a', 'b'] });
    expect(['phone', 'village', 'platformStationName'].filter(changes)).to.deep.equal([]);
    for (const field of ['householdName', 'accountNo', 'projectCompanyName', 'rentPlan', 'aLaterField'])
      expect(changes(field), field).to.equal(true);
  });

  it('IMP-68 a station number is found in a text, but not as a part of a longer one', () => {
    for (const [text, number] of [
      ['注：A-17户主作古', 'A-17'],
      ['其中鲁001已转', '鲁001'],
      ['东村3号另议', '东村3号'],
      ['Ａ－１７、B-2.', 'A-17'],
      ['see A-17.', 'A-17'],
      ['A-16/A-17', 'A-17'],
    ])
      expect(listNumbersIn(text!), text).to.include(number);
    expect(listNumbersIn('A-170 BA-17')).to.not.include('A-17');
  });

  it('IMP-68 a text is only about the named roofs unless it may mean more, or its number may be none', () => {
    expect([
      namesOnly('A-17老人作古', ['A-17']),
      namesOnly('A-17等五户另议', ['A-17']),
      namesOnly('A-1至A-9另议', ['A-1', 'A-9']),
      namesOnly('自3月起减半', ['3']),
    ]).to.deep.equal([true, false, false, false]);
  });
});
