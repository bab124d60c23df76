import { expect } from 'chai';
import { LiveLines } from '../../src/cli/output/live-lines.ts';
import { table } from '../../src/cli/output/table.ts';
import { screenOf } from '../support/system/terminal.ts';

function terminal(size: { columns: number; rows: number }) {
  let output = '';
  const write = (text: string) => {
    output += text;
  };
  return { lines: new LiveLines({ isTTY: true, ...size, write }), text: () => screenOf(output).join('\n') };
}

describe('lines that are updated on a terminal', () => {
  it('new lines replace the previous ones, and no lines erase them', () => {
    const { lines, text } = terminal({ columns: 80, rows: 24 });
    lines.show(['a 1', 'b 1', 'c 1']);
    lines.show(['a 1', 'b 2']);
    expect(text()).to.equal('a 1\nb 2');
    lines.show([]);
    lines.keep();
    lines.show(['d']);
    expect(text()).to.equal('d');
  });

  it('lines that are kept are not replaced, and are whole even on a low terminal', () => {
    const { lines, text } = terminal({ columns: 80, rows: 3 });
    lines.show(['a', 'b', 'c', 'd']);
    lines.keep();
    lines.show(['e']);
    expect(text()).to.equal('a\nb\nc\nd\ne');
  });

  it('a long line is wrapped and replaced whole, and a Chinese character counts as two columns', () => {
    const { lines, text } = terminal({ columns: 6, rows: 24 });
    lines.show(['正在等待𠮷']);
    expect(text()).to.equal('正在等\n待𠮷');
    lines.show(['done']);
    expect(text()).to.equal('done');
  });

  it('a terminal that does not know its size shows the lines', () => {
    const { lines, text } = terminal({ columns: 0, rows: 0 });
    lines.show(['a 1', 'b 1']);
    expect(text()).to.equal('a 1\nb 1');
  });

  it('without a terminal, each line is written once, without control characters, also after it was kept', () => {
    const written: string[] = [];
    const lines = new LiveLines({ write: (text) => written.push(text) });
    lines.show(['a 1', 'b 1']);
    lines.show(['a 1', 'b 2']);
    lines.keep();
    lines.show(['b 2']);
    expect(written).to.deep.equal(['a 1\n', 'b 1\n', 'b 2\n']);
  });
});

describe('tables on a terminal', () => {
  it('a rare Chinese character takes two columns, like any other', () => {
    const rows = [
      ['𠮷田', '1'],
      ['吉田', '2'],
    ];
    expect(table(['name', 'no'], rows)).to.deep.equal(['name  no', '𠮷田  1', '吉田  2']);
  });
});
