/** One ZIP of all batches that nobody has downloaded. Missing payment lists are made first (TRF-12). */
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { Alert, App, Button, Flex, Modal } from 'antd';
import { type ComponentProps, useState } from 'react';
import { Link } from 'react-router';
import { maskedAccount } from '../../../../src/domain/masked.ts';
import { moneyText, sumOf } from '../../../../src/domain/money.ts';
import { ZIP_BATCHES_MAX } from '../../../../src/domain/payments/lists/bank-template.ts';
import {
  type DueBankFiles,
  downloadBatches,
  type PaymentList,
  showBankChecklistOptions,
  showDueBankFiles,
  showDueBankFilesOptions,
} from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { orderPath } from '../../links.ts';
import { Amount } from '../../parts/amount.tsx';
import { LinkButton } from '../../parts/link-button.tsx';
import { Loaded } from '../../parts/loaded.tsx';
import { WithRole } from '../../parts/missing-roles.tsx';
import { Refusal } from '../../parts/refusal.tsx';
import { useLanguage, useTexts } from '../../texts/language.ts';
import { BankTemplateButton } from './bank-template.tsx';
import { AS_FILE, DownloadBankFiles, DownloadButton, DownloadList, save } from './download-bank-files.tsx';
import { ListProgress, makeWholeList } from './payment-list.tsx';

type DueFile = DueBankFiles['files'][number];

const isUnmade = (one: DueFile) => one.listedAmount === null && one.refusal === null;
const isForZip = (one: DueFile) => one.batch !== null && one.refusal === null;
const keyOf = (one: DueFile) => `${one.paymentOrderId}-${one.batch?.batchNo}`;
const amountOf = (files: readonly DueFile[]) => moneyText(sumOf(files.map(({ amount }) => amount)));
const getZip = (files: readonly DueFile[], again: 'true' | 'false') =>
  downloadBatches({ query: { batches: files.map(keyOf).join(), again }, ...AS_FILE });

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
  const files = query.data?.files ?? [];
  const ready = files.filter((one) => isUnmade(one) || isForZip(one));
  const [notes, setNotes] = useState<readonly string[]>([]);
  /** The batches of a ZIP that was asked for. They may count as downloaded, even if it has not arrived. */
  const [asked, setAsked] = useState<readonly DueFile[]>([]);
  const [making, setMaking] = useState<ComponentProps<typeof ListProgress> | null>(null);
  const download = useMutation({
    async mutationFn() {
      const found: string[] = [];
      const made = new Map<string, string>();
      for (const { paymentOrderId, paymentOrderVersionId, orderNo, amount } of ready.filter(isUnmade))
        try {
          const show = (list: PaymentList) => setMaking({ list, approved: amount });
          const { amount: listed } = await makeWholeList(
            show,
            paymentOrderId,
            paymentOrderVersionId,
            language,
          );
          if (listed !== amount)
            found.push(words.leftOff(orderNo, formats.money(amount), formats.money(listed)));
          made.set(paymentOrderId, orderNo);
        } catch (error) {
          found.push(`${orderNo}: ${(error as Error).message}`);
        }
      setMaking(null);
      setNotes([...found]);
      const due = made.size === 0 ? files : (await showDueBankFiles({ throwOnError: true })).data.files;
      for (const [id, orderNo] of made)
        if (!due.some((one) => one.paymentOrderId === id)) found.push(words.taken(orderNo));
      // The shown batches are asked for in any case, so that the server says if another cashier was quicker.
      const added = due.filter((one) => made.has(one.paymentOrderId));
      const wanted = [...ready, ...added].filter(isForZip).slice(0, ZIP_BATCHES_MAX);
      found.push(
        ...new Set(wanted.flatMap(({ batch }) => (batch?.inFenBy ? texts.batches.inFen(batch.inFenBy) : []))),
      );
      setNotes(found);
      setAsked(wanted);
      if (wanted.length === 0) return;
      save(await getZip(wanted, 'false'));
      message.success(words.saved(formats.count(wanted.length), formats.money(amountOf(wanted))));
      if (found.length === 0 && wanted.length === due.length) close();
    },
    onSettled: () => queries.invalidateQueries(),
  });
  const isBusy = download.isPending;
  return (
    <Modal
      open
      title={title}
      width={720}
      okText={words.download(formats.money(amountOf(ready.slice(0, ZIP_BATCHES_MAX))))}
      cancelText={words.close}
      okButtonProps={{ disabled: ready.length === 0 }}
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
        {download.isError && asked.length > 0 ? (
          <Flex gap={8} align="center" wrap>
            {words.notArrived}
            <DownloadButton label={words.repeat} get={(again) => getZip(asked, again)} />
          </Flex>
        ) : null}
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

function Files({ title, files }: { title: string; files: readonly DueFile[] }) {
  const { dueFiles: words, batches, paymentList } = useTexts();
  return files.length === 0 ? null : (
    <>
      <div>{title}</div>
      {files.map((one) => {
        const { paymentOrderId: orderId, batch, refusal } = one;
        const isList = batch === null && one.listedAmount !== null && refusal === null;
        return (
          <div key={keyOf(one)} className="entry">
            <Link to={orderPath(orderId)}>
              {[one.orderNo, one.partnerName, batch && batches.batchNo(batch.batchNo, batch.payeeBanks)]
                .filter(Boolean)
                .join(' · ')}
            </Link>
            <Amount value={one.amount} />
            <div className="soft">
              {batch && (
                <span>
                  {batch.payingAccount.holder} {maskedAccount(batch.payingAccount.lastFour)}
                </span>
              )}
              <span>{isList ? words.byList : refusal}</span>
              {isList ? <DownloadList orderId={orderId} label={paymentList.download} size="small" /> : null}
              {batch === null || refusal === null ? null : batch.hasTemplate ? (
                <DownloadBankFiles orderId={orderId} batchNo={batch.batchNo} size="small" />
              ) : (
                <BankTemplateButton account={batch.payingAccount} isNext />
              )}
            </div>
          </div>
        );
      })}
    </>
  );
}
