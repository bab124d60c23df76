/** The cashier's printable checklist: the bank files of one day, by paying account (TRF-20). */
import { PrinterOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { Button, Empty, Select } from 'antd';
import { moneyText, sumOf } from '../../../../src/domain/money.ts';
import { shanghaiTime } from '../../../../src/domain/month.ts';
import { type BankChecklist, showBankChecklistOptions } from '../../api/client.ts';
import { useFilters } from '../../filters.ts';
import { useFormats } from '../../formats.ts';
import { Amount } from '../../parts/amount.tsx';
import { LinkButton } from '../../parts/link-button.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { Page } from '../../parts/page.tsx';
import { usePaper } from '../../parts/use-paper.ts';
import { useTexts } from '../../texts/language.ts';
import { accountText } from '../accounts/kept-accounts.tsx';
import '../../parts/sheet.css';

type Files = BankChecklist['files'];

const dayOf = ({ batch }: Files[number]) => shanghaiTime(batch.downloadTime!).slice(0, 10);
const transfersOf = (files: Files) => files.reduce((sum, { batch }) => sum + batch.transferCount, 0);
const amountOf = (files: Files) => moneyText(sumOf(files.map(({ batch }) => batch.amount)));

export function ChecklistPage() {
  const { checklist: words, auditing } = useTexts();
  const query = useQuery({ ...showBankChecklistOptions(), gcTime: 0 });
  const [filters, change] = useFilters(['day']);
  const days = [...new Set(query.data?.files.map(dayOf))].sort().reverse();
  const day = days.find((one) => one === filters.day) ?? days[0];
  return (
    <Page title={words.title} actions={<LinkButton to="/today">{auditing.page.toToday}</LinkButton>}>
      <Loaded query={query}>
        {({ files }) =>
          day === undefined ? (
            <Empty description={words.empty} image={Empty.PRESENTED_IMAGE_SIMPLE} />
          ) : (
            <>
              <div className="filters">
                <Select
                  aria-label={words.day}
                  value={day}
                  options={days.map((value) => ({ value, label: value }))}
                  onChange={(chosen) => change({ day: chosen })}
                />
                <Button type="primary" icon={<PrinterOutlined aria-hidden />} onClick={() => window.print()}>
                  {words.print}
                </Button>
              </div>
              <Sheet title={words.ofDay(day)} files={files.filter((one) => dayOf(one) === day)} />
            </>
          )
        }
      </Loaded>
    </Page>
  );
}

function Sheet({ title, files }: { title: string; files: Files }) {
  const { checklist: words } = useTexts();
  const formats = useFormats();
  usePaper('printersOwn');
  const accounts = [...Map.groupBy(files, ({ folder, batch }) => folder + batch.projectCompanyId)].sort(
    ([one], [other]) => one.localeCompare(other, 'zh', { numeric: true }),
  );
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard
    <section className="sheet checklist" aria-label={title} tabIndex={0}>
      <h2>{title}</h2>
      <p>
        <strong>
          {words.total(
            formats.count(accounts.length),
            formats.count(files.length),
            formats.count(transfersOf(files)),
            formats.money(amountOf(files)),
          )}
        </strong>
      </p>
      <p>{words.about}</p>
      <table>
        <thead>
          <tr>
            {words.columns.map((heading) => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        {accounts.map(([key, own]) => (
          <AccountRows key={key} files={own} />
        ))}
      </table>
      <p>{words.signatures}</p>
    </section>
  );
}

function AccountRows({ files }: { files: Files }) {
  const { checklist: words, batches } = useTexts();
  const formats = useFormats();
  const { payingAccount } = files[0]!.batch;
  return (
    <tbody>
      <tr>
        <th scope="rowgroup">
          {payingAccount.holder} · {accountText(payingAccount)} · {words.files(formats.count(files.length))}
        </th>
        <td>
          <strong>{formats.count(transfersOf(files))}</strong>
        </td>
        <td>
          <Amount value={amountOf(files)} strong />
        </td>
      </tr>
      {files.map(({ name, partnerName, batch }) => (
        <tr key={name}>
          <td className="to-tick">
            {name}
            <div className="soft">
              {partnerName} ·{' '}
              {batches.downloaded(batch.downloadedBy!, formats.time(batch.downloadTime!), batch.downloads)}
            </div>
            {batch.inFenBy === null ? null : <strong>{batches.inFen(batch.inFenBy)}</strong>}
          </td>
          <td>{formats.count(batch.transferCount)}</td>
          <td>
            <Amount value={batch.amount} />
          </td>
        </tr>
      ))}
    </tbody>
  );
}
