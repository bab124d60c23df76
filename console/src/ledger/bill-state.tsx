/** A bill's one state, with its reason and the link to the cure. Every page shows them in the same way (OBS-2). */
import { Tag } from 'antd';
import { Link } from 'react-router';
import { type BillState, showsReason } from '../../../src/domain/obstacles/bill-state.ts';
import { OBSTACLES, type ObstacleCode } from '../../../src/domain/obstacles/obstacles.ts';
import { roofPath, withQuery } from '../links.ts';
import { useLanguage, useTexts } from '../texts/language.ts';

export function BillStateTag({ state }: { state: BillState }) {
  return (
    <Tag className={`bill-state ${state}`} variant="filled">
      {useTexts().billStates[state]}
    </Tag>
  );
}

interface StatedBill {
  readonly state: BillState;
  readonly obstacles: readonly ObstacleCode[];
  readonly platformStationId?: string | null;
}

export function StateAndReasons({ state, obstacles, platformStationId = null }: StatedBill) {
  return (
    <>
      <BillStateTag state={state} />
      <Reasons obstacles={obstacles} platformStationId={platformStationId} />
    </>
  );
}

/** Also for a bill that is being paid, because a stop or a held account may have arisen since. */
export function Reasons({ obstacles, platformStationId = null }: Omit<StatedBill, 'state'>) {
  const words = useTexts().obstacles;
  return obstacles
    .filter((code) => showsReason(OBSTACLES[code].state))
    .map((code) => (
      <div key={code} className="soft marks">
        {words[code]} <CureLink obstacle={code} platformStationId={platformStationId} />
      </div>
    ));
}

/** @param platformStationId set for a single bill */
export function CureLink({
  obstacle,
  platformStationId = null,
}: {
  obstacle: ObstacleCode;
  platformStationId?: string | null;
}) {
  const { language } = useLanguage();
  const { cure } = OBSTACLES[obstacle];
  if (cure?.page === undefined) return null;
  const isOfStation = platformStationId !== null && cure.tab !== undefined;
  return (
    <Link to={isOfStation ? withQuery(roofPath(platformStationId), { view: cure.tab }) : cure.page}>
      {cure.words[language]}
    </Link>
  );
}
