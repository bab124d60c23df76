import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { BILL_FIELDS, STATION_FIELDS } from '../../src/domain/pushes/pushed-fields.ts';

describe('the partners’ pages', () => {
  for (const page of ['push.md', 'push.zh-CN.md'])
    it(`DEC-1 ${page} lists every field of a station and a bill`, () => {
      const text = readFileSync(`docs/partners/${page}`, 'utf8');
      const listed = [...text.matchAll(/^\| `([a-z]\w+)` \|/gm)].map(([, name]) => name);
      expect(listed).to.have.members(Object.keys({ ...STATION_FIELDS, ...BILL_FIELDS }));
    });
});
