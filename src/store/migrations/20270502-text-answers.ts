/** The answers about texts, each remembered for one roof (IMP-66). */
import { OnlineMigration } from '../online-migration.ts';

export class Migration20270502TextAnswers extends OnlineMigration {
  override name = '20270502-text-answers';

  override async up(): Promise<void> {
    this.addTables({
      text_answer: `
        text_digest char(64) not null,
        answer varchar(64) not null,
        primary key (text_digest)`,
    });
  }
}
