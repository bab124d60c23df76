/** Warns of the bills of a selection that were verified despite a difference (VER-3). */

import { Alert, Button } from 'antd';
import type { BillsAndAmount } from '../api/client.ts';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { useTexts } from '../texts/language.ts';

/** The filter that the notice's button sets, for the query of the page's list. */
export function useDifferingFilter(): { readonly differing?: 'true' } {
  const [{ differing }] = useFilters(['differing']);
  return differing === 'true' ? { differing } : {};
}

export function DifferingNotice({ sum }: { sum: BillsAndAmount | undefined }) {
  const { verifying: words } = useTexts();
  const formats = useFormats();
  const [{ differing }, change] = useFilters(['differing']);
  const isFiltered = differing === 'true';
  if (sum === undefined || (sum.bills === 0 && !isFiltered)) return null;
  return (
    <Alert
      type="warning"
      showIcon
      title={words.includesDiffering(formats.count(sum.bills), formats.money(sum.amount))}
      action={
        <Button size="small" onClick={() => change({ differing: isFiltered ? null : 'true' })}>
          {isFiltered ? words.showAll : words.showOnly}
        </Button>
      }
    />
  );
}
