import { assertAnyClerk, assertAnyClerkAfterLateSale } from './any-clerk.ts';
import { assertPurses } from './purses.ts';

describe('the owners’ accounts, over two years', () => {
  it('OWE-1 OWE-2 OWE-4 OWE-5 OWE-6 each account is its owner’s true rent less purse', () =>
    assertPurses(1_000, 24)).timeout(900_000);

  it('OWE-14 VER-20 STM-10 whatever a clerk does, no list exceeds the known rent', () =>
    assertAnyClerk(5_000)).timeout(900_000);

  it('AMT-10 no list exceeds the known rent after a sale that was entered beside an open order', () =>
    assertAnyClerkAfterLateSale(1_500)).timeout(900_000);
});
