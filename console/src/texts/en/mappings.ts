/**
 * English texts for the dialogs that change station mappings, and for bills that wait for a mapping.
 * `../zh/mappings.ts` defines the entries and their types.
 */
import type { MappingFormTexts } from '../zh/mappings.ts';
import { counted } from './counted.ts';

const billCount = (count: string) => counted(count, 'bill');

export const mappingForms: MappingFormTexts = {
  stationNo: 'Partner’s station number',
  stationNoHint: 'Exactly as `partnerStationNo` in the pushes',
  stationId: 'Partner’s station id',
  stationIdHint: 'Optional',
  platformStation: 'Platform station',
  platformStationHint: 'Type the beginning of our station number',
  nothingFound: 'No station number begins like this',
  moreFound: 'There are more; type more of the number',
  mappedTo: (stations) => `already mapped: ${stations}`,
  companyHint: 'If it is empty, the mapping gets the company of the platform station.',
  companyMissing: 'Choose a project company: the platform station has none.',
  from: 'First month',
  to: 'Last month',
  noEnd: 'No end',
  household: 'Household',

  create: 'Create mapping',
  createAbout: 'Registers a station of a partner. Its bills are accepted from then on.',
  complete: 'Complete',
  completeTitle: (station) => `Which platform station is station ${station}?`,
  completeAbout:
    'Then the bills of this station can be compared with ours and paid. Check the choice well: it cannot be changed once there are bills.',
  correct: 'Correct',
  correctTitle: (station) => `Correct the mapping of station ${station}`,
  correctAbout:
    'Only what you change is changed. A station that has bills cannot be mapped to another platform station.',
  end: 'End',
  endTitle: (station) => `End the mapping of station ${station}`,
  endAbout:
    'The month that you choose is the last bill month. Later bills are refused, and no longer counted as missing.',
  lastMonth: 'Last bill month',

  overlapChoice: 'How do you want to go on?',
  endOther: (partner, station, month) => `End the mapping of ${partner}, station ${station}, with ${month}`,
  allowBoth: 'Both mappings are correct: allow payments to both partners (give a reason)',
  otherMonths: 'I change the months above',
  refusals: {
    MAPPING_OVERLAP: (others) =>
      `In the same months this platform station is also mapped to ${others}. Two partners could be paid for the same roof.`,
    overlapWith: (partner, station, from, to) =>
      `station ${station} of ${partner} (${to === null ? `since ${from}` : `${from} to ${to}`})`,
    MAPPING_HAS_BILLS:
      'This station has bills, so it cannot be mapped to another platform station. If the mapping is wrong, end it, ask the partner to push the station under a new number, and map the new number to the correct platform station.',
    MAPPING_HAS_OPEN_BILLS: (months) =>
      `This station has unpaid bills in ${months}, so the mapping must include these months. Pay them first, or mark them as unqualified.`,
    PLATFORM_STATION_TAKEN: (station) =>
      `Station ${station} of this partner is already mapped to this platform station. Check both; one of them is wrong.`,
    REASON_NEEDED: 'This change concerns existing bills. Please give a reason.',
  },

  waiting: (bills, amount) =>
    `${billCount(bills)} (${amount}) ${bills === '1' ? 'waits' : 'wait'} for this mapping.`,
  waitingAbout:
    'Stored, but without a platform station there was nothing to compare with. You can retry now.',
  retry: 'Retry these bills',
  retried: (bills) => `${billCount(bills)} ${bills === '1' ? 'is' : 'are'} being processed again.`,
  retryFailed: 'The bills did not get through. The station’s page shows the reason.',
  stillRunning: 'This still runs. Look again in a moment.',
  pushAgain: (bills, amount) =>
    `${billCount(bills)} (${amount}) ${bills === '1' ? 'was' : 'were'} refused because the station was not registered. Ask the partner to push again.`,
  mapped: (station) => `Station ${station} is mapped.`,
  noneWaiting: 'No bills wait for this mapping.',
  toStation: 'See the station',
};
