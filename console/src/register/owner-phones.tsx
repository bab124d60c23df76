/** In the approval of a card: the owner's phone number, and its changes since the last approved card (REG-8). */
import { useMutation } from '@tanstack/react-query';
import { Alert, Flex } from 'antd';
import type { OwnerPhone, OwnerPhones } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { Refusal } from '../parts/refusal.tsx';
import { useTexts } from '../texts/language.ts';

/** Reads the numbers when a dialog opens, which the audit log records. No cache keeps them after the page is left. */
export function usePhones() {
  const { data, error, mutate, isSuccess } = useMutation({
    mutationFn: (reveal: () => Promise<{ data: OwnerPhones }>) => reveal(),
    gcTime: 0,
  });
  return { all: data?.data.phones ?? [], error, isShown: isSuccess, read: mutate };
}

/** @param onlyChanged for a dialog whose table has the other numbers */
export function Phones({
  phones,
  onlyChanged,
}: {
  phones: Pick<ReturnType<typeof usePhones>, 'all' | 'error'>;
  onlyChanged?: true;
}) {
  const { phone: words } = useTexts().register;
  const linesOf = (areChanged: boolean) =>
    [...phones.all.entries()]
      .filter(([, { isChanged }]) => isChanged === areChanged)
      .map(([at, one]) => <Phone key={at} one={one} withStation={onlyChanged} />);
  const changed = linesOf(true);
  return (
    <>
      <Refusal error={phones.error} />
      {changed.length > 0 && (
        <Alert
          type="warning"
          showIcon
          title={words.changed}
          description={
            <Flex vertical gap={8} tabIndex={0} style={{ maxHeight: '30vh', overflow: 'auto' }}>
              {changed}
            </Flex>
          }
        />
      )}
      {onlyChanged ? null : linesOf(false)}
    </>
  );
}

export function Phone({ one, withStation }: { one: OwnerPhone; withStation?: true | undefined }) {
  const {
    register: { phone: words },
    stationHistory,
  } = useTexts();
  const formats = useFormats();
  return (
    <div>
      {withStation && `${one.platformStationNo} `}
      {words.of(one.householdName || stationHistory.noName)}{' '}
      <strong className="figure">{one.phone ?? words.none}</strong>
      {one.changes.map(({ before, formerName, after, source, enteredBy, createTime }) => (
        <div key={`${createTime} ${after}`} className="soft">
          {!formerName && !before && after
            ? words.first(after, enteredBy, words.sources[source])
            : words.change(
                `${formerName ?? ''} ${before ?? words.none}`.trim(),
                after ?? words.none,
                enteredBy,
                words.sources[source],
              )}{' '}
          · {formats.time(createTime)}
        </div>
      ))}
    </div>
  );
}
