/** The dialog that asks what happened to a household. It can be sent only while it shows the money (HAP-4). */

import { skipToken, useQuery } from '@tanstack/react-query';
import { App, Checkbox, Flex } from 'antd';
import { useState } from 'react';
import {
  HOUSEHOLD_EVENT_KINDS,
  type HouseholdEventKind,
  type Sale,
} from '../../../src/domain/household-events/household-event.ts';
import { HOUSEHOLD_NAME_LENGTH_MAX } from '../../../src/domain/stations/station.ts';
import { fileHouseholdEvent, previewHousehold, showPayeesOptions } from '../api/client.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { SelectField, TextField } from '../parts/field.tsx';
import { AccountFields, EMPTY_ACCOUNT, isComplete, type WrittenAccount } from '../payees/enter-account.tsx';
import { useDebounced } from '../shell/use-found.ts';
import { MonthInput } from '../stations/month-fields.tsx';
import { useTexts } from '../texts/language.ts';
import { Choice, EventPreview } from './event-preview.tsx';
import { OtherRoofs } from './other-roofs.tsx';

interface Draft extends Pick<Sale, 'paidToSeller' | 'unproposed'> {
  readonly kind: HouseholdEventKind | null;
  readonly ownerId: string | null;
  readonly newOwner: string;
  readonly formerName: string;
  readonly fromMonth: string | null;
  readonly card: WrittenAccount | null;
}

const UNDECIDED = { paidToSeller: 'LATER', unproposed: 'LATER' } as const;
const EMPTY: Draft = {
  ...UNDECIDED,
  kind: null,
  ownerId: null,
  newOwner: '',
  formerName: '',
  fromMonth: null,
  card: null,
};

/** Without the decisions, which do not change the preview. Null while a field is missing. */
function happeningOf({ kind, ownerId, fromMonth, ...names }: Draft) {
  const newOwner = names.newOwner.trim();
  if (kind === 'CARD_CLOSED') return { kind, ownerId };
  if (kind === null || newOwner === '') return null;
  if (kind === 'DIED') return { kind, ownerId, newOwner };
  return fromMonth === null
    ? null
    : { kind, newOwner, fromMonth, formerName: names.formerName.trim() || null };
}

export function ReportEvent({ platformStationId: id }: { platformStationId: string }) {
  const { householdEvents: words, stationHistory } = useTexts();
  const { message } = App.useApp();
  const [draft, setDraft] = useState(EMPTY);
  const set = (fields: Partial<Draft>) => setDraft({ ...draft, ...fields });
  const { kind, card, paidToSeller, unproposed } = draft;
  const happening = happeningOf(draft);
  const key = JSON.stringify(happening);
  const isTyping = useDebounced(key) !== key;
  const preview = useQuery({
    queryKey: ['household preview', id, key],
    queryFn:
      happening === null || isTyping
        ? skipToken
        : async ({ signal }) =>
            (await previewHousehold({ path: { id }, body: { happening }, signal, throwOnError: true })).data,
    staleTime: 'static',
    gcTime: 0,
  });
  const otherRoofs = preview.data?.otherRoofs ?? [];
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const alsoAt = ticked.filter((one) =>
    otherRoofs.some(({ platformStationId }) => platformStationId === one),
  );
  const holder = draft.newOwner.trim() || (preview.data?.money.owners[0]?.householdName ?? '');
  const about = (
    <Flex vertical gap={12}>
      <Choice
        legend={words.question}
        values={HOUSEHOLD_EVENT_KINDS}
        labels={words.kinds}
        value={kind}
        onChange={(chosen) => setDraft({ ...EMPTY, kind: chosen })}
      />
      {kind === null ? null : <span className="soft">{words.about[kind]}</span>}
      {kind === 'DIED' || kind === 'CARD_CLOSED' ? (
        <OwnerField id={id} value={draft.ownerId} onChange={(ownerId) => set({ ownerId, card: null })} />
      ) : null}
      {kind === 'SOLD' ? (
        <MonthInput
          label={words.fromMonth}
          allowClear={false}
          value={draft.fromMonth}
          onChange={(fromMonth) => set({ fromMonth, ...UNDECIDED })}
        />
      ) : null}
      {kind === 'SOLD' || kind === 'DIED' ? (
        <div className="columns">
          <TextField
            label={words.newOwner[kind]}
            maxLength={HOUSEHOLD_NAME_LENGTH_MAX}
            value={draft.newOwner}
            onChange={(newOwner) => set({ newOwner })}
          />
          {kind === 'SOLD' ? (
            <TextField
              label={stationHistory.formerName}
              hint={stationHistory.formerNameHint}
              maxLength={HOUSEHOLD_NAME_LENGTH_MAX}
              value={draft.formerName}
              onChange={(formerName) => set({ formerName })}
            />
          ) : null}
        </div>
      ) : null}
      {happening === null ? null : (
        <>
          <EventPreview query={preview} decisions={draft} onDecide={set} />
          <Checkbox
            checked={card !== null}
            disabled={kind === 'CARD_CLOSED' && preview.data === undefined}
            onChange={({ target }) => set({ card: target.checked ? { ...EMPTY_ACCOUNT, holder } : null })}
          >
            {words.withCard[happening.kind]}
          </Checkbox>
          {card === null ? null : (
            <div className="columns">
              <AccountFields written={card} onChange={(written) => set({ card: written })} />
            </div>
          )}
        </>
      )}
      <OtherRoofs roofs={otherRoofs} isDeath={kind === 'DIED'} chosen={alsoAt} onChange={setTicked} />
    </Flex>
  );
  return (
    <ActionButton
      role="clerk"
      label={words.open}
      confirmLabel={kind === 'CARD_CLOSED' && card === null ? words.holdOnly : words.file}
      width={720}
      about={about}
      reason="required"
      ready={preview.data !== undefined && (card === null || isComplete(card))}
      button={{ size: 'small' }}
      onOpen={() => {
        setDraft(EMPTY);
        setTicked([]);
      }}
      run={async (reason) => {
        const decided =
          happening!.kind === 'SOLD'
            ? { ...happening!, paidToSeller, unproposed }
            : { ...happening!, ...(alsoAt.length > 0 && { alsoAt }) };
        const body = { happening: decided, card, reason };
        const { data } = await fileHouseholdEvent({ path: { id }, body, throwOnError: true });
        message.success(data.status === 'WAITING' ? words.filed : words.done);
        setDraft(EMPTY);
      }}
    />
  );
}

/** A former owner with unpaid rent can die or change cards too. */
function OwnerField(props: { id: string; value: string | null; onChange: (ownerId: string) => void }) {
  const { roof, stationHistory } = useTexts();
  const owners = useQuery(showPayeesOptions({ path: { id: props.id } })).data?.owners ?? [];
  if (owners.length < 2) return null;
  return (
    <SelectField
      label={roof.owner}
      value={props.value ?? owners[0]!.ownerId}
      onChange={props.onChange}
      options={owners.map((one) => ({
        value: one.ownerId,
        label: one.householdName ?? stationHistory.noName,
      }))}
    />
  );
}
