/** Asks what changes at a station, and whether it is new from a month or corrects a mistake. */

import { Flex, Radio } from 'antd';
import { Link } from 'react-router';
import {
  HISTORY_ACTIONS,
  HISTORY_SUBJECTS,
  type HistoryAction,
} from '../../../src/domain/stations/edit-periods.ts';
import { HOUSEHOLD_NAME_LENGTH_MAX } from '../../../src/domain/stations/station.ts';
import type { StationHistory } from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { roofPath } from '../links.ts';
import { SelectField, TextField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';
import { CompanyField } from './company-field.tsx';
import { type HistoryDraft, NO_VALUES, periodsOf } from './history-draft.ts';
import { MonthInput } from './month-fields.tsx';

interface FieldsProps {
  readonly platformStationId: string;
  readonly history: StationHistory;
  readonly draft: HistoryDraft;
  readonly onChange: (fields: Partial<HistoryDraft>) => void;
}

const ALL_PARTNERS = '';

export function HistoryFields(props: FieldsProps) {
  const { history, draft, onChange } = props;
  const { stationHistory: words, filters: labelOf } = useTexts();
  const formats = useFormats();
  const { subject, action } = draft;
  const periods = periodsOf(history, draft);
  const labels = periods.map(({ fromMonth, name }) =>
    words.period(name ?? words.noName, fromMonth === null ? null : formats.month(fromMonth)),
  );
  const actionLabels: Partial<Record<HistoryAction, string>> = words.actions[subject];
  const actions = HISTORY_ACTIONS.flatMap((value) =>
    value in actionLabels ? { value, label: actionLabels[value] } : [],
  );
  const startAgain = (fields: Partial<HistoryDraft>) => onChange({ ...NO_VALUES, action: null, ...fields });
  return (
    <>
      <fieldset className="choices">
        <legend>{words.subject}</legend>
        <Radio.Group
          name="subject"
          value={subject}
          onChange={({ target }) => startAgain({ subject: target.value })}
          options={HISTORY_SUBJECTS.map((value) => ({ value, label: words.subjects[value] }))}
        />
      </fieldset>
      {subject === 'OWNER' || history.mappings.length < 2 ? null : (
        <SelectField
          label={labelOf.partner}
          value={draft.partnerOrgId ?? ALL_PARTNERS}
          onChange={(id) => startAgain({ partnerOrgId: id === ALL_PARTNERS ? null : id })}
          options={[
            { value: ALL_PARTNERS, label: words.allPartners },
            ...history.mappings.map((one) => ({ value: one.partnerOrgId, label: one.partnerName })),
          ]}
        />
      )}
      <span className="soft">{periods.length === 0 ? words.notMapped : words.soFar(labels.join(' → '))}</span>
      {periods.length === 0 ? null : (
        <fieldset className="choices">
          <legend>{words.action}</legend>
          <Radio.Group
            vertical
            name="action"
            value={action}
            onChange={({ target }) => startAgain({ action: target.value })}
            options={actions.filter(({ value }) => value !== 'TAKE_BACK' || periods.length > 1)}
          />
        </fieldset>
      )}
      {subject === 'OWNER' ? (
        <Link to={roofPath(props.platformStationId)}>{words.newOwnerElsewhere}</Link>
      ) : null}
      {action === null || action === 'NEW' || periods.length < 2 ? null : (
        <SelectField
          label={words.which}
          value={draft.periodAt < 0 ? periods.length - 1 : draft.periodAt}
          onChange={(periodAt) => onChange({ ...NO_VALUES, periodAt })}
          options={labels.map((label, value) => ({ value, label })).slice(action === 'TAKE_BACK' ? 1 : 0)}
        />
      )}
      {action === 'NEW' || action === 'CORRECT' ? <Values {...props} /> : null}
    </>
  );
}

function Values({ history, draft, onChange }: FieldsProps) {
  const { stationHistory: words } = useTexts();
  const isNew = draft.action === 'NEW';
  const storedMonth = periodsOf(history, draft).at(draft.periodAt)?.fromMonth ?? null;
  return (
    <Flex vertical gap={12}>
      {isNew || storedMonth !== null ? (
        <MonthInput
          label={words.fromMonth}
          allowClear={false}
          value={draft.fromMonth ?? (isNew ? null : storedMonth)}
          onChange={(fromMonth) => onChange({ fromMonth })}
        />
      ) : null}
      {draft.subject === 'COMPANY' ? (
        <CompanyField existingOnly value={draft.company} onChange={(company) => onChange({ company })} />
      ) : (
        <TextField
          label={words.rightName}
          maxLength={HOUSEHOLD_NAME_LENGTH_MAX}
          value={draft.name}
          onChange={(name) => onChange({ name })}
        />
      )}
    </Flex>
  );
}
