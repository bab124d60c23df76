/**
 * An inspection rule: its texts, and the query that finds violations. Each rule has one file with all of this. It only
 * reads; a person must correct what it finds.
 */
import type { RuleText } from '../domain/inspection.ts';
import type { Text } from '../domain/text.ts';
import type { Found, Reader } from '../store/invariants/found.ts';

export interface InvariantRule extends RuleText {
  /** The kind of thing that the ids in the rule's findings identify, for example a bill. */
  readonly targetType: string;
  /** Names its findings in messages. The console shows the full texts. */
  readonly shortName: Text;
  /** True if the rule cannot be limited to changed data. By day it is skipped, unless its last outcome was not OK. */
  readonly onlyAtNight?: boolean;
  find(reader: Reader): Promise<Found>;
}
