import { expect } from 'chai';
import { arrangeInbox, type FoundCase } from '../../../src/domain/overview/inbox.ts';

const found = (code: string, more: Partial<FoundCase>): FoundCase => ({
  code,
  actor: 'CLERK',
  words: () => ({ en: code, zh: code }),
  count: 1,
  to: '/today',
  ...more,
});

describe('domain: the inbox', () => {
  it('INB-1 INB-2 the bills that wait for an account are not the work of the clerk who entered it', () => {
    const cases = [found('ACCOUNTS', { except: ['Lin'] }), found('BILLS', { within: ['ACCOUNTS'] })];
    const yoursOf = (name: string) =>
      arrangeInbox(cases, { name, roles: ['clerk'] }).map((line) => [line.isYours, line.details[0]!.isYours]);
    expect(yoursOf('Lin')).to.deep.equal([[false, false]]);
    expect(yoursOf('Wang')).to.deep.equal([[true, true]]);
  });
});
