/** The question about the unread columns of a partner's bills, and of our own (IMP-70). */
import { quotesTitle } from '../../domain/imports/text-marks.ts';
import { statesSomething } from '../../domain/imports/unread-cells.ts';
import { allClaim, SKIP, TAKE, type UnreadColumns } from '../imports/unexplained-columns.ts';
import { findStationIds } from '../stations/find-named.ts';
import { readingTitles } from '../stations/import/doubts/title-texts.ts';
import { isUnpaidProposal } from './bill-table.ts';

export const IN_OWN_BILLS: UnreadColumns = {
  ask: {
    en: 'If a column has a deduction or a frozen amount, assign it. Otherwise: does it change what is to be paid?',
    zh: '如果某一列是抵扣或冻结金额，请指定该列的含义。否则请问：它影响应付金额吗？',
  },
  options: [TAKE, SKIP],
  claimsIn: allClaim('DUE'),
  async titlesIn(store, partnerOrgId, table) {
    const titles = await readingTitles(store, partnerOrgId, table);
    const judged = new Map<string, boolean>();
    const isAsked = (title: string) =>
      quotesTitle(title) || judged.getOrInsertComputed(title, statesSomething);
    return async (rows) => {
      const general = (await titles.ofRows(rows)).map((own) => own.filter(isAsked));
      const naming = [...titles.stationIds];
      if (naming.length === 0) return general;
      const ids = await findStationIds(
        store,
        partnerOrgId,
        rows.map(({ cells }) => cells),
      );
      const namesRow = (at: number) =>
        naming.flatMap(([title, named]) => (named.includes(ids[at]!) ? title : []));
      return general.map((own, at) => [...new Set([...own, ...namesRow(at)])]);
    };
  },
};

export const IN_BILLS: UnreadColumns = {
  ...IN_OWN_BILLS,
  freeTexts: ['remark', 'reason', 'rentPayMethod'],
  askedElsewhere({ basis, layout }, at) {
    const isAsked = basis === 'RENT' && layout.columns.find(isUnpaidProposal) === layout.columns[at];
    return () => isAsked;
  },
};
