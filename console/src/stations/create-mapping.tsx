/**
 * A button and its dialog, which creates the mapping for a station of a partner. The platform station can be added
 * later. If the mapping overlaps with another partner's, the dialog stays open and asks how to solve this. If the
 * partner has had the station before, the station returns to that mapping (NUM-6).
 */

import { useQuery } from '@tanstack/react-query';
import { Alert, Flex } from 'antd';
import { useState } from 'react';
import { STATION_NO_LENGTH_MAX } from '../../../src/domain/stations/station.ts';
import { NO_OPENING_BALANCE } from '../../../src/domain/stations/station-mapping.ts';
import { listStationMappingsOptions, type WrittenStationMapping } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { TextField } from '../parts/field.tsx';
import { PartnerField } from '../parts/filter-fields.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { useTexts } from '../texts/language.ts';
import { type CompanyChoice, CompanyField, companyInBody } from './company-field.tsx';
import { PeriodFields } from './month-fields.tsx';
import { OverlapChoiceField } from './overlap-choice-field.tsx';
import { PlatformStationField } from './platform-station-field.tsx';
import { useSavingMapping } from './save-mapping.ts';
import { isBalance, type MappingTerms, TermsFields } from './terms-fields.tsx';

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
  readonly partnerOrgId?: string | undefined;
  readonly onSaved?: (mapping: WrittenStationMapping) => void;
}

export function CreateMapping({ partnerOrgId, onSaved }: CreateMappingProps) {
  const { mappingForms: words, stationNumbers } = useTexts();
  const formats = useFormats();
  const saving = useSavingMapping();
  const [partner, setPartner] = useState(partnerOrgId);
  const [mapping, setMapping] = useState(EMPTY);
  const set = (fields: Partial<typeof EMPTY>) => setMapping({ ...mapping, ...fields });
  const { company, partnerStationId, activeFromMonth, paymentCycle, openingBalance, ...given } = mapping;
  const stationNo = given.partnerStationNo.trim();
  const existing = useQuery({
    ...listStationMappingsOptions({ query: { partnerOrgId: partner ?? '', partnerStationNo: stationNo } }),
    enabled: partner !== undefined && stationNo !== '',
  });
  const lastMonth = existing.data?.items[0]?.activeToMonth ?? null;
  const isReturn = lastMonth !== null && activeFromMonth !== null && lastMonth < activeFromMonth;
  const isComplete = existing.isSuccess && (isReturn || (company ?? given.platformStationId) !== null);
  const create = async (reason: string) => {
    const optional = {
      ...(company === null || isReturn ? {} : companyInBody(company)),
      ...(partnerStationId.trim() === '' ? {} : { partnerStationId }),
      // The mapping may exist already. Fields that the user has left alone must not reset its terms.
      ...(paymentCycle === null ? {} : { paymentCycle }),
      ...(openingBalance === NO_OPENING_BALANCE ? {} : { openingBalance }),
    };
    const from = isReturn ? { returnFromMonth: activeFromMonth } : { activeFromMonth: activeFromMonth! };
    const saved = await saving.save({ ...given, ...optional, ...from, partnerOrgId: partner! }, reason);
    onSaved?.(saved);
  };
  const about = (
    <Flex vertical gap={12}>
      <span>{words.createAbout}</span>
      <PartnerField value={partner} onChange={(chosen) => setPartner(chosen ?? undefined)} />
      <div className="columns">
        <TextField
          label={words.stationNo}
          maxLength={STATION_NO_LENGTH_MAX}
          value={mapping.partnerStationNo}
          onChange={(partnerStationNo) => set({ partnerStationNo })}
        />
        <TextField
          label={words.stationId}
          hint={words.stationIdHint}
          maxLength={STATION_NO_LENGTH_MAX}
          value={mapping.partnerStationId}
          onChange={(partnerStationId) => set({ partnerStationId })}
        />
      </div>
      <PlatformStationField
        value={mapping.platformStationId}
        onChange={(platformStationId) => set({ platformStationId })}
      />
      {isReturn ? null : (
        <CompanyField
          hint={words.companyHint}
          value={company}
          onChange={(chosen) => set({ company: chosen })}
        />
      )}
      <PeriodFields period={mapping} onChange={set} />
      {isReturn ? (
        <Alert
          type="info"
          role="status"
          title={stationNumbers.returns(formats.month(lastMonth), formats.month(activeFromMonth))}
        />
      ) : null}
      <Refusal error={existing.error} />
      <TermsFields terms={mapping} onChange={set} />
      <OverlapChoiceField saving={saving} />
    </Flex>
  );
  return (
    <ActionButton
      role="operator"
      label={words.create}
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
