/**
 * A stage is a kind of background work with a queue of its own. The stages that process a pushed bill come first, in
 * their order (ENG-5).
 */
export const STAGES = [
  'bill-station',
  'income-diff',
  'account-shard',
  'account-full',
  'bill-snapshot',
  'payment-submit',
  'lock-release',
  'session-cleanup',
  'bulk-action',
  'mapping-import',
] as const;

export type StageName = (typeof STAGES)[number];

export function isStageName(text: string): text is StageName {
  return (STAGES as readonly string[]).includes(text);
}
