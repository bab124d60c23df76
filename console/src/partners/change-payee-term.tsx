/** Switches the partner's term `paysToPayees`, and says what this does to open orders (PYT-1). */
import { changePartner, type ListedPartner } from '../api/client.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { useTexts } from '../texts/language.ts';

export function ChangePayeeTerm({ partner: { partnerOrgId, paysToPayees } }: { partner: ListedPartner }) {
  const { paying: words } = useTexts();
  const wanted = paysToPayees ? 'off' : 'on';
  return (
    <ActionButton
      role="admin"
      label={words.switchTerm[wanted]}
      title={words.switchTerm[wanted]}
      about={words.termEffects[wanted]}
      reason="required"
      button={{ size: 'small' }}
      run={(reason) =>
        changePartner({ path: { partnerOrgId }, body: { paysToPayees: !paysToPayees, reason } })
      }
    />
  );
}
