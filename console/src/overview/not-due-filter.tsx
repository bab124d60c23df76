/** Hides the bills that a partner has not sent, but need not have sent yet (INB-5). */
import { Checkbox } from 'antd';
import { useFilters } from '../filters.ts';
import { useTexts } from '../texts/language.ts';

export function useNotDueFilter(): { readonly hideNotDue?: 'true' } {
  const [{ hideNotDue }] = useFilters(['hideNotDue']);
  return hideNotDue === 'true' ? { hideNotDue } : {};
}

export function NotDueFilter() {
  const { missing } = useTexts();
  const [{ hideNotDue }, change] = useFilters(['hideNotDue']);
  return (
    <Checkbox
      checked={hideNotDue === 'true'}
      style={{ alignSelf: 'center' }}
      onChange={({ target }) => change({ hideNotDue: target.checked ? 'true' : null })}
    >
      {missing.hideNotDue}
    </Checkbox>
  );
}
