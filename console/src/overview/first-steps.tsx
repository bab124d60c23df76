/** The guide on the start page: the steps of the set-up, and then the way to the month's own steps (CON-13). */
import { CheckOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { Button, Card, Flex } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { adviceOnRole } from '../../../src/domain/users/user-words.ts';
import {
  type FirstSteps,
  showBankTemplateOptions,
  showFirstStepsOptions,
  type UserRole,
} from '../api/client.ts';
import { newImportPath, partnerPath } from '../links.ts';
import { CreatePartner } from '../partners/create-partner.tsx';
import { LinkButton } from '../parts/link-button.tsx';
import { ApproveAccounts } from '../payees/approve-accounts.tsx';
import { BankTemplateButton } from '../payments/lists/bank-template.tsx';
import { useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';
import { AddUser } from '../users/users-page.tsx';

const REFRESH_MS = 10_000;
const FOLDED_KEY = 'rooftally.firstStepsFolded';

/** No upload names a partner, because one file may have several. */
const SET_UP = {
  SECOND_CLERK: { role: 'admin', path: '/users' },
  PARTNER: { role: 'admin', path: '/partners' },
  STATIONS: { role: 'operator', path: newImportPath('stations') },
  PAYEES: { role: 'clerk', path: newImportPath('payees') },
  PAYING_ACCOUNTS: { role: 'clerk', path: newImportPath('paying-accounts') },
  TEMPLATES: { role: 'clerk', path: '/bank-accounts?kind=PAYING' },
  ACCOUNT_APPROVAL: { role: 'clerk', path: '/bank-accounts?status=WAITING' },
  OWN_BILLS: { role: 'clerk', path: newImportPath('rent-plans') },
} satisfies Record<string, { role: UserRole; path: string }>;
type SetUpStep = keyof typeof SET_UP;
/** The month's steps stand on the page anyway, so the guide has one entry for all of them. */
type GuideStep = SetUpStep | 'MONTH';

/** The steps are done on other pages and by other people, so the answer is never taken from the cache alone. */
export function useFirstSteps() {
  return useQuery({
    ...showFirstStepsOptions(),
    staleTime: ({ state }) => (state.data?.steps.length === 0 ? Number.POSITIVE_INFINITY : 0),
    refetchInterval: ({ state }) => (state.data?.steps.length === 0 ? false : REFRESH_MS),
  });
}

/** Our own bills may be left out: once a bill is verified, they are not asked for. */
function stepsOf({ steps }: FirstSteps): { code: GuideStep; done: boolean }[] {
  const isVerified = steps.some(({ code, done }) => code === 'VERIFICATION' && done);
  const setUp = steps.filter(
    ({ code, done }) => code in SET_UP && (done || code !== 'OWN_BILLS' || !isVerified),
  );
  return [...(setUp as { code: SetUpStep; done: boolean }[]), { code: 'MONTH', done: false }];
}

export function FirstStepsGuide({ known }: { known: FirstSteps }) {
  const { firstSteps: words } = useTexts();
  // A company whose partners all pay their households themselves never makes a payment.
  const [isFolded, setFolded] = useState(() => localStorage.getItem(FOLDED_KEY) === 'true');
  if (known.steps.length === 0) return null;
  const steps = stepsOf(known);
  const next = steps.find(({ done }) => !done)!.code;
  const toggle = () => {
    localStorage.setItem(FOLDED_KEY, String(!isFolded));
    setFolded(!isFolded);
  };
  return (
    <Card size="small" role="region" aria-label={words.title}>
      <Flex justify="space-between" align="center" gap={12}>
        <h2 className="subtitle">
          {words.title}{' '}
          <span className="soft">
            {words.progress(steps.filter(({ done }) => done).length, steps.length)}
          </span>
        </h2>
        <Button type="link" size="small" aria-expanded={!isFolded} onClick={toggle}>
          {isFolded ? words.unfold : words.fold}
        </Button>
      </Flex>
      {isFolded ? null : (
        <div className="guide">
          <NextStep key={next} code={next} known={known} />
          <ol hidden={next === 'MONTH'}>
            {steps.map(({ code, done }, index) => (
              <li key={code} className="step" aria-current={code === next ? 'step' : undefined}>
                <span className={done ? 'mark done' : 'mark'}>
                  {done ? <CheckOutlined aria-label={words.done} /> : index + 1}
                </span>
                {code === 'MONTH' ? (
                  words.steps[code].name
                ) : (
                  <Link to={SET_UP[code].path}>{words.steps[code].name}</Link>
                )}
              </li>
            ))}
          </ol>
        </div>
      )}
    </Card>
  );
}

function NextStep({ code, known }: { code: GuideStep; known: FirstSteps }) {
  const { firstSteps: words, people } = useTexts();
  const me = useMe();
  const role = code === 'MONTH' ? 'clerk' : SET_UP[code].role;
  const { name, about } = words.steps[code];
  const hasOrder = known.steps.some((step) => step.code === 'ORDER' && step.done);
  return (
    <Flex vertical gap={10} align="start" className="next">
      <h3 className="subtitle">{words.next(name)}</h3>
      <span>{code === 'PARTNER' && known.partnerOrgId !== null ? words.partnerNotPaid : about}</span>
      {code === 'MONTH' || me === undefined ? null : me.roles.includes(role) ? (
        <StepButton code={code} known={known} />
      ) : (
        <strong>
          {people.needsRole(words.thisStep, people.roleNames[role], adviceOnRole(role, me.roles))}
        </strong>
      )}
      {code === 'PARTNER' && known.partnerOrgId === null ? (
        <Link to={SET_UP.STATIONS.path}>{words.partnersOfLedger}</Link>
      ) : null}
      {code === 'PAYING_ACCOUNTS' ? <Link to="/project-companies">{words.accountsByHand}</Link> : null}
      {code === 'OWN_BILLS' ? <Link to={newImportPath('own-bills')}>{words.ownBillsInstead}</Link> : null}
      {code === 'MONTH' && !hasOrder ? (
        <span className="soft facts">
          {words.earlierAbout} <Link to={newImportPath('earlier-payments')}>{words.earlier}</Link>
        </span>
      ) : null}
    </Flex>
  );
}

/** A step that is one dialog is done here, without leaving the page. */
function StepButton({
  code,
  known: { partnerOrgId, payingAccountId },
}: {
  code: SetUpStep;
  known: FirstSteps;
}) {
  const { firstSteps: words } = useTexts();
  const { data: template } = useQuery({
    ...showBankTemplateOptions({ path: { id: payingAccountId ?? '' } }),
    enabled: code === 'TEMPLATES' && payingAccountId !== null,
  });
  if (code === 'SECOND_CLERK') return <AddUser usualRoles={['clerk']} />;
  if (code === 'PARTNER' && partnerOrgId === null) return <CreatePartner staysOnPage />;
  if (code === 'TEMPLATES')
    return (
      template && <BankTemplateButton key={payingAccountId} account={template.payer} isNext size="middle" />
    );
  if (code === 'ACCOUNT_APPROVAL') return <ApproveAccounts otherwise={<strong>{words.otherClerk}</strong>} />;
  return (
    <LinkButton type="primary" to={code === 'PARTNER' ? partnerPath(partnerOrgId!) : SET_UP[code].path}>
      {code === 'PARTNER' ? words.go : words.steps[code].name}
    </LinkButton>
  );
}
