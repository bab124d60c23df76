/** Warns while a person types a station number that resembles an existing one (IMP-11). */
import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { checkOwnStationNumber } from '../api/client.ts';
import { useDebounced } from '../shell/use-found.ts';
import { useLanguage } from '../texts/language.ts';

export function SimilarStations({ stationNo }: { stationNo: string }) {
  const { language } = useLanguage();
  const platformStationNo = useDebounced(stationNo.trim());
  const { data } = useQuery({
    queryKey: ['similar stations', platformStationNo, language],
    queryFn: async ({ signal }) =>
      (await checkOwnStationNumber({ body: { platformStationNo }, signal, throwOnError: true })).data,
    enabled: platformStationNo !== '',
    gcTime: 0,
  });
  return data?.warnings.map((warning) => <Alert key={warning} type="warning" showIcon title={warning} />);
}
