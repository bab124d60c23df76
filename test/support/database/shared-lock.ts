import { sql } from '../../../src/store/statement.ts';

/** A shared lock that SKIP LOCKED may follow. MySQL executes only the first comment, and MariaDB only the second. */
export const FOR_SHARE = sql`/*!80000 FOR SHARE */ /*M! LOCK IN SHARE MODE */`;
