/** A village's payment list as it is handed over (RPT-7). */
import { TOTAL } from '../../../src/domain/reports/report-rows.ts';
import {
  leftOutText,
  monthsText,
  sumVillageLines,
  VILLAGE_HEADINGS,
  VILLAGE_LINE_WORDS,
  villageNotes,
  villageTitle,
} from '../../../src/domain/reports/village-lines.ts';
import type { VillageList } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { useLanguage } from '../texts/language.ts';
import { AmountCell, AmountHeadings, Notes, Warning } from './report-parts.tsx';
import { ReportSheet } from './report-sheet.tsx';

const { paid, unpaid, ...LABELS } = VILLAGE_HEADINGS;

/** @param mayPrint without it, the browser's own print command gives only a hint (`reports.css`) */
export function VillageSheet({ list, mayPrint }: { readonly list: VillageList; readonly mayPrint: boolean }) {
  const { language, texts } = useLanguage();
  const { villageList: words } = texts;
  const formats = useFormats();
  const total = sumVillageLines(list.lines);
  return (
    <ReportSheet
      title={villageTitle(list)[language]}
      madeTime={list.madeTime}
      className={mayPrint ? '' : 'unrecorded'}
    >
      <p className="print-hint">{words.useButton}</p>
      {list.roofsLeftOut > 0 ? <Warning text={leftOutText(list.roofsLeftOut)} /> : null}
      <p>
        <strong>
          {words.summary(formats.count(list.roofs), formats.money(total.paid), formats.money(total.unpaid))}
        </strong>
      </p>
      <table className="figures">
        <thead>
          <tr>
            {Object.values(LABELS).map((heading) => (
              <th key={heading.en} scope="col">
                {heading[language]}
              </th>
            ))}
            <AmountHeadings names={[paid[language], unpaid[language]]} />
          </tr>
        </thead>
        <tbody>
          {list.lines.map((line, at) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two lines can be equal, and the list is only replaced whole
            <tr key={at}>
              <td>{line.platformStationNo}</td>
              <td>{line.householdName}</td>
              <td>{VILLAGE_LINE_WORDS[line.kind][language]}</td>
              <td>{line.recipient}</td>
              <td>{line.lastFour}</td>
              <td>{monthsText(line, language)}</td>
              <td className="day">{line.day}</td>
              <AmountCell value={line.paid} />
              <AmountCell value={line.unpaid} />
            </tr>
          ))}
          <tr className="total">
            <th scope="row" colSpan={Object.keys(LABELS).length}>
              {TOTAL[language]}
            </th>
            <AmountCell value={total.paid} />
            <AmountCell value={total.unpaid} />
          </tr>
        </tbody>
      </table>
      <Notes notes={villageNotes(list)} />
    </ReportSheet>
  );
}
