/** The stages whose failed tasks a bulk retry includes (BLK-4). */
import { STAGES, type StageName } from '../tasks/stage.ts';

/** These have their own remedy: a failed payment submit is revised or submitted again, and a bulk action is resumed. */
const NOT_RETRIED: readonly StageName[] = ['payment-submit', 'bulk-action'];
export const RETRIED_STAGES = STAGES.filter((stage) => !NOT_RETRIED.includes(stage));
