/** The generated table reference is complete. */
import { expect } from 'chai';
import { TABLE_DESCRIPTIONS } from '../../bin/generate/table-descriptions.ts';
import { renderTablesPage } from '../../bin/generate/tables-page.ts';
import { entities } from '../../src/store/entities/all.ts';

describe('the table reference', () => {
  it('lists every table exactly once', async () => {
    const listed = [...(await renderTablesPage()).matchAll(/^\| \[`(\w+)`\]/gm)].map(([, table]) => table);
    expect(listed).to.have.members(entities.map(({ meta }) => meta.tableName));
  });

  it('names a table without a description, and a description without a table', async () => {
    const { stage_slot: text, ...others } = TABLE_DESCRIPTIONS.Tasks!;
    const misspelt = { ...TABLE_DESCRIPTIONS, Tasks: { ...others, stage_slots: text! } };
    expect(await renderTablesPage(misspelt).catch(String)).to.include(
      'describe stage_slot, remove stage_slots.',
    );
  });
});
