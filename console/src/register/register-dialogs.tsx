/** The dialogs that edit and erase the details of a household (REG-1, REG-7). */
import { useMutation } from '@tanstack/react-query';
import { Checkbox, Col, Flex, Row, Skeleton } from 'antd';
import { useState } from 'react';
import {
  byField,
  isOwnerField,
  isPrivateField,
  lengthMaxOf,
  OWNER_FIELDS,
  PRIVATE_FIELDS,
  type PrivateField,
  type RegisterField,
  STATION_FIELDS,
} from '../../../src/domain/register/fields.ts';
import { editRegister, eraseRegister, type HouseholdRegister, revealRegister } from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { SelectField, TextField } from '../parts/field.tsx';
import { Refusal } from '../parts/refusal.tsx';
import { useTexts } from '../texts/language.ts';

type Person = HouseholdRegister['people'][number];

export const SHOWN_FIELDS = [...OWNER_FIELDS, ...STATION_FIELDS];
const ownerOf = ({ ownerId, ownerName }: Person) => ({ ownerId, ownerName });

/** The audit log records each reading. No cache keeps the values after the page is left. */
export function useWholeDetails(id: string) {
  return useMutation({
    mutationFn: async () => (await revealRegister({ path: { id }, body: {}, throwOnError: true })).data,
    gcTime: 0,
  });
}

function PersonField({
  people,
  ...choice
}: {
  people: readonly Person[];
  value: number;
  onChange: (at: number) => void;
}) {
  const { register: words, stationHistory } = useTexts();
  const options = people.map(({ ownerName }, value) => ({
    value,
    label: ownerName || stationHistory.noName,
  }));
  return people.length < 2 ? null : <SelectField label={words.whose} options={options} {...choice} />;
}

/** Sends only the fields that were typed in, so that a colleague's change of another field stays. */
export function EditDetails({ id, onOpen }: { id: string; onOpen: () => void }) {
  const { register: words } = useTexts();
  const whole = useWholeDetails(id);
  const [typed, setTyped] = useState<Partial<Record<RegisterField, string>>>({});
  const [at, setAt] = useState(0);
  const owners = whole.data?.people.filter(({ isOwner }) => isOwner) ?? [];
  const values = { ...whole.data, ...owners[at], ...typed };
  const choose = (chosen: number) => {
    setAt(chosen);
    setTyped(
      byField(
        STATION_FIELDS.filter((field) => field in typed),
        (field) => typed[field]!,
      ),
    );
  };
  const inputs = SHOWN_FIELDS.map((field) => (
    <Col key={field} xs={24} sm={isPrivateField(field) && !isOwnerField(field) ? 24 : 12}>
      <TextField
        label={words.fields[field]}
        autoComplete="off"
        maxLength={lengthMaxOf(field)}
        value={values[field] ?? ''}
        onChange={(text) => setTyped({ ...typed, [field]: text })}
      />
    </Col>
  ));
  return (
    <ActionButton
      {...words.edit}
      role="clerk"
      about={
        <Flex vertical gap={12}>
          <span>{words.edit.about}</span>
          <Refusal error={whole.error} />
          {whole.isPending && <Skeleton active />}
          <PersonField people={owners} value={at} onChange={choose} />
          {whole.isSuccess && <Row gutter={[12, 12]}>{inputs}</Row>}
        </Flex>
      }
      reason="optional"
      ready={whole.isSuccess && Object.keys(typed).length > 0}
      button={{ size: 'small' }}
      onOpen={() => {
        onOpen();
        setAt(0);
        setTyped({});
        whole.mutate();
      }}
      run={(reason) => {
        const body = { ...typed, owner: ownerOf(owners[at]!), ...optionalReason(reason) };
        return editRegister({ path: { id }, body, throwOnError: true });
      }}
    />
  );
}

export function EraseDetails({
  id,
  people,
  onErased,
}: {
  id: string;
  people: readonly Person[];
  onErased: () => void;
}) {
  const { register: words } = useTexts();
  // A reload while the dialog is open must not put another person in the chosen position.
  const [seen, setSeen] = useState(people);
  const [at, setAt] = useState(0);
  const [fields, setFields] = useState<PrivateField[]>([]);
  const options = PRIVATE_FIELDS.map((value) => ({ value, label: words.fields[value] }));
  return (
    <ActionButton
      role="clerk"
      label={words.erase.label}
      about={
        <Flex vertical gap={12}>
          <span>{words.erase.about}</span>
          <PersonField people={seen} value={at} onChange={setAt} />
          <Checkbox.Group options={options} value={fields} onChange={setFields} />
        </Flex>
      }
      danger
      reason="required"
      ready={fields.length > 0}
      button={{ size: 'small' }}
      onOpen={() => {
        setSeen(people);
        setAt(0);
        setFields([...OWNER_FIELDS]);
      }}
      run={(reason) => {
        const body = { owner: ownerOf(seen[at]!), fields, reason };
        return eraseRegister({ path: { id }, body, throwOnError: true }).then(onErased);
      }}
    />
  );
}
