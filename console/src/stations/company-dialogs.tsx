/** The dialogs that create and rename a project company. */

import { Flex } from 'antd';
import { useState } from 'react';
import { NAME_LENGTH_MAX } from '../../../src/domain/stations/station.ts';
import { createProjectCompany, type ProjectCompany, renameProjectCompany } from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { TextField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';

export function CreateCompany() {
  const { companies: words, idHint } = useTexts().ownStations;
  const [name, setName] = useState('');
  const [id, setId] = useState('');
  const given = id.trim() === '' ? {} : { projectCompanyId: id.trim() };
  return (
    <ActionButton
      role="operator"
      label={words.create}
      about={
        <Flex vertical gap={12}>
          <TextField
            autoFocus
            label={words.name}
            maxLength={NAME_LENGTH_MAX}
            value={name}
            onChange={setName}
          />
          <TextField label={words.id} hint={idHint} maxLength={20} value={id} onChange={setId} />
        </Flex>
      }
      reason="none"
      ready={name.trim() !== ''}
      successText={words.created}
      onOpen={() => {
        setName('');
        setId('');
      }}
      run={() => createProjectCompany({ body: { projectCompanyName: name, ...given }, throwOnError: true })}
    />
  );
}

export function RenameCompany({
  company: { projectCompanyId: id, projectCompanyName },
}: {
  company: ProjectCompany;
}) {
  const { companies: words } = useTexts().ownStations;
  const [name, setName] = useState(projectCompanyName);
  return (
    <ActionButton
      role="operator"
      label={words.rename}
      title={words.renameTitle(projectCompanyName)}
      about={
        <TextField
          label={words.name}
          hint={words.renameAbout}
          maxLength={NAME_LENGTH_MAX}
          value={name}
          onChange={setName}
        />
      }
      reason="optional"
      ready={name.trim() !== ''}
      button={{ size: 'small' }}
      onOpen={() => setName(projectCompanyName)}
      run={(reason) =>
        renameProjectCompany({
          path: { id },
          body: { projectCompanyName: name, ...optionalReason(reason) },
          throwOnError: true,
        })
      }
    />
  );
}
