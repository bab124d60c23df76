import { expect } from 'chai';
import { isLockedElsewhere } from '../../src/store/locked-elsewhere.ts';

describe('store: errors of NOWAIT', () => {
  it('ING-2 the errors of both MySQL and MariaDB mean that the row is locked; a deadlock does not', () => {
    const isLocked = (errno: number) => isLockedElsewhere(Object.assign(new Error('refused'), { errno }));
    expect(isLocked(3572), 'MySQL').to.equal(true);
    expect(isLocked(1205), 'MariaDB').to.equal(true);
    expect(isLocked(1213), 'deadlock').to.equal(false);
  });
});
