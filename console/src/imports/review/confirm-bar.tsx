/** Keeps the confirmation of a long review at the lower edge of the window, with what it will do (IMP-48). */
import type { ReactNode } from 'react';
import type { Import } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { StateTag } from '../../parts/state-tag.tsx';
import { useTexts } from '../../texts/language.ts';
import { useHasUnsentAnswers } from '../drafts.ts';
import { rowsToWrite } from '../preview.ts';

export function ConfirmBar({ one, children }: { readonly one: Import; readonly children: ReactNode }) {
  const { review: words, imports, undo } = useTexts();
  const formats = useFormats();
  // The bar of the unsent answers then has this place.
  const hasUnsent = useHasUnsentAnswers([one.id]);
  const { amount, rows, consequences, warnings } = one;
  const facts = [
    words.saves(formats.count(rowsToWrite(one))),
    amount === null ? [] : `${imports.kinds[one.kind].amount} ${formats.money(amount)}`,
    rows.REFUSED === 0 ? [] : `${imports.notImported} ${undo.rows(formats.count(rows.REFUSED))}`,
  ];
  return (
    <div className={hasUnsent ? 'confirm-bar' : 'confirm-bar pinned'}>
      <div>
        <div>{facts.flat().join(' · ')}</div>
        {consequences.map(({ name, rows: count }) => (
          <div key={name} className="consequence">
            {undo.consequences[name]} · {undo.rows(formats.count(count))}
          </div>
        ))}
        {warnings.length === 0 ? null : <StateTag tone="warn">{words.warningsAbove}</StateTag>}
      </div>
      {children}
    </div>
  );
}
