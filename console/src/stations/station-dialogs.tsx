/** The dialogs that create and change one of our stations. */

import { Alert, Flex } from 'antd';
import { useState } from 'react';
import {
  HOUSEHOLD_NAME_LENGTH_MAX,
  NAME_LENGTH_MAX,
  STATION_NO_LENGTH_MAX,
} from '../../../src/domain/stations/station.ts';
import { changeOwnStation, createOwnStation, type OwnStation } from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { TextField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';
import { type CompanyChoice, CompanyField, companyInBody } from './company-field.tsx';
import { SimilarStations } from './similar-stations.tsx';

interface Draft {
  readonly stationNo: string;
  readonly household: string;
  readonly name: string;
  readonly company: CompanyChoice | null;
}

const EMPTY: Draft = { stationNo: '', household: '', name: '', company: null };

/** Only the changed fields, so that a change does not undo what somebody else has changed meanwhile. */
function changeOf(before: Draft, { stationNo, household, name, company }: Draft) {
  return {
    ...(stationNo === before.stationNo ? {} : { platformStationNo: stationNo }),
    ...(household === before.household ? {} : { householdName: household.trim() || null }),
    ...(name === before.name ? {} : { platformStationName: name }),
    ...(company?.projectCompanyId === before.company?.projectCompanyId
      ? {}
      : company === null
        ? { projectCompanyId: null }
        : companyInBody(company)),
  };
}

export function CreateStation() {
  const { ownStations: words } = useTexts();
  const [draft, setDraft] = useState(EMPTY);
  const [id, setId] = useState('');
  const given = id.trim() === '' ? {} : { platformStationId: id.trim() };
  return (
    <ActionButton
      role="operator"
      label={words.create}
      about={
        <Flex vertical gap={12}>
          <StationFields draft={draft} onChange={setDraft} />
          <TextField label={words.id} hint={words.idHint} maxLength={20} value={id} onChange={setId} />
          <SimilarStations stationNo={draft.stationNo} />
        </Flex>
      }
      reason="none"
      ready={draft.stationNo.trim() !== ''}
      successText={words.created}
      onOpen={() => {
        setDraft(EMPTY);
        setId('');
      }}
      run={() =>
        createOwnStation({
          body: { ...changeOf(EMPTY, draft), ...given, platformStationNo: draft.stationNo },
          throwOnError: true,
        })
      }
    />
  );
}

export function ChangeStation({ station }: { station: OwnStation }) {
  const { ownStations: words, stationHistory } = useTexts();
  const { platformStationId: id, projectCompanyId, projectCompanyName } = station;
  const stored: Draft = {
    stationNo: station.platformStationNo,
    household: station.householdName ?? '',
    name: station.platformStationName,
    company: projectCompanyName === null ? null : { projectCompanyId, projectCompanyName },
  };
  const [draft, setDraft] = useState(stored);
  const change = changeOf(stored, draft);
  return (
    <ActionButton
      role="operator"
      label={words.change}
      title={words.changeTitle(stored.stationNo)}
      about={
        <Flex vertical gap={12}>
          <span className="soft">
            {words.id} {id}
          </span>
          <StationFields draft={draft} onChange={setDraft} />
          {change.householdName === undefined ? null : (
            <Alert type="warning" showIcon title={stationHistory.onlyCorrects} />
          )}
        </Flex>
      }
      reason="optional"
      ready={draft.stationNo.trim() !== '' && Object.keys(change).length > 0}
      button={{ size: 'small' }}
      onOpen={() => setDraft(stored)}
      run={(reason) =>
        changeOwnStation({ path: { id }, body: { ...change, ...optionalReason(reason) }, throwOnError: true })
      }
    />
  );
}

function StationFields({ draft, onChange }: { draft: Draft; onChange: (draft: Draft) => void }) {
  const { ownStations: words } = useTexts();
  const set = (fields: Partial<Draft>) => onChange({ ...draft, ...fields });
  return (
    <>
      <TextField
        autoFocus
        label={words.stationNo}
        maxLength={STATION_NO_LENGTH_MAX}
        value={draft.stationNo}
        onChange={(stationNo) => set({ stationNo })}
      />
      <TextField
        label={words.household}
        maxLength={HOUSEHOLD_NAME_LENGTH_MAX}
        value={draft.household}
        onChange={(household) => set({ household })}
      />
      <CompanyField hint={words.companyHint} value={draft.company} onChange={(company) => set({ company })} />
      <TextField
        label={words.name}
        hint={words.optional}
        maxLength={NAME_LENGTH_MAX}
        value={draft.name}
        onChange={(name) => set({ name })}
      />
    </>
  );
}
