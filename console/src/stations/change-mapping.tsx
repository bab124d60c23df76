/**
 * Dialogs that change an existing station mapping: complete it, correct it, or end it.
 *
 * The server refuses months in which another partner is mapped to the same platform station. `useSavingMapping` keeps
 * these overlaps, and `OverlapChoiceField` then asks the user how to resolve them.
 */

import { Alert, Flex } from 'antd';
import { useState } from 'react';
import type { WrittenStationMapping } from '../api/client.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { TextField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';
import { CompanyField } from './company-field.tsx';
import { LeftUnpaid } from './left-unpaid.tsx';
import { AbsentMonthsField } from './mapping-months.tsx';
import { MonthInput, PeriodFields } from './month-fields.tsx';
import { OverlapChoiceField } from './overlap-choice-field.tsx';
import { PlatformStationField } from './platform-station-field.tsx';
import { type MappingChange, useSavingMapping } from './save-mapping.ts';
import { isBalance, type MappingTerms, TermsFields } from './terms-fields.tsx';

/** The fields of a mapping that both the list of households and the page of a station have. */
export interface ShownMapping {
  readonly partnerOrgId: string;
  readonly partnerStationNo: string | null;
  readonly partnerStationId: string;
  readonly platformStationId: string | null;
  readonly platformStationNo: string | null;
  readonly projectCompanyId: string;
  readonly projectCompanyName: string;
  readonly activeFromMonth: string;
  readonly activeToMonth: string | null;
  readonly absentMonths?: string[] | undefined;
  readonly householdName: string | null;
}

interface ChangeProps {
  readonly mapping: ShownMapping;
  readonly onSaved?: (mapping: WrittenStationMapping) => void;
}

const keyOf = ({ partnerOrgId, partnerStationNo }: ShownMapping) => ({
  partnerOrgId,
  partnerStationNo: partnerStationNo!,
});

/** Adds the missing platform station. The months are shown only after the server has reported an overlap. */
export function CompleteMapping({ mapping, onSaved }: ChangeProps) {
  const { mappingForms: words } = useTexts();
  const saving = useSavingMapping();
  const [platformStationId, setStation] = useState<string | null>(null);
  const [period, setPeriod] = useState(mapping);
  const complete = async (reason: string) => {
    const change = { ...keyOf(mapping), platformStationId, ...changedMonths(mapping, period) };
    const saved = await saving.save(change, reason);
    onSaved?.(saved);
  };
  const about = (
    <Flex vertical gap={12}>
      <span>{words.completeAbout}</span>
      <PlatformStationField autoFocus value={platformStationId} onChange={setStation} />
      {saving.overlaps.length === 0 ? null : (
        <PeriodFields
          period={period}
          onChange={(months) => setPeriod({ ...mapping, ...requireFirstMonth(months) })}
        />
      )}
      <OverlapChoiceField saving={saving} />
    </Flex>
  );
  return (
    <ActionButton
      role="operator"
      label={words.complete}
      title={words.completeTitle(mapping.partnerStationNo ?? '')}
      about={about}
      reason={saving.overlapChoice === 'ALLOW_BOTH' ? 'required' : 'optional'}
      ready={platformStationId !== null}
      button={{ size: 'small', type: 'primary' }}
      onOpen={() => {
        setStation(null);
        setPeriod(mapping);
        saving.reset();
      }}
      run={complete}
    />
  );
}

type Months = Pick<ShownMapping, 'activeFromMonth' | 'activeToMonth'>;

/** Only narrows the type: `PeriodFields` does not let the user clear the first month, so it is never null. */
function requireFirstMonth({
  activeFromMonth,
  activeToMonth,
}: {
  activeFromMonth: string | null;
  activeToMonth: string | null;
}): Months {
  return { activeFromMonth: activeFromMonth!, activeToMonth };
}

function changedMonths(before: Months, after: Months): Partial<Months> {
  return {
    ...(after.activeFromMonth === before.activeFromMonth ? {} : { activeFromMonth: after.activeFromMonth }),
    ...(after.activeToMonth === before.activeToMonth ? {} : { activeToMonth: after.activeToMonth }),
  };
}

/** Sets the last month in which the mapping is valid. */
export function EndMapping({ mapping }: { readonly mapping: ShownMapping }) {
  const { mappingForms: words } = useTexts();
  const saving = useSavingMapping();
  const [month, setMonth] = useState<string | null>(null);
  const about = (
    <Flex vertical gap={12}>
      <span>{words.endAbout}</span>
      <MonthInput label={words.lastMonth} value={month} onChange={setMonth} />
      {month === null || mapping.platformStationId === null ? null : (
        <LeftUnpaid {...keyOf(mapping)} activeToMonth={month} />
      )}
    </Flex>
  );
  return (
    <ActionButton
      role="operator"
      label={words.end}
      title={words.endTitle(mapping.partnerStationNo ?? '')}
      about={about}
      reason="required"
      ready={month !== null}
      button={{ size: 'small' }}
      onOpen={() => {
        setMonth(mapping.activeToMonth);
        saving.reset();
      }}
      run={(reason) => saving.save({ ...keyOf(mapping), activeToMonth: month }, reason)}
    />
  );
}

/** Each entry: the mapping's property, the key of its label, and its maximum length. */
const TEXT_FIELDS = [
  ['partnerStationId', 'stationId', 64],
  ['householdName', 'household', 64],
] as const;

type CorrectableMapping = ShownMapping & MappingTerms;

export function CorrectMapping({ mapping }: { readonly mapping: CorrectableMapping }) {
  const { mappingForms: words, stationHistory } = useTexts();
  const saving = useSavingMapping();
  // The list may be loaded again while the dialog is open. Changes are those against what the dialog first showed.
  const [seen, setSeen] = useState<CorrectableMapping>(mapping);
  const [draft, setDraft] = useState(seen);
  const set = (fields: Partial<CorrectableMapping>) => setDraft({ ...draft, ...fields });
  // The server refuses an empty name; null removes the name.
  const change = changeOf(seen, { ...draft, householdName: draft.householdName || null });
  const about = (
    <Flex vertical gap={12}>
      <span>{words.correctAbout}</span>
      <PlatformStationField
        // The field shows only a new choice. While it is empty, the stored station stays and is its placeholder.
        value={draft.platformStationId === mapping.platformStationId ? null : draft.platformStationId}
        placeholder={mapping.platformStationNo}
        onChange={(id) => set({ platformStationId: id ?? mapping.platformStationId })}
      />
      <PeriodFields period={draft} onChange={(months) => set(requireFirstMonth(months))} />
      {seen.absentMonths === undefined ? null : (
        <AbsentMonthsField
          stored={seen.absentMonths}
          value={draft.absentMonths ?? []}
          onChange={(absentMonths) => set({ absentMonths })}
        />
      )}
      <CompanyField
        existingOnly
        value={draft}
        onChange={(company) =>
          set({
            projectCompanyId: company!.projectCompanyId!,
            projectCompanyName: company!.projectCompanyName,
          })
        }
      />
      <div className="columns">
        {TEXT_FIELDS.map(([name, label, lengthMax]) => (
          <TextField
            key={name}
            label={words[label]}
            maxLength={lengthMax}
            value={draft[name] ?? ''}
            onChange={(text) => set({ [name]: text })}
          />
        ))}
      </div>
      {'householdName' in change || 'projectCompanyId' in change ? (
        <Alert type="warning" showIcon title={stationHistory.onlyCorrects} />
      ) : null}
      <TermsFields terms={draft} onChange={set} />
      <OverlapChoiceField saving={saving} />
    </Flex>
  );
  return (
    <ActionButton
      role="operator"
      label={words.correct}
      title={words.correctTitle(mapping.partnerStationNo ?? '')}
      about={about}
      reason="required"
      ready={Object.keys(change).length > 0 && isBalance(draft.openingBalance)}
      button={{ size: 'small' }}
      onOpen={() => {
        setSeen(mapping);
        setDraft(mapping);
        saving.reset();
      }}
      run={async (reason) => {
        const guard = change.openingBalance === undefined ? {} : { seenOpeningBalance: seen.openingBalance };
        await saving.save({ ...keyOf(mapping), ...change, ...guard }, reason);
      }}
    />
  );
}

const CORRECTABLE_FIELDS = [
  'platformStationId',
  'partnerStationId',
  'projectCompanyId',
  'activeFromMonth',
  'activeToMonth',
  'absentMonths',
  'householdName',
  'paymentCycle',
  'openingBalance',
] as const;

/** Returns only the changed fields, so that a correction does not undo what somebody else has changed meanwhile. */
function changeOf(
  before: CorrectableMapping,
  after: CorrectableMapping,
): Omit<MappingChange, 'partnerOrgId' | 'partnerStationNo'> {
  return Object.fromEntries(
    CORRECTABLE_FIELDS.filter((name) => after[name] !== before[name]).map((name) => [name, after[name]]),
  );
}
