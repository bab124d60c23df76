/** Headings, totals, notes and faulty rows. They are the same in all formats, so these files are CSV. */
import { expect } from 'chai';
import { normaliseHeading } from '../../src/files/read-table.ts';
import { COLUMNS, linesOf, read, refusalOf } from './read-files.ts';
import { encode, xlsxOf } from './write-files.ts';

const HEAD = '站号,账期,金额\n';
const BODY = 'A1,2026-08,10.00\nA2,2026-09,20.50\n';
const LINES = ['A1 2026-08 10.00', 'A2 2026-09 20.50'];

describe('files: text files', () => {
  const fileOf = (...names: string[]) =>
    `station,month,remark\n${names.map((name) => `A1,2026-08,${name}\n`).join('')}`;

  it('FIL-2 a GBK name that is valid UTF-8 by chance is refused with the cause, unless GBK is declared', async () => {
    for (const name of ['郑伟', '谢英', '钱梅', '卢强', '陆 路', '魏巍', '郑伟1', '茅馥芳', '岑翠芳']) {
      const { lines, rows } = await read(encode(fileOf(name), 'gbk'));
      expect(lines, name).to.deep.equal(['A1 2026-08 !remark']);
      expect(rows[0]!.faults[0]!.message.en).to.contain('GBK').and.contain('UTF-8');
      expect(await linesOf(encode(fileOf(name), 'gbk'), { charset: 'GBK' })).to.deep.equal([
        `A1 2026-08 ${name}`,
      ]);
    }
    expect(await linesOf(encode('station,month\n豫A001,2026-08\n', 'gbk'))).to.deep.equal([
      '2026-08 !station',
    ]);
    const { rows } = await read(encode('station,month,amount\nA1,2026-08,100.00元\n', 'gbk'));
    expect(rows[0]!.faults[0]!.message.en).to.contain('GBK');
  });

  it('FIL-2 real UTF-8 stays, and so does GBK with one name in many rows', async () => {
    for (const name of [
      'José Müller',
      'Émile',
      'Jose\u0301',
      '¥40',
      'a\u00a0b',
      'Иванов Ян',
      '××',
      'Φ10',
      '郑伟',
      '买买提·艾力',
      '𠮷田',
      '김민수',
    ])
      expect(await linesOf(fileOf(name))).to.deep.equal([`A1 2026-08 ${name}`]);
    const lines = await linesOf(encode(fileOf(...Array(20).fill('张三')), 'gbk'));
    expect(lines).to.deep.equal(Array(20).fill('A1 2026-08 张三'));
  });

  it('FIL-2 Chinese text that begins after 200 kB is read as UTF-8 or as declared; other GBK is refused with the cause', async () => {
    const file = fileOf(...Array(250).fill('x'.repeat(1000)), '张三');
    expect((await linesOf(file)).at(-1)).to.equal('A1 2026-08 张三');
    expect((await linesOf(encode(file, 'gbk'), { charset: 'gb2312' })).at(-1)).to.equal('A1 2026-08 张三');
    const { en, zh } = (await refusalOf(encode(file, 'gbk'))).detail;
    for (const text of [en, zh]) expect(text).to.contain('200 kB');
  });

  it('FIL-2 UTF-16 without a byte order mark is read as declared; undeclared, it may be refused, but is never misread', async () => {
    for (const encoding of ['utf-16le', 'utf-16be'] as const) {
      expect(await linesOf(encode(HEAD + BODY, encoding))).to.deep.equal(LINES);
      for (const line of ['1001,2020-01,100.00', '4567,2026-08,987.65']) {
        const file = encode(`station,month,amount\n${`${line}\n`.repeat(30)}`, encoding);
        const right = Array(30).fill(line.replaceAll(',', ' '));
        expect(await linesOf(file).catch((error) => error.code)).to.be.deep.oneOf([right, 'UNREADABLE_FILE']);
        expect(await linesOf(file, { charset: encoding })).to.deep.equal(right);
      }
    }
  });

  it('FIL-2 a file with mixed encodings, or not in the declared one, is refused', async () => {
    const gbk = encode('A2,2026-09,胡\n', 'gbk');
    const mixed = Buffer.concat([Buffer.from('站号,账期,备注\nA1,2026-08,程文斌\n'), gbk]);
    expect((await refusalOf(mixed)).message).to.contain('encoding');
    expect((await refusalOf(encode(HEAD + BODY, 'gbk'), { charset: 'UTF-8' })).message).to.contain(
      'encoding',
    );
  });

  it('FIL-2 in a GBK file, a name in UTF-8 or Latin-1 is refused with the cause, also if GBK is declared', async () => {
    const gbk = encode(fileOf('李四'), 'gbk');
    const names = [
      ...[
        '张三',
        '王五',
        '赵六',
        '郑伟',
        '王喆',
        '戴繹',
        '丁衡',
        '王一',
        '欧阳一诺',
        '张三（父）',
        '鲁A001',
        'José',
        'Müller',
      ].map((name) => Buffer.from(name)),
      ...['Müller', 'Émile', 'François Li'].map((name) => Buffer.from(name, 'latin1')),
    ];
    for (const name of names)
      for (const options of [{}, { charset: 'gbk' }]) {
        const file = Buffer.concat([gbk, Buffer.from('A2,2026-08,'), name, Buffer.from('\n')]);
        const found = await read(file, options).catch((error: Error) => error);
        // Other bytes are no GBK at all.
        if (found instanceof Error) expect(found.message, String(name)).to.contain('encoding');
        else {
          expect(found.lines, String(name)).to.deep.equal(['A1 2026-08 李四', 'A2 2026-08 !remark']);
          expect(found.rows[1]!.faults[0]!.message.en).to.contain('mixes encodings');
        }
      }
    const mostlyUtf8 = Buffer.concat([
      Buffer.from(fileOf('张三', '王五')),
      encode('X2,2026-08,李四\n', 'gbk'),
    ]);
    expect(await linesOf(mostlyUtf8)).to.deep.equal([
      ...Array(2).fill('A1 2026-08 !remark'),
      'X2 2026-08 李四',
    ]);
  });

  it('FIL-2 real names in GBK stay, also if their bytes are valid UTF-8; in other files, such text is not judged', async () => {
    const names = [
      '濮存芳',
      '濮玥',
      '宓翠兰',
      '郑伟',
      '茅馥芳',
      '鲁001',
      '王喆',
      'A栋',
      'B館',
      '5kW每户',
      'José',
    ];
    expect(await linesOf(encode(fileOf(...names), 'gbk'), { charset: 'gbk' })).to.deep.equal(
      names.map((name) => `A1 2026-08 ${name}`),
    );
    expect(await linesOf(fileOf('寮犱笁'))).to.deep.equal(['A1 2026-08 寮犱笁']);
  });

  it('FIL-2 a GBK code that is valid UTF-8 by chance is refused with the cause', async () => {
    const codes = (...all: string[]) => `station,month\n${all.map((code) => `${code},2026-08\n`).join('')}`;
    for (const code of ['鲁001', '陆-001', '魏001', '路001', 'A鲁1', 'A泰1']) {
      const { lines, rows } = await read(encode(codes(code), 'gbk'));
      expect(lines, code).to.deep.equal(['2026-08 !station']);
      expect(rows[0]!.faults[0]!.message.en).to.contain('GBK');
    }
    const real = ['鲁001', '鲁·001', 'A·001', '2×3', 'Müller-1', '№1'];
    expect(await linesOf(codes(...real))).to.deep.equal(real.map((code) => `${code} 2026-08`));
    const workbook = await xlsxOf([
      {
        name: 'Bills',
        rows: [
          ['station', 'month'],
          ['α-1', '2026-08'],
        ],
      },
    ]);
    expect(await linesOf(workbook)).to.deep.equal(['α-1 2026-08']);
  });

  it('FIL-2 the delimiter is named, or found by the headings; the row number is that of the first line', async () => {
    const { rows, lines } = await read(
      'sep=;\r\n站号;账期;备注\r\nA1;2026-08;"a\r\nb"\r\n\r\n"\t007";2026-09;1,2,3',
    );
    expect(lines).to.deep.equal(['A1 2026-08 a\r\nb', '007 2026-09 1,2,3']);
    expect(rows.map(({ rowNo }) => rowNo)).to.deep.equal([3, 6]);
    expect(await linesOf('a,b,c\nd,e,f\ng,h,i\n站号\t账期\nA1\t2026-08\n\x1a')).to.deep.equal(['A1 2026-08']);
  });

  it('FIL-2 a stray quote belongs to the text, unless the cell begins with it', async () => {
    const head = '站号,账期,备注\n';
    expect(await linesOf(`${head}A1,2026-08,5" pipe\nA2,2026-08,the "Sun" Ltd\n`)).to.deep.equal([
      'A1 2026-08 5" pipe',
      'A2 2026-08 the "Sun" Ltd',
    ]);
    for (const cell of ['"Sun" Ltd', ' "a,b" c', '="a,b', '="a"&"b,c"'])
      for (const rest of ['', 'A3,2026-08,"b"\n']) {
        const { code, members } = await refusalOf(`${head}A1,2026-08,\nA2,2026-08,${cell}\n${rest}`);
        expect([code, members.line], cell).to.deep.equal(['MALFORMED_CSV', 3]);
      }
    for (const rest of ['', 'A3,2026-08,"b"\n']) {
      const refusal = await refusalOf(`${head}A1,2026-08,\nA2,2026-08,"a\n${rest}`);
      expect(refusal).to.include({ code: 'MALFORMED_CSV', kind: 'invalid' });
      expect(refusal.message).to.match(/^Line 3 /);
    }
    expect((await linesOf(`${head}A1,2026-08,"a\nA2,2026-08,5"\n`))[0]).to.match(/!row$/);
  });

  it('FIL-2 two stray quotes never merge rows; a cell with a wrapped line is read', async () => {
    const columns = { station: COLUMNS.station, remark: COLUMNS.remark };
    const lines = async (text: string) => (await read(text, {}, columns)).lines;
    for (const file of [
      'station,remark,company\nE-1,"张三,Acme\nE-2,李四",Acme\n',
      'station,remark,company\nE-1,"张三,Acme\r\nE-2,王五,Acme\r\n\r\nE-3,李四",Acme\n',
      'station,remark,company\n"E-1,张三,Acme\nE-2",李四,Acme\n',
      'station,remark,company\nE-1,张三,"Acme\nE-2,李四,Acme"\n',
      'station;remark\nE-1;"张三\nE-2;李四"\n',
    ])
      expect((await lines(file)).join('|'), file).to.match(/^[^|]*!row$/);
    for (const cell of ['张三\n（已故）', 'East Road 1,\nVillage', 'a\nb, c, d'])
      expect(await lines(`station,remark,company\nE-1,"${cell}",Acme\n`)).to.deep.equal([`E-1 ${cell}`]);
  });

  it('FIL-2 a comma in quotes never splits an amount, also after a blank or in a formula, and line ends may be mixed', async () => {
    const { rows, lines } = await read(
      `${HEAD}A1,2026-08,="1,234.50"\rA2,2026-08, "2,086.07" \r\nA3,2026-08,3\n`,
    );
    expect(lines).to.deep.equal(['A1 2026-08 1234.50', 'A2 2026-08 2086.07', 'A3 2026-08 3.00']);
    expect(rows.map(({ rowNo }) => rowNo)).to.deep.equal([2, 3, 4]);
  });

  it('FIL-2 records are whole wherever the pieces of a long file end', async () => {
    const lines = Array.from(
      { length: 2600 },
      (_, at) => `A${at},2026-08,${at % 2 ? '=' : ''}"${'说""'.repeat(at % 7)}\r\nb"\t\r\n`,
    );
    const { rows } = await read(`站号,账期,备注\r\n${lines.join('')}`);
    expect(rows.map(({ rowNo, cells }) => [rowNo, cells.remark])).to.deep.equal(
      lines.map((_, at) => [2 + 2 * at, `${'说"'.repeat(at % 7)}\r\nb`.trim()]),
    );
  });
});

describe('files: headings', () => {
  it('FIL-3 headings are known in both languages and by their API name, with hints and the unit', async () => {
    for (const head of [
      'Station number,MONTH ,Amount (CNY)',
      'station,month,amount',
      '＊电站 编号,账期（必填）,金额/元',
      '站号 Station number,账期(YYYY-MM),金额【单位：元】',
      `${'Title\n'.repeat(100)}站号,账期,金额`,
      '站号,账期,金额\nstation,month,amount',
      '站号,账期,金额\n,,（元）',
      '电站,,本月\n站号,账期,金额',
      '站号,明细,\n,账期,金额',
    ])
      expect(await linesOf(`${head}\n${BODY}`), head).to.deep.equal(LINES);
  });

  it('FIL-3 other columns are reported with samples and not read, however much they look like money', async () => {
    const { layout, rows, lines } = await read('站号,账期,金额(含税),,\nA1,2026-08,"1,234.5",,x\n');
    expect(lines).to.deep.equal(['A1 2026-08']);
    expect(layout.columns.slice(2)).to.deep.equal([
      { heading: '金额(含税)', name: null, samples: ['1,234.5'] },
      { heading: '(E)', name: null, samples: ['x'] },
    ]);
    expect(rows[0]!.written).to.deep.equal(['A1', '2026-08', '1,234.5', 'x']);
    expect(await linesOf('站号,账期,手续费,\n,,金额,币种\nA1,2026-08,2.00,CNY\n')).to.deep.equal([
      'A1 2026-08',
    ]);
  });

  it('FIL-3 unknown headings are offered with samples, and assignments override known ones', async () => {
    const file = '八月明细\n单位：某公司,日期：2026-09-01\n户号,所属期,金额,实 付\nA1,2026-08,1.00,2.00\n';
    const { layout, rows } = await read(file);
    expect(rows).to.deep.equal([]);
    expect(layout.missing).to.deep.equal(['station', 'month']);
    expect(layout.columns[0]).to.deep.equal({ heading: '户号', name: null, samples: ['A1'] });
    const refusal = await refusalOf(file);
    expect(refusal.code).to.equal('HEADINGS_MISSING');
    expect(refusal.detail.zh).to.contain('缺少：“站号”、“账期”。').and.contain('“户号”、“所属期”、“实 付”');
    const assignments = { 户号: 'station', 所属期: 'month' };
    expect(
      await linesOf(file, { assignments: { ...assignments, [normaliseHeading('实 付')]: 'amount' } }),
    ).to.deep.equal(['A1 2026-08 2.00']);
    expect(await linesOf(file, { assignments: { ...assignments, 金额: null } })).to.deep.equal([
      'A1 2026-08',
    ]);
  });

  it('FIL-3 without required columns, a file needs one known heading, and a summary above is not the table', async () => {
    const columns = { station: { ...COLUMNS.station, required: false }, amount: COLUMNS.amount };
    const unknown = 'Title\na,b\n1,2\n';
    expect((await read(unknown, {}, columns)).layout.columns.map(({ heading }) => heading)).to.deep.equal([
      'a',
      'b',
    ]);
    expect((await refusalOf(unknown, {}, columns)).code).to.equal('HEADINGS_MISSING');
    expect((await read('金额,5.00\n站号,金额\nA1,5.00\n', {}, columns)).lines).to.deep.equal(['A1 5.00']);
  });

  it('FIL-3 two headings for one column are refused until a person chooses', async () => {
    const file = '站号,账期,金额,金额\nA1,2026-08,1.00,2.00\n';
    const { layout, rows } = await read(file);
    expect(rows).to.deep.equal([]);
    expect(layout).to.deep.include({
      missing: ['amount'],
      ambiguous: [{ name: 'amount', headings: ['金额', '金额 (D)'] }],
    });
    expect((await refusalOf(file)).code).to.equal('HEADING_TWICE');
    expect(await linesOf(file, { assignments: { '金额 (D)': 'amount' } })).to.deep.equal(['A1 2026-08 2.00']);
    expect(await linesOf(file, { assignments: { '金额 (D)': null } })).to.deep.equal(['A1 2026-08 1.00']);
  });

  it('FIL-3 months as columns are refused with instructions', async () => {
    for (const head of ['站号,8月,9月', '户号,2026-08,2026-09', '站号,8月租金,9月租金'])
      expect((await refusalOf(`${head}\nA1,1.00,2.00\n`)).message, head).to.contain('one row for each');
  });

  it('FIL-5 amounts in another unit or currency are refused, wherever the file says so', async () => {
    for (const [file, unit] of [
      ['站号,账期,金额（万元）\nA1,2026-08,1.5', '万元'],
      ['站号,账期,金额(分)\nA1,2026-08,150', '分'],
      ['站号,账期,Amount (USD)\nA1,2026-08,1.5', 'USD'],
      ['站号,账期,实付万元\nA1,2026-08,1.5', '万元'],
      ['站号,账期,金额\n,,万元\nA1,2026-08,1.5', '万元'],
      [`填报单位：万元村,,单位：千元\n${HEAD}A1,2026-08,1.5`, '千元'],
      [`币种,美元\n${HEAD}A1,2026-08,1.5`, '美元'],
      ['站号,账期,金额,币种\nA1,2026-08,1.5,HKD', 'HKD'],
      ['站号,账期,金额,单位\nA1,2026-08,1.5,万元', '万元'],
    ] as const) {
      const { lines, rows } = await read(file, { assignments: { 实付万元: 'amount' } });
      expect(lines, file).to.deep.equal(['A1 2026-08 !amount']);
      expect(rows[0]!.faults[0]!.message.en).to.contain(`is given in ${unit}.`);
    }
    expect(await linesOf('站号,账期,金额,单位\nA1,2026-08,1.5,万达公司')).to.deep.equal(['A1 2026-08 1.50']);
    expect(await linesOf(`单位：万元村分公司 币种：人民币\n${HEAD}${BODY}`)).to.deep.equal(LINES);
    expect(await linesOf('站号,账期,比例(%)\nA1,2026-08,35\nA2,2026-08,35%')).to.deep.equal([
      'A1 2026-08 0.35',
      'A2 2026-08 0.35',
    ]);
  });
});

describe('files: rows', () => {
  it('FIL-5 all faults of a row are named, each with the heading of its column', async () => {
    const { rows } = await read('电站编号,账期,金额,付款时间\n,2026-13,#N/A,2026-10-31\n');
    expect(rows[0]!.faults.map(({ message }) => message.zh)).to.deep.equal([
      '“电站编号”不能为空。',
      '“账期”必须是月份，例如 2026-10。',
      '“金额”包含公式错误 #N/A，请直接填写数值。',
    ]);
    expect(rows[0]!.cells).to.include({ month: null, time: '2026-10-30T16:00:00.000Z' });
  });

  it('FIL-6 a split number is found if all rows have one, and if it stands before the amount', async () => {
    const faultsOf = async (headings: string, ...ends: string[]) => {
      const lines = [`站号,账期,${headings}`, ...ends.map((end) => `A-1,2026-08,${end}`)];
      return (await read(lines.join('\n'))).rows.map(({ faults }) => faults.length);
    };
    for (const next of ['扣款', '手续费']) {
      expect(await faultsOf(`金额,${next}`, '1,234.50', '2,134.50')).to.deep.equal([1, 1]);
      expect(await faultsOf(`金额,${next}`, '300,234.50', '200,134.50')).to.deep.equal([0, 0]);
    }
    const headings = '电费,金额,备注';
    expect(await faultsOf(headings, '1,234.50,131.88,', '2,234.50,141.88,')).to.deep.equal([1, 1]);
    expect(await faultsOf(headings, '1,234.50,131.88', '934.50,141.88')).to.deep.equal([1, 0]);
    expect(await faultsOf(headings, '20,131.88,补发,', '30,141.88,,')).to.deep.equal([0, 0]);
  });

  it('FIL-6 an amount that its comma has split is never read', async () => {
    for (const [head, other, split] of [
      ['金额', 'A0,2026-08,5.00\n', '2,086.07'],
      ['金额,', 'A0,2026-08,5.00,\n', '2,186.07'],
      ['金额,备注', 'A0,2026-08,5.00,\n', '2,186.07,'],
      ['金额,备注', 'A0,2026-08,5,ok\n', '2,186'],
      ['金额,备注', '', '2,186.07'],
      ['金额,附言', 'A0,2026-08,5.00\n', '2,186.07'],
      ['金额,扣款', '', '2,186.07,'],
      ['金额,扣款', 'A0,2026-08,5,1\n', '2,086.07'],
      ['金额,扣款', 'A0,2026-08,5.00,\n', '2,186.07'],
      ['备注,金额,扣款', 'A0,2026-08,,5.00,\n', 'a,7,5.00,'],
    ]) {
      const lines = await linesOf(`站号,账期,${head}\n${other}A1,2026-08,${split}\n`);
      expect(lines.at(-1), `${head} ${split}`)
        .to.match(/^A1 2026-08 [^ ]* ?!row$/)
        .and.not.contain('2.00');
      expect(lines.slice(0, -1).join()).to.not.contain('!');
    }
  });

  it('FIL-6 whole amounts beside numbers of three digits, and a delimiter after every row, are no shift', async () => {
    expect(await linesOf('站号,账期,金额,扣款\nA1,2026-08,40,131.88\n')).to.deep.equal([
      'A1 2026-08 40.00 131.88',
    ]);
    expect(await linesOf('站号,账期,金额,电量\nA1,2026-08,40,131\nA2,2026-08,41,99\n')).to.deep.equal([
      'A1 2026-08 40.00',
      'A2 2026-08 41.00',
    ]);
    expect(await linesOf(`${HEAD}A1,2026-08,10.00,\nA2,2026-09,20.50,\n合计,,30.50\n`)).to.deep.equal(LINES);
  });

  it('FIL-6 a row may leave out its last cells, unless the caller expects the file of a program', async () => {
    expect(await linesOf(`${HEAD}A1,2026-08\n`)).to.deep.equal(['A1 2026-08']);
    expect(await linesOf(`${HEAD}A1,2026-08\n`, { refuseShortRows: true })).to.deep.equal([
      'A1 2026-08 !row',
    ]);
  });

  it('FIL-4 notes and signatures are skipped and named; repeated titles and headings are skipped', async () => {
    const { lines, notes } = await read(
      `明细表\n${HEAD}A1,2026-08,10.00\n第 1 页\n明细表\n${HEAD}A2,2026-09,20.50\n制表人：张三,2026-11-05,审核：\n1. 以实际到账为准。\n`,
    );
    expect(lines).to.deep.equal(LINES);
    expect(notes).to.contain('not read: rows 4, 8, 9.');
  });

  it('FIL-4 a row with data is never taken for a note or a total', async () => {
    const rows = [
      'A3',
      '备注：补发,,5.00,',
      ',2026-08,,',
      'A4,2026-08,1.00,合计',
      'TOTAL-1,2026-08,1.00,',
      'A5;2026-08;1.00',
      ',,,张三',
      '东村一号,八月,五元,',
    ];
    const { lines } = await read(`站号,账期,金额,备注\n${BODY}${rows.join('\n')}\n`);
    expect(lines).to.have.length(2 + rows.length);
  });

  it('FIL-4 other headings further down apply to the rows below them', async () => {
    const { lines, rows } = await read(`${HEAD}A1,2026-08,10.00\n\n金额,站号,账期,备注\n20.50,A2,2026-09,\n`);
    expect(lines).to.deep.equal(LINES);
    expect(rows[1]!.written).to.deep.equal(['A2', '2026-09', '20.50', null]);
  });

  it('FIL-7 totals and subtotals that agree are no rows', async () => {
    for (const file of [
      `${BODY}合 计：,,¥30.5`,
      `${BODY}Total,2 bills,30.50`,
      `${BODY},,30.50`,
      `${BODY}合计：2笔 30.50元`,
      `总计,,30.50\n${BODY}`,
      'A1,2026-08,10.00\nA1,小计,10.00\nA2,2026-09,20.50\nA2 汇总,,20.50\n总计,,30.50',
    ]) {
      const { lines, notes } = await read(HEAD + file);
      expect(lines, file).to.deep.equal(LINES);
      expect(notes).to.contain('agrees with the rows: 30.50');
    }
  });

  it('FIL-7 in a table of dated rows, the label of a total may follow its amounts', async () => {
    const columns = {
      time: { ...COLUMNS.time, required: true },
      amount: COLUMNS.amount,
      remark: COLUMNS.remark,
    };
    const lines = '付款时间,金额,备注,其他\n2026-11-09,10,租金,\n2026-11-20,20,代发合计,\n';
    for (const total of [',30,合计,', ',30,,Total', '-,30,本月合计,', ',30,共2笔,总计']) {
      const { rows, notes } = await read(lines + total, {}, columns);
      expect(rows, total).to.have.length(2);
      expect(notes).to.contain('agrees with the rows: 30.00');
    }
    expect((await refusalOf(`${lines},31,合计,`, {}, columns)).code).to.equal('TOTAL_MISMATCH');
    expect((await read(`${lines},30,租金,`, {}, columns)).lines[2]).to.equal('30.00 租金 !time');
  });

  it('FIL-7 a total that differs in any amount column refuses the file, and names both sums', async () => {
    for (const [file, stated, summed] of [
      [`${HEAD}${BODY}合计,,30.51`, '30.51', '30.50'],
      [`${HEAD}${BODY}合计,,1,030.50`, '1030.50', '30.50'],
      [`${HEAD}${BODY}八月合计,,40`, '40.00', '30.50'],
      [`${HEAD}合计,,40\n${BODY}`, '40.00', '30.50'],
      [`${HEAD}${BODY}小计,,30.50\nA3,2026-08,1\n小计,,2`, '2.00', '1.00'],
      [`${HEAD}${BODY}小计,,30.50\nA3,2026-08,1\n总计,,1`, '1.00', '31.50'],
      [`${HEAD}${BODY}合计,,0`, '0.00', '30.50'],
      ['站号,账期,金额,扣款\nA1,2026-08,5,-1\n合计,,5,-2', '-2.00', '-1.00'],
    ]) {
      const refusal = await refusalOf(file!);
      expect(refusal.code, file).to.equal('TOTAL_MISMATCH');
      expect(refusal.message).to.contain(`is ${stated}, but the rows add up to ${summed}.`);
    }
  });

  it('FIL-7 a total that cannot be checked is named, and the rows keep their own faults', async () => {
    const faulty = await read(`${HEAD}${BODY}A3,2026-08,五元\n合计,,35.50`);
    expect(faulty.lines).to.deep.equal([...LINES, 'A3 2026-08 !amount']);
    expect(faulty.notes).to.contain('Some amounts could not be read');
    expect((await read(`${HEAD}${BODY}合计,,=SUM(C2:C3)`)).notes).to.contain('could not be checked: row 4');
  });
});
