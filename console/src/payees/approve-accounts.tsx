/** The buttons that decide on the waiting accounts of a list, or of a whole import, together (PYE-7, PYE-11). */

import { useMutation, useQuery } from '@tanstack/react-query';
import { App, Checkbox, Flex, Pagination, Progress, Table, type TableProps } from 'antd';
import { memo, type ReactNode, useState } from 'react';
import { Link } from 'react-router';
import {
  ACCOUNT_WARNINGS,
  APPROVED_TOGETHER_MAX,
  extraDetailsOf,
} from '../../../src/domain/payees/bank-account.ts';
import {
  type AccountWarning,
  approveImportedPayees,
  type BankAccount,
  type ImportedPayees,
  type ListBankAccountsData,
  listBankAccountsOptions,
  rejectImportedPayees,
} from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { useFormats } from '../formats.ts';
import { importPath } from '../links.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { StateTag } from '../parts/state-tag.tsx';
import { Phone, Phones } from '../register/owner-phones.tsx';
import { useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';
import { approveListed, loadWaitingAccounts, mayApprove, type WaitingAccounts } from './waiting-accounts.ts';

const PAGE_SIZE = 200;

/** A single account counts as one version. */
type Group = { readonly warnings: readonly AccountWarning[]; readonly versions?: number };

export const waitingOf = ({ groups }: ImportedPayees) => groups.filter(({ status }) => status === 'WAITING');
const countOf = (groups: readonly Group[]) => groups.reduce((sum, { versions = 1 }) => sum + versions, 0);

export function warningsIn(groups: readonly Group[]): { warning: AccountWarning; count: number }[] {
  return ACCOUNT_WARNINGS.map((warning) => ({
    warning,
    count: countOf(groups.filter(({ warnings }) => warnings.includes(warning))),
  })).filter(({ count }) => count > 0);
}

interface Props {
  readonly filters?: ListBankAccountsData['query'];
  /** With these counts, all waiting payees of `filters.importId` are approved, however many they are. */
  readonly ofImport?: ImportedPayees | undefined;
  /** With fewer waiting accounts there is no button. */
  readonly atLeast?: number;
  readonly otherwise?: ReactNode;
}

/** Has no button unless accounts wait that the user may approve. */
export function ApproveAccounts({ filters, ofImport, atLeast = 1, otherwise = null }: Props) {
  const { bankAccounts: words } = useTexts();
  const formats = useFormats();
  const me = useMe();
  const { message } = App.useApp();
  const query = { ...filters, status: 'WAITING', limit: APPROVED_TOGETHER_MAX } as const;
  const { data } = useQuery({ ...listBankAccountsOptions({ query }), staleTime: 0 });
  const userName = me?.name ?? '';
  const [accepted, setAccepted] = useState<AccountWarning[]>([]);
  const [loadedCount, setLoadedCount] = useState(0);
  const [approvedCount, setApprovedCount] = useState(0);
  // The dialog keeps what it loaded at its opening, so that a reload cannot add what the person has not looked at.
  const loading = useMutation({
    mutationFn: (counts: ImportedPayees | undefined) => {
      const importWarnings = counts && warningsIn(waitingOf(counts)).map(({ warning }) => warning);
      return loadWaitingAccounts({ filters, userName, importWarnings }, setLoadedCount);
    },
    gcTime: 0,
  });
  if (data === undefined) return null;
  if (ofImport === undefined && data.items.filter((one) => mayApprove(one, userName)).length < atLeast)
    return otherwise;

  const { data: loaded } = loading;
  const seen = { accounts: loaded?.accounts ?? [], ofImport: loading.variables };
  const groups: readonly Group[] = seen.ofImport === undefined ? seen.accounts : waitingOf(seen.ofImport);
  const isAccepted = ({ warnings }: Group) => warnings.every((warning) => accepted.includes(warning));
  const count = countOf(groups.filter(isAccepted));
  const lastImportId = ofImport === undefined ? data.items.at(-1)?.importId : null;
  const approve = async (reason: string) => {
    if (seen.ofImport !== undefined) {
      const body = { shown: seen.ofImport.shown, acceptedWarnings: accepted, ...optionalReason(reason) };
      return approveImportedPayees({ path: { id: filters!.importId! }, body, throwOnError: true });
    }
    const approved = await approveListed(seen.accounts.filter(isAccepted), reason, setApprovedCount);
    const text = words.together.done(formats.count(approved), formats.count(groups.length - approved));
    return void message[approved === count ? 'success' : 'warning'](text);
  };
  return (
    <ActionButton
      role="clerk"
      label={words.ofImport.approve}
      title={loaded ? words.together.title(formats.count(countOf(groups))) : words.ofImport.approve}
      width={720}
      about={
        loaded === undefined ? (
          loading.isError ? (
            <Refusal error={loading.error} />
          ) : (
            <span role="status">{words.together.loading(formats.count(loadedCount))}</span>
          )
        ) : (
          <Flex vertical gap={12}>
            <span>{words.ofImport.approveAbout}</span>
            <Phones phones={{ all: loaded.phones, error: null }} onlyChanged />
            <Whose {...loaded} />
            {loaded.hasMore && (
              <span className="soft">
                {words.together[ofImport ? 'allWarnings' : 'onlyNewest'](formats.count(seen.accounts.length))}{' '}
                {lastImportId && <Link to={importPath(lastImportId)}>{words.together.wholeImport}</Link>}
              </span>
            )}
            {warningsIn(groups).map(({ warning, count: ofWarning }) => (
              <div key={warning}>
                <Checkbox
                  checked={accepted.includes(warning)}
                  onChange={({ target }) =>
                    setAccepted(
                      target.checked ? [...accepted, warning] : accepted.filter((one) => one !== warning),
                    )
                  }
                >
                  {words.ofImport.accept(words.warnings[warning], formats.count(ofWarning))}
                </Checkbox>
                <div className="soft">{words.warningsAbout[warning]}</div>
              </div>
            ))}
            <strong>
              {words.ofImport.willApprove(formats.count(count), formats.count(countOf(groups) - count))}
            </strong>
            {approvedCount > 0 && approvedCount < count && (
              <Progress
                aria-label={words.ofImport.running(formats.count(approvedCount), formats.count(count))}
                percent={Math.floor((100 * approvedCount) / count)}
              />
            )}
          </Flex>
        )
      }
      reason="optional"
      ready={count > 0 && loading.isSuccess}
      button={{ type: 'primary' }}
      onOpen={() => {
        setAccepted([]);
        setLoadedCount(0);
        setApprovedCount(0);
        loading.mutate(ofImport);
      }}
      run={approve}
    />
  );
}

/** The progress of an approval must not draw these rows again. */
const Whose = memo(function Whose({ accounts, numbers, phones }: WaitingAccounts) {
  const { bankAccounts: words } = useTexts();
  const columns: TableProps<BankAccount>['columns'] = [
    {
      title: words.subject,
      render: (_, one) => (
        <>
          <div>{one.projectCompanyName ?? `${one.platformStationNo} ${one.householdName ?? ''}`}</div>
          {one.warnings.map((warning) => (
            <StateTag key={warning} tone="bad">
              {words.warnings[warning]}
            </StateTag>
          ))}
        </>
      ),
    },
    {
      title: words.accountNo,
      render: (_, { replaces: old, ...one }) => (
        <>
          {one.holder} <span className="figure">{numbers.get(one.id) ?? one.accountNo}</span>
          <div className="soft">
            {[one.bankName, one.bankCode, ...Object.values(extraDetailsOf(one))].join(' ')}
          </div>
          {phones
            .filter(({ accountId, phone }) => accountId === one.id && phone !== null)
            .map((phone) => (
              <Phone key={one.id} one={phone} />
            ))}
          {old && (
            <div className="soft">{words.before(`${old.holder} ${old.accountNo} ${old.bankName}`)}</div>
          )}
        </>
      ),
    },
  ];
  const [page, setPage] = useState(1);
  const rows = accounts.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE);
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <div key={page} tabIndex={0} style={{ maxHeight: '40vh', overflow: 'auto' }}>
        <Table size="small" rowKey="id" pagination={false} columns={columns} dataSource={rows} />
      </div>
      <Pagination
        size="small"
        hideOnSinglePage
        showSizeChanger={false}
        pageSize={PAGE_SIZE}
        total={accounts.length}
        current={page}
        onChange={setPage}
      />
    </>
  );
});

export function RejectAll({
  id,
  counts: { shown, waiting },
  isOwn,
}: {
  id: string;
  counts: ImportedPayees;
  isOwn: boolean;
}) {
  const { ofImport: words } = useTexts().bankAccounts;
  const formats = useFormats();
  const isOperator = useMe()?.roles.includes('operator') ?? false;
  const label = isOwn ? words.withdraw : words.reject;
  return (
    <ActionButton
      role={isOwn && isOperator ? 'operator' : 'clerk'}
      label={label}
      about={words.rejectAbout(formats.count(waiting))}
      reason="required"
      run={(reason) => rejectImportedPayees({ path: { id }, body: { shown, reason }, throwOnError: true })}
    />
  );
}
