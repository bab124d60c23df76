/**
 * The base of every new migration: its steps let other processes go on writing (RUN-55). MySQL refuses a step that it
 * could only do by copying the table, such as a column with a computed default. A migration fills no rows of a growing
 * table; a job of the scheduler does that afterwards.
 */
import { ResumableMigration } from './resumable-migration.ts';

export abstract class OnlineMigration extends ResumableMigration {
  protected override readonly columnOptions = ', algorithm = instant';
  protected override readonly indexOptions = ', lock = none';
}
