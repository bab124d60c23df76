/**
 * The data of webhook notifications, called news. `announce.ts` stores it as JSON in the transaction of the event;
 * `compose.ts` turns it into text when the message is sent.
 */

/** A push that ended with exceptions: bills that were refused, failed, skipped or cancelled (COV-4). */
export interface PushNews {
  readonly kind: 'PUSH';
  readonly pushId: string;
  /** Missing in news that an earlier version has stored. */
  readonly pushNo?: string;
  readonly partnerOrgId: string;
  readonly partnerName: string;
  /** The number of bills in the push. */
  readonly bills: number;
  /** How many of them are exceptions. */
  readonly exceptions: number;
  /** Rent of the bills with exceptions in CNY. It may reveal one household's rent: send only `disclosableAmount`. */
  readonly amount: string;
}

/** Findings that are new since earlier inspections (INV-1). */
export interface FindingsNews {
  readonly kind: 'FINDINGS';
  readonly rules: readonly RuleNews[];
}

/** The result of one rule of the inspection, the regular consistency check of the database. */
export interface RuleNews {
  readonly code: string;
  /** All findings of the rule, including old ones; 0 if the rule could not be checked. */
  readonly found: number;
  /** How many of them have not been reported yet. */
  readonly fresh: number;
  /** True if the check itself failed. */
  readonly broken: boolean;
}

/** The disk of the embedded database is nearly full (RUN-51). */
export interface DiskNews {
  readonly kind: 'DISK';
  readonly freeBytes: number;
}

/** A backup has failed (BAK-9). Its reason names paths and servers, so only the log has it. */
export interface BackupNews {
  readonly kind: 'BACKUP';
  readonly lastSuccessTime: string | null;
}

/** A payment list or download was refused, because the question about a data gap has no answer (HLD-9). */
export interface DataGapNews {
  readonly kind: 'DATA_GAP';
  /** ISO 8601, UTC. */
  readonly missingSince: string;
}

/** The emergency admin has signed in with the password (SSO-5). */
export interface SignInNews {
  readonly kind: 'SIGN_IN';
  readonly user: string;
  readonly clientAddress: string;
  /** ISO 8601, UTC. */
  readonly time: string;
}

export type News = PushNews | FindingsNews | DiskNews | BackupNews | DataGapNews | SignInNews;
