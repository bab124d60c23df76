/**
 * A button and its dialog, which creates the mapping for a station of a partner. The platform station can be added
 * later. If the mapping overlaps with another partner's, the dialog stays open and asks how to solve this.
 */
import { Flex, Input } from 'antd';
import { useState } from 'react';
import type { WrittenStationMapping } from '../../api/client.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { Field } from '../../parts/field.tsx';
import { PartnerField } from '../../parts/filter-fields.tsx';
import { useTexts } from '../../texts/language.ts';
import { PeriodFields } from './month-fields.tsx';
import { OverlapChoiceField } from './overlap-choice-field.tsx';
import { PlatformStationField } from './platform-station-field.tsx';
import { useSavingMapping } from './save-mapping.ts';

/** Each entry: the mapping's property, the key of its label, and its maximum length. */
const TEXT_FIELDS = [
  ['partnerStationNo', 'stationNo', 64],
  ['partnerStationId', 'stationId', 64],
  ['projectCompanyName', 'company', 120],
  ['projectCompanyId', 'companyId', 20],
] as const;

const EMPTY = {
  partnerStationNo: '',
  partnerStationId: '',
  projectCompanyName: '',
  projectCompanyId: '',
  platformStationId: null as string | null,
  activeFromMonth: null as string | null,
  activeToMonth: null as string | null,
};

interface CreateMappingProps {
  /** The partner that the list is filtered by. */
  readonly partnerOrgId: string | undefined;
  readonly onSaved: (mapping: WrittenStationMapping) => void;
}

export function CreateMapping({ partnerOrgId, onSaved }: CreateMappingProps) {
  const { mappingForms: words } = useTexts();
  const saving = useSavingMapping();
  const [partner, setPartner] = useState(partnerOrgId);
  const [mapping, setMapping] = useState(EMPTY);
  const set = (fields: Partial<typeof EMPTY>) => setMapping({ ...mapping, ...fields });
  const isComplete = TEXT_FIELDS.every(([name]) => mapping[name].trim() !== '');
  const create = async (reason: string) => {
    const { activeFromMonth, ...given } = mapping;
    onSaved(
      await saving.save({ ...given, partnerOrgId: partner!, activeFromMonth: activeFromMonth! }, reason),
    );
  };
  const about = (
    <Flex vertical gap={12}>
      <span>{words.createAbout}</span>
      <PartnerField value={partner} onChange={(chosen) => setPartner(chosen ?? undefined)} />
      <div className="columns">
        {TEXT_FIELDS.map(([name, label, lengthMax]) => (
          <Field key={name} label={words[label]}>
            {(field) => (
              <Input
                {...field}
                maxLength={lengthMax}
                value={mapping[name]}
                onChange={({ target }) => set({ [name]: target.value })}
              />
            )}
          </Field>
        ))}
      </div>
      <PlatformStationField
        value={mapping.platformStationId}
        onChange={(platformStationId) => set({ platformStationId })}
      />
      <PeriodFields period={mapping} onChange={set} />
      <OverlapChoiceField saving={saving} />
    </Flex>
  );
  return (
    <ActionButton
      role="operator"
      label={words.create}
      title={words.create}
      about={about}
      reason={saving.overlapChoice === 'ALLOW_BOTH' ? 'required' : 'optional'}
      ready={isComplete && partner !== undefined && mapping.activeFromMonth !== null}
      onOpen={() => {
        setPartner(partnerOrgId);
        setMapping(EMPTY);
        saving.reset();
      }}
      run={create}
    />
  );
}
