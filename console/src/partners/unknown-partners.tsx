/** Among the questions of a file of stations: the partners that do not exist yet, and their terms (STN-7). */
import { Checkbox, Radio } from 'antd';
import { CYCLE_KINDS, PAYMENT_BASES } from '../../../src/domain/ledger/payment-terms.ts';
import { createPartner, type Import } from '../api/client.ts';
import { changeDrafts, useDrafts } from '../imports/drafts.ts';
import type { CheckAgain } from '../imports/use-check-again.ts';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { useTexts } from '../texts/language.ts';
import { USUAL_TERMS } from './create-partner.tsx';

const CYCLES = CYCLE_KINDS.filter((cycle) => cycle !== 'LAST_MONTH' && cycle !== 'LAST_BILL');
const PRESET = {
  isNew: true,
  basis: 'RENT' as (typeof PAYMENT_BASES)[number],
  cycle: 'NONE' as (typeof CYCLES)[number] | 'NONE',
};

interface Props {
  readonly one: Import;
  readonly mayCheck: boolean;
  readonly check: CheckAgain;
}

export function UnknownPartners({ one: { id, unknownPartners: names, columns }, mayCheck, check }: Props) {
  const { partners, paymentCycles } = useTexts();
  const words = partners.unknown;
  const given = new Map(Object.entries(useDrafts('partners', id)));
  const termsOf = (name: string): typeof PRESET => ({ ...PRESET, ...JSON.parse(given.get(name) ?? '{}') });
  const set = (name: string, terms: Partial<typeof PRESET>) =>
    changeDrafts('partners', id, { [name]: JSON.stringify({ ...termsOf(name), ...terms }) });
  const chosen = names.filter((name) => termsOf(name).isNew);
  const create = async () => {
    for (const name of chosen) {
      const { basis, cycle } = termsOf(name);
      const terms = { ...USUAL_TERMS, paymentBasis: basis, paymentCycle: cycle === 'NONE' ? null : cycle };
      await createPartner({ body: { name, ...terms }, throwOnError: true }).catch((error) => {
        // An earlier attempt, or another person, has created it.
        if (error?.code !== 'PARTNER_EXISTS') throw error;
      });
    }
    await check.mutateAsync({});
  };
  return (
    <li className="question">
      <strong>{words.title}</strong>
      <span className="soft">{words.about}</span>
      {columns.some(({ name }) => name === 'paymentCycle') ? (
        <span className="soft">{words.rowsFirst}</span>
      ) : null}
      {names.map((name) => (
        <fieldset key={name} className="new-partner" aria-label={name}>
          <Checkbox
            checked={termsOf(name).isNew}
            onChange={({ target }) => set(name, { isNew: target.checked })}
          >
            <strong>{name}</strong>
          </Checkbox>
          <span>{words.basis}</span>
          <Radio.Group
            name={`${name} basis`}
            aria-label={words.basis}
            value={termsOf(name).basis}
            options={PAYMENT_BASES.map((value) => ({ value, label: words.bases[value] }))}
            onChange={({ target }) => set(name, { basis: target.value })}
          />
          <span>{words.cycle}</span>
          <Radio.Group
            name={`${name} cycle`}
            aria-label={words.cycle}
            value={termsOf(name).cycle}
            options={[
              { value: 'NONE', label: words.monthly },
              ...CYCLES.map((value) => ({ value, label: paymentCycles[value] })),
            ]}
            onChange={({ target }) => set(name, { cycle: target.value })}
          />
        </fieldset>
      ))}
      <ConfirmButton
        key={names.join()}
        role="admin"
        label={words.create}
        reason="none"
        disabled={!mayCheck || chosen.length === 0}
        run={create}
      />
    </li>
  );
}
