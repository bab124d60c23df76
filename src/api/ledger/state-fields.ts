/** The state and the obstacles of a bill, as fields and as exported columns (OBS-2). */
import { z } from 'zod';
import { BILL_STATE_WORDS, BILL_STATES } from '../../domain/obstacles/bill-state.ts';
import { OBSTACLE_CODES, OBSTACLE_WORDS } from '../../domain/obstacles/obstacles.ts';
import { namedSchema } from '../fields.ts';
import { column } from '../headings.ts';

export const billState = namedSchema('BillState', z.enum(BILL_STATES));
export const obstacle = namedSchema('Obstacle', z.enum(OBSTACLE_CODES));

export const stateFields = {
  state: billState,
  obstacles: z.array(obstacle).meta({
    description:
      'The reasons why a new order would not include the bill. The first obstacle determines `state`; without obstacles, the state is TO_PAY.',
  }),
};

export const STATE_COLUMNS = [
  column('state', 'State', '账单状态'),
  column('obstacles', 'Reasons', '状态说明'),
];
export const STATE_WORDS = { state: BILL_STATE_WORDS, obstacles: OBSTACLE_WORDS };
