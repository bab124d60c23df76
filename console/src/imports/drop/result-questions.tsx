/** Asks once for all result files of an upload: the columns and codes of each bank, and whether to hold accounts (IMP-53). */
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { Alert, Button, Card, Radio } from 'antd';
import { type ReactNode, useState } from 'react';
import { UNEXPLAINED_CODE } from '../../../../src/domain/imports/presets.ts';
import { isAboutWord } from '../../../../src/domain/imports/question.ts';
import { HOLD_QUESTIONS, isAboutHold } from '../../../../src/domain/payments/results/blamed-account.ts';
import type { CheckImportData, Import, ImportKind } from '../../api/client.ts';
import { useFormats } from '../../formats.ts';
import { Refusal } from '../../parts/refusal.tsx';
import { StateTag } from '../../parts/state-tag.tsx';
import { useTexts } from '../../texts/language.ts';
import { useHasRole } from '../../use-has-role.ts';
import { changeDrafts, useUnsentAnswers } from '../drafts.ts';
import { Headings } from '../headings.tsx';
import { lacksColumn } from '../preview.ts';
import { QuestionItems } from '../review/question-items.tsx';
import { checkOpenFiles } from '../use-check-again.ts';
import { BlamedAccounts, useBlamedRows } from './blamed-accounts.tsx';
import { recogniseWaitingFiles } from './dropped-files.ts';

/** A statement such as "all rows were paid" is made for one file only, so it cannot be sent from here. */
type SharedChoices = Pick<NonNullable<CheckImportData['body']>, 'columns'>;

interface GroupProps {
  readonly files: readonly Import[];
  readonly isBusy: boolean;
}

type Send = (files: readonly Import[], body: SharedChoices) => void;

const isAboutLayout = (code: string) => isAboutWord(code) || code === UNEXPLAINED_CODE;

/** The file with only the questions that it asks on its own. */
export function withoutSharedQuestions(one: Import): Import {
  if (one.kind !== 'results') return one;
  return {
    ...one,
    questions: one.questions.filter(({ code }) => !isAboutHold(code) && !isAboutLayout(code)),
  };
}

const asking = (files: readonly Import[], code: string) =>
  files.filter(({ questions }) => questions.some((question) => question.code === code));

/** A file whose bank is not known shares its choices with the files of its partner (IMP-3). */
const layoutOf = ({ bankLayout, partnerOrgId, columns }: Import) =>
  JSON.stringify([bankLayout ?? partnerOrgId, columns.map(({ heading }) => heading)]);

export function ResultQuestions({ files, kind, isBusy }: GroupProps & { kind: ImportKind }) {
  const { drop: words } = useTexts();
  const mayAssign = useHasRole(kind.role);
  const queries = useQueryClient();
  const check = useMutation({
    mutationFn: async ({ some, body }: { some: readonly Import[]; body: SharedChoices }) => {
      await checkOpenFiles(some, body);
      recogniseWaitingFiles();
    },
    onSettled: () => queries.invalidateQueries(),
  });
  const send: Send = (some, body) => check.mutate({ some, body });
  const layouts = [...new Set(files.map(layoutOf))]
    .map((key) => ({ key, own: files.filter((one) => layoutOf(one) === key) }))
    .filter(({ own }) => mayAssign || own.some(asksAboutLayout));
  if (layouts.length === 0 && HOLD_QUESTIONS.every(({ code }) => asking(files, code).length === 0))
    return null;
  return (
    <Card size="small" role="region" aria-label={words.allResults}>
      <h2 className="subtitle">{words.allResults}</h2>
      <ul className="questions">
        {layouts.map(({ key, own }) => (
          <Layout key={key} files={own} kind={kind} isBusy={isBusy} send={send} />
        ))}
        {HOLD_QUESTIONS.map(({ code }) => (
          <HoldQuestion key={code} code={code} files={asking(files, code)} kind={kind} isBusy={isBusy} />
        ))}
      </ul>
      <Refusal error={check.error} />
    </Card>
  );
}

function HoldQuestion({ code, files, kind, isBusy }: GroupProps & { code: string; kind: ImportKind }) {
  const blamed = useBlamedRows(files, code);
  return files.length === 0 ? null : (
    <SharedQuestion code={code} files={files} isBusy={isBusy || !blamed.isLoaded}>
      <BlamedAccounts {...blamed} code={code} kind={kind} />
    </SharedQuestion>
  );
}

const lacksDates = ({ refusals, columns }: Import) =>
  refusals.some(({ code }) => code === 'RESULT_MAY_BE_OLD') &&
  !columns.some(({ name }) => name === 'paidTime');

const asksAboutLayout = (one: Import) =>
  lacksColumn(one) || lacksDates(one) || one.questions.some(({ code }) => isAboutLayout(code));

/** The columns and codes of the files that have the same bank and headings. */
function Layout({ files, kind, isBusy, send }: GroupProps & { kind: ImportKind; send: Send }) {
  const { drop: words } = useTexts();
  const first = files[0]!;
  // A cashier sees the values of unread columns masked, so the choice passes to a clerk (USR-21).
  const mayAssign = useHasRole(kind.role);
  const isAsked = files.some((one) => lacksColumn(one) || lacksDates(one));
  // The table stays after the first choice, because further columns may need one.
  const [isShown, setShown] = useState(false);
  const unexplained = asking(files, UNEXPLAINED_CODE);
  const hasOpenItems = unexplained.some((one) => unexplainedOf(one).answer === null);
  if ((isAsked || hasOpenItems) && mayAssign && !isShown) setShown(true);
  const readings = new Set(files.map(({ columns }) => columns.map(({ name }) => name).join()));
  const codes = new Set(
    files.flatMap(({ questions }) => questions.map(({ code }) => code)).filter(isAboutWord),
  );
  return (
    <>
      <li className="question">
        <span>
          {words.sameLayout(files.length, first.fileName ?? first.id)}{' '}
          {isShown || !mayAssign ? null : (
            <Button size="small" onClick={() => setShown(true)}>
              {words.showColumns}
            </Button>
          )}
        </span>
        {isShown ? <Alert type={isAsked ? 'warning' : 'info'} showIcon title={words.lacksColumn} /> : null}
        {isAsked && !mayAssign ? <Alert type="info" showIcon title={words.clerkAssigns} /> : null}
        {readings.size === 1 || isBusy ? null : (
          <Alert
            type="info"
            showIcon
            title={words.readDifferently}
            action={<Button onClick={() => send(files, {})}>{words.checkAgain}</Button>}
          />
        )}
        {isShown ? (
          <Headings
            one={first}
            kind={kind}
            isEditable
            isAsked
            isBusy={isBusy}
            assign={(columns) => send(files, { columns })}
          />
        ) : null}
      </li>
      {[...codes].map((code) => (
        <SharedQuestion key={code} code={code} files={asking(files, code)} isBusy={isBusy} />
      ))}
      {unexplained.length === 0 ? null : <SharedItems files={unexplained} isBusy={isBusy} />}
    </>
  );
}

const unexplainedOf = ({ questions }: Import) => questions.find(({ code }) => code === UNEXPLAINED_CODE)!;

/** The unread columns and values of the files, each listed once (IMP-73). */
function SharedItems({ files, isBusy }: GroupProps) {
  const { imports } = useTexts();
  const asked = files.map(unexplainedOf);
  const question = asked.find(({ answer }) => answer === null) ?? asked[0]!;
  const all = asked.flatMap(({ items = [] }) => items);
  const keyOf = ({ code, heading }: (typeof all)[number]) => code ?? heading;
  const items = [...new Set(all.map(keyOf))].map((key) => {
    const own = all.filter((item) => keyOf(item) === key);
    return {
      ...(own.find(({ answer }) => answer === null) ?? own[0]!),
      rows: own.reduce((sum, { rows }) => sum + rows, 0),
      samples: [...new Set(own.flatMap(({ samples }) => samples))],
    };
  });
  return (
    <li className="question">
      <span>
        <strong>{question.text}</strong>{' '}
        {question.answer === null ? <StateTag tone="warn">{imports.toAnswer}</StateTag> : null}
      </span>
      <QuestionItems files={files} question={{ ...question, items }} mayCheck={!isBusy} />
    </li>
  );
}

/** The answer goes only to the files that ask now, so it covers no row that a later file brings. */
function SharedQuestion({
  code,
  files,
  isBusy,
  children,
}: GroupProps & { code: string; children?: ReactNode }) {
  const { drop: words, imports } = useTexts();
  const formats = useFormats();
  const drafts = useUnsentAnswers(files);
  const asked = files.map(({ questions }, at) => {
    const question = questions.find((one) => one.code === code)!;
    return { ...question, answer: drafts[at]![code] ?? question.answer };
  });
  const { text, options, answer } = asked[0]!;
  const answers = new Set(asked.map((question) => question.answer));
  const rows = asked.reduce((sum, question) => sum + (question.rows ?? 0), 0);
  return (
    <li className="question">
      <span>
        <strong>{text}</strong>{' '}
        <span className="soft">{words.extent(files.length, formats.count(rows))}</span>{' '}
        {answers.has(null) ? <StateTag tone="warn">{imports.toAnswer}</StateTag> : null}
      </span>
      {children}
      {answers.size === 1
        ? null
        : options.map(({ value, label }) => {
            const names = files
              .filter((_, at) => asked[at]!.answer === value)
              .map((one) => one.fileName ?? one.id);
            return names.length === 0 ? null : <span key={value}>{words.answeredFor(label, names)}</span>;
          })}
      <Radio.Group
        name={`${files[0]!.id} ${code}`}
        aria-label={text}
        options={options}
        value={answers.size === 1 ? answer : null}
        disabled={isBusy}
        onChange={({ target }) => {
          for (const { id } of files) changeDrafts('answers', id, { [code]: target.value });
        }}
      />
    </li>
  );
}
