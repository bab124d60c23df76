/** The notice and the buttons of a station's payment stop (AUD-5). */

import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { changePaymentStop, listPaymentStopsOptions } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { ActionButton } from '../../parts/action-button.tsx';
import { useTexts } from '../../texts/language.ts';

interface OfStation {
  readonly platformStationId: string;
}

const useStops = (platformStationId: string) =>
  useQuery(listPaymentStopsOptions({ query: { platformStationId } })).data?.items;

export function StopButton({ platformStationId }: OfStation) {
  return useStops(platformStationId)?.length === 0 ? (
    <ChangeStop platformStationId={platformStationId} stopped />
  ) : null;
}

export function StopNotice({ platformStationId }: OfStation) {
  const { stops: words } = useTexts();
  const formats = useFormats();
  const stop = useStops(platformStationId)?.[0];
  if (stop === undefined) return null;
  return (
    <Alert
      type="warning"
      showIcon
      title={words.notice(stop.stoppedBy, formats.time(stop.createTime))}
      description={stop.reason}
      action={<ChangeStop platformStationId={platformStationId} stopped={false} />}
    />
  );
}

export function ChangeStop({ platformStationId: id, stopped }: OfStation & { readonly stopped: boolean }) {
  const { stops: words } = useTexts();
  return (
    <ActionButton
      role="clerk"
      {...(stopped ? words.stop : words.lift)}
      reason="required"
      button={{ size: 'small' }}
      run={(reason) => changePaymentStop({ path: { id }, body: { stopped, reason } })}
    />
  );
}
