/** Creates a partner and opens its page, where a user can create its API key. */

import { Checkbox, Flex } from 'antd';
import { useState } from 'react';
import { useNavigate } from 'react-router';
import type { PaymentBasis, PaymentCycle } from '../../../src/domain/ledger/payment-terms.ts';
import { PARTNER_NAME_LENGTH_MAX } from '../../../src/domain/text-lengths.ts';
import { createPartner } from '../api/client.ts';
import { partnerPath } from '../links.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { TextField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';
import { AllowanceField, isAllowance } from './allowance-field.tsx';
import { type Flow, FlowField } from './flow-field.tsx';
import { BasisField, CycleField } from './payment-term-fields.tsx';
import { areValid, VerdictFields } from './verdict-fields.tsx';

/** With these terms, a partner's bills lead to a bank file. The API's own defaults pay nothing. */
export const USUAL_TERMS = {
  paymentFlow: 'ENABLED',
  paysToPayees: true,
  roundingAllowance: '1.00',
  keepsVerdicts: true,
} as const;

/** `flow` says who pays the households (NONE: not decided). `versioned`: each pushed bill has a `dataVersion`. */
const EMPTY_FORM = {
  partnerOrgId: '',
  orgCode: '',
  name: '',
  flow: USUAL_TERMS.paymentFlow as Flow,
  paymentBasis: 'RENT' as PaymentBasis,
  paymentCycle: null as PaymentCycle | null,
  roundingAllowance: USUAL_TERMS.roundingAllowance as string,
  paysToPayees: USUAL_TERMS.paysToPayees as boolean,
  versioned: false,
  keepsVerdicts: USUAL_TERMS.keepsVerdicts as boolean,
  autoVerifyUpTo: null as string | null,
};

export function CreatePartner({ staysOnPage = false }) {
  const { partners: words, paying } = useTexts();
  const navigate = useNavigate();
  const [partner, setPartner] = useState(EMPTY_FORM);
  const set = (fields: Partial<typeof EMPTY_FORM>) => setPartner({ ...partner, ...fields });
  const create = async () => {
    const { flow, partnerOrgId, orgCode, ...given } = partner;
    const { data } = await createPartner({
      body: {
        ...given,
        ...(partnerOrgId === '' ? {} : { partnerOrgId }),
        ...(orgCode === '' ? {} : { orgCode }),
        paymentFlow: flow === 'NONE' ? null : flow,
      },
      throwOnError: true,
    });
    if (!staysOnPage) navigate(partnerPath(data.partnerOrgId));
  };
  // The content of the dialog that `ActionButton` opens. The user can confirm the dialog once `ready` is true.
  const about = (
    <Flex vertical gap={12}>
      <span>{words.createAbout}</span>
      <TextField
        label={words.fullName}
        autoFocus
        maxLength={PARTNER_NAME_LENGTH_MAX}
        value={partner.name}
        onChange={(text) => set({ name: text })}
      />
      <details>
        <summary>{words.moreTerms}</summary>
        <Flex vertical gap={12} style={{ marginTop: 12 }}>
          <TextField
            label={words.code}
            hint={words.codeHint}
            maxLength={32}
            value={partner.orgCode}
            onChange={(text) => set({ orgCode: text.trim() })}
          />
          <TextField
            label={words.id}
            hint={words.idHint}
            maxLength={20}
            inputMode="numeric"
            value={partner.partnerOrgId}
            onChange={(text) => set({ partnerOrgId: text.trim() })}
          />
          <FlowField value={partner.flow} onChange={(flow) => set({ flow })} />
          <BasisField value={partner.paymentBasis} onChange={(paymentBasis) => set({ paymentBasis })} />
          <CycleField value={partner.paymentCycle} onChange={(paymentCycle) => set({ paymentCycle })} />
          <AllowanceField
            value={partner.roundingAllowance}
            onChange={(roundingAllowance) => set({ roundingAllowance })}
          />
          <Checkbox
            checked={partner.paysToPayees}
            onChange={({ target }) => set({ paysToPayees: target.checked })}
          >
            {paying.termChoice}
          </Checkbox>
          <Checkbox checked={partner.versioned} onChange={({ target }) => set({ versioned: target.checked })}>
            {words.versioned}
          </Checkbox>
          <VerdictFields basis={partner.paymentBasis} value={partner} onChange={set} />
        </Flex>
      </details>
    </Flex>
  );
  return (
    <ActionButton
      role="admin"
      label={words.create}
      about={about}
      reason="none"
      button={{ type: 'primary' }}
      ready={partner.name.trim() !== '' && areValid(partner) && isAllowance(partner.roundingAllowance)}
      onOpen={() => setPartner(EMPTY_FORM)}
      run={create}
    />
  );
}
