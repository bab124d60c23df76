/**
 * An inspection rule: its texts, and the query that finds violations. Each rule has one file with all of this. It only
 * reads; a person must correct what it finds.
 */
import type { RuleText } from '../../domain/inspection/inspection.ts';
import type { Text } from '../../domain/text.ts';
import type { Found, Reader } from '../../store/inspection/found.ts';

export interface InvariantRule extends RuleText {
  /** The kind of thing that the ids in the rule's findings identify, for example a bill. */
  readonly targetType: string;
  /** Names its findings in messages. The console shows the full texts. */
  readonly shortName: Text;
  /** True if the rule cannot be limited to changed stations. By day it is skipped, unless its last outcome was not OK. */
  readonly onlyAtNight?: boolean;
  find(reader: Reader): Promise<Found>;
}

export const ADVICE_TO_REFRESH: Text = {
  en:
    'Refresh the partner’s payable amounts. If the next consistency ' +
    'check finds the problem again, report a system fault.',
  zh: '刷新该合作方的应付。如果下次巡检仍然出现，请报告系统故障。',
};

export const ADVICE_TO_REPORT: Text = {
  en: 'Report this finding as a system fault.',
  zh: '请将此项发现报告为系统故障。',
};
