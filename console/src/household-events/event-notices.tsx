/** On a household's page: the request that waits, with its buttons, and the deaths that were recorded (HAP-1). */

import { useQuery } from '@tanstack/react-query';
import { Alert, Checkbox, Flex } from 'antd';
import { useState } from 'react';
import { alsoAtOf } from '../../../src/domain/household-events/household-event.ts';
import { isSamePerson } from '../../../src/domain/users/user-name.ts';
import {
  approveHouseholdEvent,
  type HouseholdEvent,
  type HouseholdEventPreview,
  previewHouseholdEvent,
  rejectHouseholdEvent,
  revealEventPhones,
  revealNewCard,
  showHouseholdEventsOptions,
} from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { RefusedError } from '../api/refused-error.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { LoadingFailed } from '../parts/loaded.tsx';
import { useWholeNumber } from '../payees/account-actions.tsx';
import { Phones, usePhones } from '../register/owner-phones.tsx';
import { useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';
import { EventPreview } from './event-preview.tsx';
import { OtherRoofs } from './other-roofs.tsx';

const branchOf = (card: NonNullable<HouseholdEvent['card']>) =>
  [card.bankName, card.bankCode, card.province, card.city].join(' ').trim();

export function EventNotices({ platformStationId: id }: { platformStationId: string }) {
  const { householdEvents: words, stationHistory } = useTexts();
  const formats = useFormats();
  const query = useQuery(showHouseholdEventsOptions({ path: { id } }));
  if (query.isError) return <LoadingFailed error={query.error} retry={() => query.refetch()} />;
  return query.data?.events.map((event) => {
    const { happening, status, ownerName, decidedTime } = event;
    if (status === 'WAITING') return <Waiting key={event.id} event={event} />;
    // The periods show only the heir.
    return status === 'DONE' && happening.kind === 'DIED' ? (
      <div key={event.id} className="soft">
        {words.inherited(ownerName ?? stationHistory.noName, happening.newOwner, formats.time(decidedTime!))}
      </div>
    ) : null;
  });
}

function Waiting({ event }: { event: HouseholdEvent }) {
  const { householdEvents: words, bankAccounts } = useTexts();
  const me = useMe();
  const isOwn =
    me !== undefined &&
    [event.requestedBy, event.uploadedBy].some((one) => one !== null && isSamePerson(one, me.name));
  return (
    <Alert
      type="warning"
      showIcon
      title={words.waiting(words.kinds[event.happening.kind])}
      description={
        <Flex vertical gap={8}>
          <Facts event={event} />
          <Flex gap={8} align="center" wrap>
            {isOwn ? bankAccounts.needsOther : <Approve event={event} />}
            <ActionButton
              {...(isOwn ? words.withdraw : words.reject)}
              about={words.staysStopped}
              role="clerk"
              reason="required"
              button={{ size: 'small' }}
              run={(reason) =>
                rejectHouseholdEvent({ path: { id: event.id }, body: { reason }, throwOnError: true })
              }
            />
          </Flex>
        </Flex>
      }
    />
  );
}

function Facts({ event }: { event: HouseholdEvent }) {
  const { householdEvents: words, stationHistory } = useTexts();
  const formats = useFormats();
  const { happening, card } = event;
  const owner = event.ownerName ?? stationHistory.noName;
  return (
    <div>
      <div>
        {happening.kind === 'SOLD'
          ? words.sold(happening.formerName ?? owner, happening.newOwner, formats.month(happening.fromMonth))
          : happening.kind === 'DIED'
            ? words.died(owner, happening.newOwner)
            : happening.kind === 'NAME_CORRECTED'
              ? words.corrected(owner, happening.newOwner)
              : words.closed(owner)}
      </div>
      <div>{card === null ? words.noCard : words.card(card.holder, card.lastFour, branchOf(card))}</div>
      <div>{words.filedBy(event.requestedBy, formats.time(event.createTime), event.reason)}</div>
    </div>
  );
}

function Approve({ event }: { event: HouseholdEvent }) {
  const { householdEvents: words, bankAccounts } = useTexts();
  const { id, happening } = event;
  const [opening, setOpening] = useState(0);
  const [accepted, setAccepted] = useState<HouseholdEventPreview['warnings']>([]);
  const preview = useQuery({
    queryKey: ['household event preview', id, opening],
    queryFn: async ({ signal }) =>
      (await previewHouseholdEvent({ path: { id }, body: {}, signal, throwOnError: true })).data,
    enabled: opening > 0,
    staleTime: 'static',
    gcTime: 0,
  });
  const warnings = preview.data?.warnings ?? [];
  const isAccepted = warnings.every((warning) => accepted.includes(warning));
  const number = useWholeNumber(() => revealNewCard({ path: { id }, body: {}, throwOnError: true }));
  const phones = usePhones();
  const lookAgain = () => setOpening(opening + 1);
  return (
    <ActionButton
      role="clerk"
      label={bankAccounts.approve.label}
      title={words.kinds[happening.kind]}
      width={720}
      about={
        <Flex vertical gap={12}>
          <Facts event={event} />
          {event.card === null ? null : (
            <div>
              {bankAccounts.accountNo} {number.shown}
            </div>
          )}
          <Phones phones={phones} />
          <EventPreview query={preview} decisions={happening.kind === 'SOLD' ? happening : null} />
          <OtherRoofs
            roofs={preview.data?.otherRoofs ?? []}
            isDeath={happening.kind === 'DIED'}
            chosen={alsoAtOf(happening)}
          />
          {warnings.map((warning) => (
            <Alert key={warning} type="warning" showIcon title={bankAccounts.warningsAbout[warning]} />
          ))}
          {warnings.length === 0 ? null : (
            <Checkbox
              checked={isAccepted}
              onChange={({ target }) => setAccepted(target.checked ? warnings : [])}
            >
              {bankAccounts.approve.accept}
            </Checkbox>
          )}
          {happening.kind === 'CARD_CLOSED' ? null : event.liftsStop ? words.liftsStop : words.keepsStop}
        </Flex>
      }
      reason="optional"
      ready={preview.data !== undefined && isAccepted && number.isShown && phones.isShown}
      successText={words.done}
      button={{ size: 'small', type: 'primary' }}
      onOpen={() => {
        setAccepted([]);
        number.read();
        phones.read(() => revealEventPhones({ path: { id }, body: {}, throwOnError: true }));
        lookAgain();
      }}
      run={(reason) => {
        const body = { acceptedWarnings: accepted, shown: preview.data!.shown, ...optionalReason(reason) };
        return approveHouseholdEvent({ path: { id }, body, throwOnError: true }).catch((error) => {
          // The shared reload leaves the preview alone, because it must not change unnoticed.
          if (error instanceof RefusedError && error.status < 500) lookAgain();
          throw error;
        });
      }}
    />
  );
}
