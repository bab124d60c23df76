/** The dialog that corrects a partner's station number, gives the station a new one, or takes that back (NUM-2). */

import { useQuery } from '@tanstack/react-query';
import { Alert, Flex, Radio, Spin } from 'antd';
import { useState } from 'react';
import { STATION_NO_LENGTH_MAX } from '../../../src/domain/stations/station.ts';
import { renumberingsOf } from '../../../src/domain/stations/station-numbers.ts';
import {
  changeStationNumber,
  previewStationNumber,
  type StationMapping,
  type StationNumberChange,
  showStationNumbersOptions,
} from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { TextField } from '../parts/field.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { useTexts } from '../texts/language.ts';
import { MonthInput } from './month-fields.tsx';

type Kind = 'CORRECT' | 'NEW_FROM' | 'TAKE_BACK';

const EMPTY = { kind: null as Kind | null, typedNo: '', month: null as string | null };

export function ChangeNumber({
  mapping,
}: {
  readonly mapping: Pick<StationMapping, 'id' | 'partnerOrgId' | 'partnerStationNo'>;
}) {
  const { stationNumbers: words } = useTexts();
  const formats = useFormats();
  // Null until the dialog is opened, so that the rows of the list load nothing.
  const [draft, setDraft] = useState<typeof EMPTY | null>(null);
  const { kind, typedNo, month } = draft ?? EMPTY;
  const set = (fields: Partial<typeof EMPTY>) => setDraft({ kind, typedNo, month, ...fields });
  const numbers = useQuery({
    ...showStationNumbersOptions({ path: { id: mapping.id } }),
    enabled: draft !== null,
  });
  const last = numbers.data === undefined ? undefined : renumberingsOf(numbers.data).at(-1);

  const { partnerOrgId, partnerStationNo } = mapping;
  const newStationNo = kind === 'TAKE_BACK' ? (last?.formerNo ?? '') : typedNo.trim();
  const body = {
    partnerOrgId,
    partnerStationNo,
    newStationNo,
    fromMonth: kind === 'NEW_FROM' ? month : null,
  };
  const isComplete =
    kind !== null &&
    ![partnerStationNo, ''].includes(newStationNo) &&
    (kind !== 'NEW_FROM' || month !== null);
  const preview = useQuery({
    queryKey: ['station number', body],
    queryFn: async ({ signal }) => (await previewStationNumber({ body, signal, throwOnError: true })).data,
    enabled: isComplete,
    retry: false,
    gcTime: 0,
  });

  const about = (
    <Flex vertical gap={12}>
      <span>{words.about}</span>
      {numbers.data === undefined || numbers.data.changes.length === 0 ? null : (
        <ul className="changes" aria-label={words.former}>
          {numbers.data.changes.map(({ id, formerNo, fromMonth }) => (
            <li key={id}>
              {fromMonth === null
                ? words.mistaken(formerNo)
                : words.before(formerNo, formats.month(fromMonth))}
            </li>
          ))}
        </ul>
      )}
      <fieldset className="choices">
        <legend>{words.kind}</legend>
        <Radio.Group
          vertical
          value={kind}
          onChange={({ target }) => set({ kind: target.value })}
          options={[
            { value: 'CORRECT', label: words.correct },
            { value: 'NEW_FROM', label: words.newFrom },
            ...(last === undefined ? [] : [{ value: 'TAKE_BACK', label: words.takeBack(last.formerNo) }]),
          ]}
        />
      </fieldset>
      {kind === null || kind === 'TAKE_BACK' ? null : (
        <div className="columns">
          <TextField
            label={words.newNo}
            maxLength={STATION_NO_LENGTH_MAX}
            value={typedNo}
            onChange={(typed) => set({ typedNo: typed })}
          />
          {kind === 'NEW_FROM' ? (
            <MonthInput label={words.fromMonth} value={month} onChange={(chosen) => set({ month: chosen })} />
          ) : null}
        </div>
      )}
      {preview.isLoading ? <Spin /> : null}
      {isComplete && preview.isSuccess ? <Preview change={preview.data} stationNo={newStationNo} /> : null}
      <Refusal error={numbers.error ?? preview.error} />
    </Flex>
  );
  return (
    <ActionButton
      role="operator"
      label={words.change}
      title={words.title(partnerStationNo)}
      about={about}
      reason="required"
      ready={isComplete && preview.isSuccess}
      button={{ size: 'small' }}
      onOpen={() => setDraft(EMPTY)}
      successText={words.changed}
      run={async (reason) => {
        await changeStationNumber({ body: { ...body, reason }, throwOnError: true });
        setDraft(null);
      }}
    />
  );
}

function Preview({
  change,
  stationNo,
}: {
  readonly change: StationNumberChange;
  readonly stationNo: string;
}) {
  const { stationNumbers: words } = useTexts();
  const formats = useFormats();
  const { unpaidMonths, keptMonths, isTakenBack } = change;
  const sentences = [
    ...(isTakenBack ? [words.takenBack] : []),
    unpaidMonths.length === 0 ? words.noneUnpaid : words.unpaid(stationNo, unpaidMonths.map(formats.month)),
    ...(keptMonths.length === 0 ? [] : [words.kept(keptMonths.map(formats.month))]),
  ];
  return <Alert type="info" role="status" title={sentences.map((text) => <div key={text}>{text}</div>)} />;
}
