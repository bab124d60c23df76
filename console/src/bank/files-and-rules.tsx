/** The imported statements of a month, and the account's rules for other business. */

import { Card, Checkbox, Flex, Radio } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import type { RuleField } from '../../../src/domain/bank/bank-words.ts';
import { PHRASE_LENGTH_MAX, proposeRule } from '../../../src/domain/bank/proposed-rule.ts';
import {
  addBankRule,
  type BankLine,
  type Reconciliation,
  removeBankRule,
  removeBankStatement,
} from '../api/client.ts';
import { useFormats } from '../formats.ts';
import { importPath } from '../links.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { TextField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';

export function FilesAndRules({ one }: { one: Reconciliation }) {
  const { reconciliation: words } = useTexts();
  const formats = useFormats();
  const removal = { role: 'clerk', label: words.remove, danger: true, button: { size: 'small' } } as const;
  return (
    <Flex gap={12} wrap>
      <Card size="small" title={words.files} style={{ flex: '1 1 320px' }}>
        {one.statements.length === 0 ? <span className="soft">{words.noStatement}</span> : null}
        {one.statements.map(({ importId: id, firstDay, lastDay, closing }) => (
          <Flex key={id} justify="space-between" style={{ paddingBlock: 3 }}>
            <Link to={importPath(id)}>{words.file(id, firstDay, lastDay, formats.money(closing))}</Link>
            <ActionButton
              {...removal}
              title={words.file(id, firstDay, lastDay, formats.money(closing))}
              about={words.removeFileAbout}
              reason="required"
              run={(reason) => removeBankStatement({ path: { id }, body: { reason }, throwOnError: true })}
            />
          </Flex>
        ))}
      </Card>
      <Card
        size="small"
        title={words.rules}
        extra={<AddRule accountId={one.accountId} />}
        style={{ flex: '1 1 320px' }}
      >
        {one.rules.length === 0 ? <span className="soft">{words.ruleAbout}</span> : null}
        {one.rules.map(({ id, field, phrase, createdBy, allAccounts }) => (
          <Flex key={id} justify="space-between" style={{ paddingBlock: 3 }}>
            {`${words.fields[field]} “${phrase}” · ${createdBy}${allAccounts ? ` · ${words.allAccounts}` : ''}`}
            <ActionButton
              {...removal}
              title={phrase}
              about={words.removeRuleAbout}
              reason="none"
              run={() => removeBankRule({ path: { id }, body: {}, throwOnError: true })}
            />
          </Flex>
        ))}
      </Card>
    </Flex>
  );
}

/** @param line proposes the phrase */
export function AddRule({ accountId, line }: { accountId: string; line?: BankLine }) {
  const { reconciliation: words } = useTexts();
  const [field, setField] = useState<RuleField>('remark');
  const [phrase, setPhrase] = useState('');
  const [allAccounts, setAllAccounts] = useState(true);
  const propose = (chosen: RuleField) => {
    setField(chosen);
    if (line !== undefined) setPhrase(proposeRule(line, chosen).phrase);
  };
  return (
    <ActionButton
      role="clerk"
      label={line === undefined ? words.addRule : words.alwaysOther}
      title={words.rules}
      reason="none"
      button={{ size: 'small' }}
      ready={phrase.trim() !== ''}
      onOpen={() => (line === undefined ? setPhrase('') : propose(proposeRule(line).field))}
      about={
        <Flex vertical gap={12}>
          {words.ruleAbout}
          <Radio.Group
            value={field}
            onChange={({ target }) => propose(target.value)}
            options={Object.entries(words.fields).map(([value, label]) => ({ value, label }))}
          />
          <TextField label={words.phrase} maxLength={PHRASE_LENGTH_MAX} value={phrase} onChange={setPhrase} />
          <Checkbox checked={allAccounts} onChange={({ target }) => setAllAccounts(target.checked)}>
            {words.allAccounts}
          </Checkbox>
        </Flex>
      }
      run={() =>
        addBankRule({ body: { accountId, field, phrase: phrase.trim(), allAccounts }, throwOnError: true })
      }
    />
  );
}
