/** English texts for importing station mappings from a file. `../zh/imports.ts` defines the entries and their types. */
import { IMPORT_STATE_WORDS, ROW_OUTCOME_WORDS } from '../../../../src/domain/imports/import-words.ts';
import { wordsIn } from '../../../../src/domain/words/words.ts';
import type { ImportTexts } from '../zh/imports.ts';
import { counted } from './counted.ts';

export const imports: ImportTexts = {
  title: 'Import station mappings',
  about: 'The file is checked first; nothing is changed before you start the import.',
  choose: 'Choose a CSV or Excel file',
  chosen: (name) => `File: ${name}`,
  partnerFirst: 'Choose the partner first.',
  columns:
    'You can use the exported list of station mappings: correct it and upload it. Only the column “Partner’s station number” is required. An empty cell changes nothing.',
  check: 'Check the file',
  checking: 'Checking…',
  earlier: 'Earlier imports',
  noneYet: 'Nothing has been imported yet.',
  of: (partner) => `Station mappings of ${partner}`,
  uploaded: (by, time) => `Uploaded by ${by}, ${time}`,
  started: (by, time, reason) => `Started by ${by}, ${time}: ${reason}`,
  outcomes: wordsIn('en', ROW_OUTCOME_WORDS),
  states: wordsIn('en', IMPORT_STATE_WORDS),
  willChange: (created, changed) => `${counted(created, 'mapping')} will be created, and ${changed} changed.`,
  nothingToDo: 'There is nothing to change.',
  refusedToo: (count) =>
    `${counted(count, 'row')} refused, not to be imported. Correct them as explained and upload them again.`,
  running: (left) => `In progress: ${counted(left, 'row')} left. You can close this page.`,
  done: 'The import is done.',
  stopped: 'The import is stopped. Resume its task on the page “Tasks”.',
  failed:
    'The import could not be completed; the page “Tasks” shows the reason. A retry continues where it stopped.',
  ignored: (headings) => `Columns that were not read: ${headings}`,
  start: 'Start import',
  startAbout: (created, changed) =>
    `Creates ${counted(created, 'mapping')} and changes ${changed}. Mappings that somebody has changed since the check are left out and listed.`,
  rows: 'Result of each row',
  noRows: 'There are no such rows.',
  row: 'Row',
  station: 'Partner’s station number',
  result: 'Result',
  details: 'Explanation',
  fields: {
    partnerStationId: 'Partner’s station id',
    platformStationId: 'Platform station',
    projectCompanyId: 'Project company’s id',
    projectCompanyName: 'Project company',
    activeFromMonth: 'First month',
    activeToMonth: 'Last month',
    overlapReason: 'Reason for overlap',
  },
};
