/** The link from a household's month to the bank results of that month. */
import { useMutation } from '@tanstack/react-query';
import { Button } from 'antd';
import { useNavigate } from 'react-router';
import { createStationSelectionMutation, type StationMonths } from '../../api/client.ts';
import { bankResultsPath } from '../../links.ts';
import { Refusal } from '../../parts/refusal.tsx';
import { useTexts } from '../../texts/language.ts';

export function BankResultsOfMonth({ station, month }: { station: StationMonths['station']; month: string }) {
  const { bankResults: words } = useTexts();
  const navigate = useNavigate();
  // The list of bank results can filter by station only through a "station selection", a saved list of station numbers.
  // So a selection with this one station is saved first.
  const select = useMutation({
    ...createStationSelectionMutation(),
    onSuccess: ({ stationSelection }) =>
      navigate(bankResultsPath({ stationSelection, billYearMonth: month })),
  });
  return (
    <div>
      <Button
        type="link"
        size="small"
        loading={select.isPending}
        onClick={() => select.mutate({ body: { text: station.partnerStationNo } })}
      >
        {words.title}
      </Button>{' '}
      <Refusal error={select.error} />
    </div>
  );
}
