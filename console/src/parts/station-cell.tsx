import { Link } from 'react-router';
import { stationPath } from '../links.ts';

interface StationCellProps {
  /** The id of the station mapping. Without a mapping, there is no page to link to. */
  readonly stationId: string | null;
  readonly householdName: string | null;
  readonly partnerStationNo: string | null;
  readonly platformStationNo?: string | null;
  /** The month that the link opens. */
  readonly month?: string;
}

/** The household's name, as a link to the station's page, with the station's number below. */
export function StationCell({
  stationId,
  householdName,
  partnerStationNo,
  platformStationNo,
  month,
}: StationCellProps) {
  const number = partnerStationNo ?? platformStationNo ?? '–';
  const name = householdName ?? number;
  return (
    <div>
      {stationId === null ? name : <Link to={stationPath(stationId, month)}>{name}</Link>}
      {householdName === null ? null : <div className="soft">{number}</div>}
    </div>
  );
}
