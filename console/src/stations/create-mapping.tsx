/**
 * A button and its dialog, which creates the mapping for a station of a partner. The platform station can be added
 * later. If the mapping overlaps with another partner's, the dialog stays open and asks how to solve this.
 */

import { Flex } from 'antd';
import { useState } from 'react';
import { STATION_NO_LENGTH_MAX } from '../../../src/domain/stations/station.ts';
import { NO_OPENING_BALANCE } from '../../../src/domain/stations/station-mapping.ts';
import type { WrittenStationMapping } from '../api/client.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { PartnerField } from '../parts/filter-fields.tsx';
import { useTexts } from '../texts/language.ts';
import { type CompanyChoice, CompanyField, companyInBody } from './company-field.tsx';
import { PeriodFields } from './month-fields.tsx';
import { OverlapChoiceField } from './overlap-choice-field.tsx';
import { PlatformStationField } from './platform-station-field.tsx';
import { useSavingMapping } from './save-mapping.ts';
import { isBalance, type MappingTerms, TermsFields } from './terms-fields.tsx';
import { TextField } from './text-field.tsx';

const EMPTY = {
  partnerStationNo: '',
  partnerStationId: '',
  company: null as CompanyChoice | null,
  platformStationId: null as string | null,
  activeFromMonth: null as string | null,
  activeToMonth: null as string | null,
  paymentCycle: null as MappingTerms['paymentCycle'],
  openingBalance: NO_OPENING_BALANCE,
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
  const { company, partnerStationId, activeFromMonth, paymentCycle, openingBalance, ...given } = mapping;
  const isComplete = given.partnerStationNo.trim() !== '' && (company ?? given.platformStationId) !== null;
  const create = async (reason: string) => {
    const optional = {
      ...(company === null ? {} : companyInBody(company)),
      ...(partnerStationId.trim() === '' ? {} : { partnerStationId }),
      // The mapping may exist already. Fields that the user has left alone must not reset its terms.
      ...(paymentCycle === null ? {} : { paymentCycle }),
      ...(openingBalance === NO_OPENING_BALANCE ? {} : { openingBalance }),
    };
    onSaved(
      await saving.save(
        { ...given, ...optional, partnerOrgId: partner!, activeFromMonth: activeFromMonth! },
        reason,
      ),
    );
  };
  const about = (
    <Flex vertical gap={12}>
      <span>{words.createAbout}</span>
      <PartnerField value={partner} onChange={(chosen) => setPartner(chosen ?? undefined)} />
      <div className="columns">
        <TextField
          label={words.stationNo}
          lengthMax={STATION_NO_LENGTH_MAX}
          value={mapping.partnerStationNo}
          onChange={(partnerStationNo) => set({ partnerStationNo })}
        />
        <TextField
          label={words.stationId}
          hint={words.stationIdHint}
          lengthMax={STATION_NO_LENGTH_MAX}
          value={mapping.partnerStationId}
          onChange={(partnerStationId) => set({ partnerStationId })}
        />
      </div>
      <PlatformStationField
        value={mapping.platformStationId}
        onChange={(platformStationId) => set({ platformStationId })}
      />
      <CompanyField
        hint={words.companyHint}
        value={company}
        onChange={(chosen) => set({ company: chosen })}
      />
      <PeriodFields period={mapping} onChange={set} />
      <TermsFields terms={mapping} onChange={set} />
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
      ready={
        isComplete && isBalance(openingBalance) && partner !== undefined && mapping.activeFromMonth !== null
      }
      onOpen={() => {
        setPartner(partnerOrgId);
        setMapping(EMPTY);
        saving.reset();
      }}
      run={create}
    />
  );
}
