/** Choices for a mapping that overlaps with another partner's mapping of the same platform station. */

import { Radio } from 'antd';
import { useFormats } from '../formats.ts';
import { useTexts } from '../texts/language.ts';
import { LeftUnpaid } from './left-unpaid.tsx';
import { canEndEarlier, monthBefore, type SavingMapping } from './save-mapping.ts';

export function OverlapChoiceField({ saving }: { saving: SavingMapping }) {
  const { mappingForms: words } = useTexts();
  const formats = useFormats();
  const { overlaps, overlapChoice, setOverlapChoice } = saving;
  // The overlaps come from the server's refusal, so the field appears only after an attempt to save.
  if (overlaps.length === 0) return null;
  const endOthersLabel = overlaps
    .map((other) =>
      words.endOther(
        other.partnerName,
        other.partnerStationNo,
        formats.month(monthBefore(other.sharedFromMonth)),
      ),
    )
    .join('; ');
  return (
    <fieldset className="choices">
      <legend>{words.overlapChoice}</legend>
      <Radio.Group
        vertical
        value={overlapChoice}
        onChange={({ target }) => setOverlapChoice(target.value)}
        options={[
          { value: 'OTHER_MONTHS', label: words.otherMonths },
          // Another mapping can end before the shared months only if it has an earlier month.
          ...(overlaps.every(canEndEarlier) ? [{ value: 'END_OTHER', label: endOthersLabel }] : []),
          { value: 'ALLOW_BOTH', label: words.allowBoth },
        ]}
      />
      {overlapChoice !== 'END_OTHER'
        ? null
        : overlaps.map(({ partnerOrgId, partnerStationNo, sharedFromMonth }) => (
            <LeftUnpaid
              key={partnerOrgId}
              isHandOver
              partnerOrgId={partnerOrgId}
              partnerStationNo={partnerStationNo}
              activeToMonth={monthBefore(sharedFromMonth)}
            />
          ))}
    </fieldset>
  );
}
