import { expect } from 'chai';
import { mapInPieces } from '../../src/control/map-in-pieces.ts';

describe('control: very many items', () => {
  it('CON-42 other work runs after every 250 items, up to the last item', async () => {
    // `setImmediate` stands for other work. It resets this count, but can run only when `mapInPieces` yields.
    let inARow = 0;
    const counts = await mapInPieces(Array.from({ length: 1_000 }), () => {
      setImmediate(() => {
        inARow = 0;
      });
      inARow += 1;
      return inARow;
    });
    expect([counts.length, Math.max(...counts)]).to.deep.equal([1_000, 250]);
  });
});
