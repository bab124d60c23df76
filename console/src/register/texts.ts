/** Texts for the household register, and for the phone number in the approval of a card. */
import { FIELD_NAMES } from '../../../src/domain/register/fields.ts';
import type { Language } from '../../../src/domain/text.ts';
import { wordsIn } from '../../../src/domain/words.ts';
import type { Say } from '../texts/say.ts';

export const register = (t: Say, language: Language) => ({
  title: t('Household details', '农户档案'),
  fields: wordsIn(language, FIELD_NAMES),
  empty: t(
    'No details yet. A clerk can enter them, or they can be imported with the ledger.',
    '尚无档案信息。可由财务填写，或随台账导入。',
  ),
  formerOwner: (name: string) => t(`Former owner ${name}`, `原户主 ${name}`),
  otherName: (name: string) => t(`Stored under the name ${name}`, `登记在 ${name} 名下`),
  reveal: t('Reveal', '查看完整信息'),
  hide: t('Hide', '隐藏'),
  whose: t('Whose phone and ID number', '电话和身份证号的所属人'),
  edit: {
    label: t('Edit details', '编辑档案'),
    confirmLabel: t('Save', '保存'),
    about: t(
      'If you change the phone number, the person who approves this household’s next bank card sees the change and who made it.',
      '联系电话的更改及更改人，会在下次批准银行卡时显示给批准人。',
    ),
  },
  erase: {
    label: t('Erase', '清除个人信息'),
    about: t(
      'The chosen details of this station are permanently erased, including their previous values. Uploading the ledger again does not bring them back. The last four digits of each number are kept, and backups are not changed.',
      '将永久清除此电站的所选信息及其历史值，再次上传台账也不会恢复。号码的后四位仍会保留，已有备份不受影响。',
    ),
  },
  uploads: {
    find: t('Which uploads still hold the erased details?', '哪些上传文件仍含有已清除的信息？'),
    some: t(
      'These uploads may still hold the erased details. Remove each file on its page.',
      '以下上传文件可能仍含有已清除的信息。请在各自的页面上删除文件。',
    ),
    none: t('No stored upload was found with the erased details.', '未发现仍含有已清除信息的上传文件。'),
  },
  phone: {
    of: (name: string) => t(`Phone number of ${name}:`, `${name}的联系电话：`),
    none: t('none', '未登记'),
    changed: t(
      'The phone number has changed. Confirm the bank card with the owner by calling the previous number, or in person.',
      '联系电话有过更改。请通过原号码或当面核实银行卡。',
    ),
    change: (before: string, after: string, user: string, source: string) =>
      t(
        `Phone number changed from ${before} to ${after} (${source} by ${user})`,
        `${before} → ${after} · ${user} · ${source}`,
      ),
    first: (after: string, user: string, source: string) =>
      t(`Phone number ${after} added (${source} by ${user})`, `未登记 → ${after} · ${user} · ${source}`),
    sources: {
      EDIT: t('edited', '手工修改'),
      IMPORT: t('imported', '导入'),
      UNDO: t('import undone', '撤销导入'),
      RENAME: t('name corrected', '更正姓名'),
      ERASURE: t('erased', '清除'),
    },
  },
});
