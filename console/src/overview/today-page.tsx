/** The start page: four figures, the steps and the inbox for all months, and the bills of the latest months. */

import { Button } from 'antd';
import { useState } from 'react';
import type { Today } from '../api/client.ts';
import { BackupNotices } from '../backups/backup-notices.tsx';
import { useFilters } from '../filters.ts';
import { useFormats } from '../formats.ts';
import { Loaded } from '../parts/loaded.tsx';
import { Page } from '../parts/page.tsx';
import { PauseNotice } from '../tasks/pause-notice.tsx';
import { useTexts } from '../texts/language.ts';
import { useIsOnlyCashier } from '../use-has-role.ts';
import { DiskNotice } from './disk-notice.tsx';
import { FirstStepsGuide, useFirstSteps } from './first-steps.tsx';
import { Inbox } from './inbox.tsx';
import { FourFigures, OwedByReason } from './money-now.tsx';
import { MonthSteps } from './month-steps.tsx';
import { PartnerBills } from './partner-bills.tsx';
import { TwelveMonths } from './twelve-months.tsx';
import { useToday } from './use-today.ts';

export function TodayPage() {
  const { shell } = useTexts();
  const [filters] = useFilters(['month']);
  const query = useToday(filters);
  const { data } = query;
  const firstSteps = useFirstSteps();
  return (
    <Page title={shell.today} about={data && <CountedAt answer={data} />}>
      <DiskNotice />
      <BackupNotices />
      {firstSteps.data === undefined ? null : <FirstStepsGuide known={firstSteps.data} />}
      <Loaded query={query}>{(answer) => <Overview answer={answer} />}</Loaded>
    </Page>
  );
}

/** With many stations, the other months are counted less often than the shown one. */
function CountedAt({ answer }: { answer: Today }) {
  const { today, states } = useTexts();
  const formats = useFormats();
  const [oldest] = [answer, ...answer.months, ...answer.otherMonths].map(({ asOf }) => asOf).sort();
  const [shown, others] = [formats.time(answer.asOf), formats.time(oldest!)];
  return shown === others ? states.asOf(shown) : today.asOfBoth(shown, others);
}

function Overview({ answer }: { answer: Today }) {
  const { shell } = useTexts();
  const [isUnfolded, setUnfolded] = useState(false);
  // A cashier has nothing to do with the months' bills.
  const isFolded = useIsOnlyCashier() && !isUnfolded;
  return (
    <>
      <PauseNotice />
      <FourFigures answer={answer} />
      <div className="today">
        <div>
          <MonthSteps answer={answer} />
          {isFolded ? (
            <div>
              <Button type="text" size="small" onClick={() => setUnfolded(true)}>
                {shell.moreViews}
              </Button>
            </div>
          ) : (
            <TwelveMonths answer={answer} />
          )}
        </div>
        <div>
          <Inbox answer={answer} />
          <OwedByReason />
          {isFolded ? null : <PartnerBills answer={answer} />}
        </div>
      </div>
    </>
  );
}
