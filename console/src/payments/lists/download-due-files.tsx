/**
 * One ZIP of all batches that nobody has downloaded. Missing payment lists are made first. The dialog downloads only
 * files whose sum it has shown (TRF-12).
 */
import {
  type UseQueryResult,
  useMutation,
  useQueries,
  useQuery,
  useQueryClient,
} from '@tanstack/react-query';
import { Alert, App, Button, Flex, Modal } from 'antd';
import { type ComponentProps, Fragment, useState } from 'react';
import { Link } from 'react-router';
import { maskedAccount } from '../../../../src/domain/masked.ts';
import { moneyText, sumOf } from '../../../../src/domain/money.ts';
import { ZIP_BATCHES_MAX } from '../../../../src/domain/payments/lists/bank-template.ts';
import {
  type DueBankFiles,
  downloadBatches,
  type ListPreview,
  type PaymentList,
  showBankChecklistOptions,
  showDueBankFiles,
  showDueBankFilesOptions,
} from '../../api/client.ts';
import { RefusedError } from '../../api/refused-error.ts';
import { saveFile } from '../../api/save-file.ts';
import { useFormats } from '../../formats.ts';
import { orderPath } from '../../links.ts';
import { Amount } from '../../parts/amount.tsx';
import { LinkButton } from '../../parts/link-button.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { WithRole } from '../../parts/missing-roles.tsx';
import { Refusal } from '../../parts/refusal.tsx';
import { useLanguage, useTexts } from '../../texts/language.ts';
import { GapQuestion, useOpenGap } from '../hold/gap-question.tsx';
import { BankTemplateButton } from './bank-template.tsx';
import {
  AS_FILE,
  type Confirmation,
  DownloadBankFiles,
  DownloadButton,
  DownloadList,
} from './download-bank-files.tsx';
import { hasPreviewedBills, LeftOutBills, listPreviewOptions } from './list-preview.tsx';
import { ListProgress, makeWholeList } from './payment-list.tsx';

/** An order whose list is still to be made has its preview. */
type DueFile = DueBankFiles['files'][number] & { readonly preview?: UseQueryResult<ListPreview, unknown> };

const isUnmade = (one: DueFile) => one.listedAmount === null && one.refusal === null;
const isForZip = (one: DueFile) => one.batch !== null && one.refusal === null;
const keyOf = (one: DueFile) => `${one.paymentOrderId}-${one.batch?.batchNo}`;
const totalOf = (amounts: readonly string[]) => moneyText(sumOf(amounts));
const amountOf = (files: readonly DueFile[]) => totalOf(files.map(({ amount }) => amount));
const zipPartOf = (files: readonly DueFile[]) => files.filter(isForZip).slice(0, ZIP_BATCHES_MAX);
const getZip = (files: readonly DueFile[], confirmed: Confirmation = {}) =>
  downloadBatches({ query: { batches: files.map(keyOf).join(), ...confirmed }, ...AS_FILE });

const overlap = (files: readonly DueFile[], others: readonly DueFile[]) =>
  files.some((one) => others.some((other) => keyOf(other) === keyOf(one)));

/** The server records all batches of a ZIP or none. So a refusal, or a batch that is still due, proves that none counts. */
async function mayCountAsDownloaded(files: readonly DueFile[], error: unknown): Promise<boolean> {
  if (error instanceof RefusedError && error.status < 500) return false;
  const due = await showDueBankFiles({ throwOnError: true }).catch(() => null);
  return due === null || !overlap(files, due.data.files);
}

export function DownloadDueFiles(props: { label: string; type: 'primary' | 'default'; isHidden: boolean }) {
  const { label, type, isHidden } = props;
  const [isOpen, setOpen] = useState(false);
  const { checklist } = useTexts();
  const downloaded = useQuery(showBankChecklistOptions());
  return (
    <>
      {downloaded.data?.files.length ? (
        <LinkButton type="link" to="/bank-checklist">
          {checklist.link}
        </LinkButton>
      ) : null}
      {isHidden ? null : (
        <WithRole role="clerk" orRole="cashier" label={label}>
          <Button type={type} onClick={() => setOpen(true)}>
            {label}
          </Button>
        </WithRole>
      )}
      {isOpen ? <Dialog title={label} close={() => setOpen(false)} /> : null}
    </>
  );
}

function Dialog({ title, close }: { title: string; close: () => void }) {
  const { language, texts } = useLanguage();
  const { dueFiles: words } = texts;
  const formats = useFormats();
  const { message } = App.useApp();
  const queries = useQueryClient();
  const query = useQuery({ ...showDueBankFilesOptions(), gcTime: 0 });
  /** Why the list of an order could not be made. The next click then goes on without that order. */
  const [failures, setFailures] = useState<Readonly<Record<string, string>>>({});
  const files = usePreviews(
    (query.data?.files ?? []).map((one) =>
      isUnmade(one) ? { ...one, refusal: failures[one.paymentOrderId] ?? null } : one,
    ),
  );
  const ready = files.filter((one) => isUnmade(one) || isForZip(one));
  const isChecking = ready.some(({ preview }) => preview?.isPending);
  const zipAmount = totalOf([
    amountOf(zipPartOf(ready)),
    ...ready.flatMap(({ preview }) => preview?.data?.bankFileAmount ?? []),
  ]);
  const [notes, setNotes] = useState<readonly string[]>([]);
  /** The batches of a ZIP that has not arrived, although they may count as downloaded. */
  const [lost, setLost] = useState<readonly DueFile[]>([]);
  const [making, setMaking] = useState<ComponentProps<typeof ListProgress> | null>(null);
  const figuresOf = (zip: readonly DueFile[]) =>
    [formats.count(zip.length), formats.money(amountOf(zip))] as const;

  /** @returns the orders that have got their list, and a note for each list that differs from its preview */
  async function makeLists(): Promise<{ made: DueFile[]; changes: string[] }> {
    const lists = new Map<DueFile, PaymentList>();
    for (const one of ready.filter(isUnmade))
      try {
        const show = (list: PaymentList) => setMaking({ list, approved: one.amount });
        lists.set(one, await makeWholeList(show, one.paymentOrderId, one.paymentOrderVersionId, language));
      } catch (error) {
        setFailures((before) => ({ ...before, [one.paymentOrderId]: (error as Error).message }));
      }
    setMaking(null);
    const changes: string[] = [];
    for (const [{ paymentOrderId, orderNo, amount, preview }, list] of lists)
      if (list.amount !== amount)
        changes.push(words.listChanged(orderNo, formats.money(amount), formats.money(list.amount)));
      else if (preview?.data && !(await hasPreviewedBills(paymentOrderId, list, preview.data)))
        changes.push(words.billsChanged(orderNo));
    return { made: [...lists.keys()], changes };
  }

  const download = useMutation({
    async mutationFn() {
      setNotes([]);
      const { made, changes } = await makeLists();
      setNotes(changes);
      const due = made.length === 0 ? files : (await showDueBankFiles({ throwOnError: true })).data.files;
      const taken = made.filter((order) => !due.some((one) => one.paymentOrderId === order.paymentOrderId));
      const found = [...changes, ...taken.map(({ orderNo }) => words.taken(orderNo))];
      // The shown batches are asked for in any case, so that the server says if another cashier was quicker.
      const added = due.filter((one) => made.some((order) => order.paymentOrderId === one.paymentOrderId));
      const wanted = zipPartOf([...ready, ...added]);
      if (amountOf(wanted) !== zipAmount)
        return setNotes([
          ...found,
          words.zipChanged(formats.money(zipAmount), formats.money(amountOf(wanted))),
        ]);
      if (wanted.length === 0) return setNotes(found);
      if (changes.length > 0) return setNotes([...found, words.notDownloaded]);
      found.push(
        ...new Set(wanted.flatMap(({ batch }) => (batch?.inFenBy ? texts.batches.inFen(batch.inFenBy) : []))),
      );
      setNotes(found);
      try {
        saveFile(await getZip(wanted));
      } catch (error) {
        if (await mayCountAsDownloaded(wanted, error)) setLost(wanted);
        else setNotes([...found, words.notDownloaded]);
        throw error;
      }
      message.success(words.saved(...figuresOf(wanted)));
      const stillLost = overlap(lost, wanted) ? [] : lost;
      setLost(stillLost);
      if (found.length + stillLost.length === 0 && wanted.length === due.length) close();
    },
    onSettled: () => queries.invalidateQueries(),
  });
  const isBusy = download.isPending;
  const gap = useOpenGap();
  if (gap !== null && !isBusy)
    return (
      <Modal open title={title} width={720} footer={null} mask={{ closable: false }} onCancel={close}>
        <GapQuestion />
      </Modal>
    );
  return (
    <Modal
      open
      title={title}
      width={720}
      okText={
        isChecking
          ? title
          : zipAmount === '0.00' && ready.length > 0
            ? words.makeLists(formats.money(amountOf(ready)))
            : words.download(formats.money(zipAmount))
      }
      cancelText={words.close}
      okButtonProps={{ disabled: ready.length === 0 || isChecking }}
      cancelButtonProps={{ disabled: isBusy }}
      confirmLoading={isBusy}
      closable={!isBusy}
      keyboard={!isBusy}
      mask={{ closable: false }}
      onOk={({ detail: clicks }) => clicks > 1 || download.mutate()}
      onCancel={close}
    >
      {making === null ? null : <ListProgress {...making} />}
      <Flex vertical gap={10}>
        {notes.map((note) => (
          <Alert key={note} type="warning" showIcon title={note} />
        ))}
        <Refusal error={download.error} />
        {lost.length === 0 || isBusy ? null : (
          <Flex gap={8} align="center" wrap>
            {words.notArrived}
            <DownloadButton
              label={words.repeat(formats.money(amountOf(lost)))}
              summary={words.zipHas(...figuresOf(lost))}
              get={(confirmed) => getZip(lost, confirmed)}
              onSaved={() => {
                message.success(words.saved(...figuresOf(lost)));
                setLost([]);
                download.reset();
              }}
            />
          </Flex>
        )}
        <Loaded query={query}>
          {() => (
            <>
              {files.length === 0 ? words.none : null}
              <Files
                title={ready.some(isUnmade) ? `${words.about} ${words.makesLists}` : words.about}
                files={ready}
              />
              {ready.length === 0 ? null : <div>{words.checklist}</div>}
              <Files title={words.leftOut} files={files.filter((one) => !ready.includes(one))} />
            </>
          )}
        </Loaded>
      </Flex>
    </Modal>
  );
}

/** Gives each order without a list its preview, and the amount that the list will have. */
function usePreviews(files: readonly DueFile[]): DueFile[] {
  const unmade = files.filter(isUnmade);
  const previews = useQueries({ queries: unmade.map((one) => listPreviewOptions(one.paymentOrderId)) });
  return files.map((one) => {
    const preview = previews[unmade.indexOf(one)];
    return preview === undefined ? one : { ...one, preview, amount: preview.data?.amount ?? one.amount };
  });
}

function Files({ title, files }: { title: string; files: readonly DueFile[] }) {
  const { dueFiles: words, batches, paymentList, listPreview } = useTexts();
  const formats = useFormats();
  return files.length === 0 ? null : (
    <>
      <div>{title}</div>
      {files.map((one) => {
        const { paymentOrderId: orderId, batch, refusal, preview } = one;
        const outsideZip = sumOf([preview?.data?.amount ?? '0']).minus(preview?.data?.bankFileAmount ?? 0);
        const isList = batch === null && one.listedAmount !== null;
        return (
          <Fragment key={keyOf(one)}>
            <div className="entry">
              <Link to={orderPath(orderId)}>
                {[one.orderNo, one.partnerName, batch && batches.batchNo(batch.batchNo, batch.payeeBanks)]
                  .filter(Boolean)
                  .join(' · ')}
              </Link>
              {preview?.isPending ? null : <Amount value={one.amount} />}
              <div className="soft">
                {batch && (
                  <span>
                    {batch.payingAccount.holder} {maskedAccount(batch.payingAccount.lastFour)}
                  </span>
                )}
                <span>{refusal ?? (isList ? words.byList : null)}</span>
                {outsideZip.isZero() ? null : (
                  <span>{words.outsideZip(formats.money(moneyText(outsideZip)))}</span>
                )}
                {isList ? <DownloadList orderId={orderId} label={paymentList.download} size="small" /> : null}
                {batch === null || refusal === null ? null : batch.hasTemplate ? (
                  <DownloadBankFiles orderId={orderId} batchNo={batch.batchNo} size="small" />
                ) : (
                  <BankTemplateButton account={batch.payingAccount} isNext />
                )}
              </div>
            </div>
            {preview && <LeftOutBills orderId={orderId} query={preview} advice={listPreview.afterApproval} />}
          </Fragment>
        );
      })}
    </>
  );
}
