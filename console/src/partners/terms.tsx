/**
 * The terms that were agreed with a partner. Each term says what it means; its dialog says what a change will do.
 *
 * - Flow: whether we pay the households, or the partner does. NONE (null in the API) means not decided.
 * - Basis and cycle: whether the rent or the partner's proposal is paid, and when it is due.
 * - Rounding allowance: by how much an owner's account may be ahead or behind.
 * - Tolerance: by how much the partner's bill may differ from ours and still match.
 * - Verdicts: whether unchanged bills keep their verdict, and up to which rent matching bills are verified automatically.
 * - Caps: how many workers may work for the partner at once, at each stage.
 */

import { Card, Flex, InputNumber } from 'antd';
import { type ReactNode, useState } from 'react';
import { AMOUNT_PATTERN } from '../../../src/domain/decimal-text.ts';
import { CAP_MAX } from '../../../src/domain/partners/partner.ts';
import { changePartner, type ListedPartner, type StageName } from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { useFormats } from '../formats.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { Field, TextField } from '../parts/field.tsx';
import { useTexts } from '../texts/language.ts';
import { useRunsSystem } from '../use-has-role.ts';
import { AllowanceField, isAllowance } from './allowance-field.tsx';
import { ChangeBasis } from './change-basis.tsx';
import { ChangeFlow } from './change-flow.tsx';
import { CycleField } from './payment-term-fields.tsx';
import { areValid, VerdictFields, type VerdictTerms } from './verdict-fields.tsx';

interface PartnerProps {
  readonly partner: ListedPartner;
}

export function Terms({ partner }: PartnerProps) {
  const { partners: words, paymentTerms, paymentBases, paymentCycles, paying } = useTexts();
  const formats = useFormats();
  const { paymentBasis, paymentBasisFrom, paymentCycle } = partner;
  const { comparing } = paymentTerms;
  const runsSystem = useRunsSystem();
  const since = paymentBasisFrom === null ? '' : paymentTerms.since(formats.month(paymentBasisFrom));
  return (
    <Card title={words.terms} size="small">
      <dl className="terms">
        <Term
          name={words.flow}
          value={words.flows[partner.paymentFlow ?? 'NONE']}
          action={<ChangeFlow partner={partner} />}
        />
        <Term
          name={paymentTerms.basis}
          value={paymentBases[paymentBasis] + since}
          about={paymentTerms.basisExamples[paymentBasis]}
          action={<ChangeBasis partner={partner} />}
        />
        <Term
          name={paymentTerms.cycle}
          value={paymentCycle === null ? paymentTerms.noCycle : paymentCycles[paymentCycle]}
          about={paymentTerms.exampleOf(paymentCycle)}
          action={<ChangeCycle partner={partner} />}
        />
        <Term
          name={paymentTerms.allowance}
          value={formats.money(partner.roundingAllowance)}
          about={paymentTerms.allowanceAbout}
          action={<ChangeAllowance partner={partner} />}
        />
        <Term
          name={paying.term}
          value={partner.paysToPayees ? paying.termOn : paying.termOff}
          action={<SwitchTerm partner={partner} term="paysToPayees" words={paying} />}
        />
        {paymentBasis === 'PROPOSAL' || paymentBasisFrom !== null ? (
          <Term
            name={comparing.term}
            value={partner.comparesDeductions ? comparing.termOn : comparing.termOff}
            action={<SwitchTerm partner={partner} term="comparesDeductions" words={comparing} />}
          />
        ) : null}
        <Term
          name={words.tolerance}
          value={formats.money(partner.tolerance)}
          about={words.toleranceAbout[paymentBasis]}
          action={<ChangeTolerance partner={partner} />}
        />
        <Term
          name={words.verdicts}
          value={<Verdicts partner={partner} />}
          action={<ChangeVerdicts partner={partner} />}
        />
        {runsSystem ? (
          <Term
            name={words.caps}
            value={<Caps partner={partner} />}
            about={words.capsAbout}
            action={<ChangeCaps partner={partner} />}
          />
        ) : null}
        {runsSystem ? (
          <Term name={words.versions} value={partner.versioned ? words.versionsNeeded : words.versionsNone} />
        ) : null}
        <Term name={words.since} value={formats.day(partner.createTime)} />
      </dl>
    </Card>
  );
}

interface TermProps {
  readonly name: string;
  readonly value: ReactNode;
  readonly about?: string;
  readonly action?: ReactNode;
}

function Term({ name, value, about, action }: TermProps) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        <div>
          {value}
          {about === undefined ? null : <div className="soft">{about}</div>}
        </div>
        {action}
      </dd>
    </div>
  );
}

function useChange({ partnerOrgId }: ListedPartner) {
  return (body: Parameters<typeof changePartner>[0]['body'], reason: string) =>
    changePartner({
      path: { partnerOrgId },
      body: { ...body, ...optionalReason(reason) },
      throwOnError: true,
    });
}

interface SwitchProps extends PartnerProps {
  readonly term: 'paysToPayees' | 'comparesDeductions';
  readonly words: Record<'switchTerm' | 'termEffects', Record<'on' | 'off', string>>;
}

function SwitchTerm({ partner, term, words }: SwitchProps) {
  const change = useChange(partner);
  const wanted = partner[term] ? 'off' : 'on';
  return (
    <ActionButton
      role="admin"
      label={words.switchTerm[wanted]}
      about={words.termEffects[wanted]}
      reason="required"
      button={{ size: 'small' }}
      run={(reason) => change({ [term]: !partner[term] }, reason)}
    />
  );
}

function ChangeCycle({ partner }: PartnerProps) {
  const { paymentTerms: words } = useTexts();
  const change = useChange(partner);
  const [paymentCycle, setCycle] = useState(partner.paymentCycle);
  const about = (
    <Flex vertical gap={12}>
      <span>{words.cycleEffect}</span>
      <CycleField value={paymentCycle} onChange={setCycle} />
    </Flex>
  );
  return (
    <ActionButton
      role="admin"
      label={words.changeCycle}
      about={about}
      reason="required"
      ready={paymentCycle !== partner.paymentCycle}
      button={{ size: 'small' }}
      onOpen={() => setCycle(partner.paymentCycle)}
      run={(reason) => change({ paymentCycle }, reason)}
    />
  );
}

function ChangeAllowance({ partner }: PartnerProps) {
  const { paymentTerms: words } = useTexts();
  const change = useChange(partner);
  const [roundingAllowance, setAllowance] = useState(partner.roundingAllowance);
  const about = (
    <Flex vertical gap={12}>
      <span>{words.allowanceEffect}</span>
      <AllowanceField value={roundingAllowance} onChange={setAllowance} />
    </Flex>
  );
  return (
    <ActionButton
      role="admin"
      label={words.changeAllowance}
      about={about}
      reason="required"
      ready={isAllowance(roundingAllowance) && roundingAllowance !== partner.roundingAllowance}
      button={{ size: 'small' }}
      onOpen={() => setAllowance(partner.roundingAllowance)}
      run={(reason) => change({ roundingAllowance }, reason)}
    />
  );
}

function ChangeTolerance({ partner }: PartnerProps) {
  const { partners: words } = useTexts();
  const change = useChange(partner);
  const [tolerance, setTolerance] = useState(partner.tolerance);
  const isAmount = AMOUNT_PATTERN.test(tolerance);
  const about = (
    <Flex vertical gap={12}>
      <span>{words.toleranceEffect}</span>
      <TextField
        label={`${words.tolerance} (¥)`}
        hint={isAmount ? null : words.toleranceWrong}
        inputMode="decimal"
        isWrong={!isAmount}
        value={tolerance}
        onChange={setTolerance}
        style={{ width: 160, display: 'block' }}
      />
    </Flex>
  );
  return (
    <ActionButton
      role="admin"
      label={words.changeTolerance}
      title={words.tolerance}
      about={about}
      reason="required"
      ready={isAmount}
      button={{ size: 'small' }}
      onOpen={() => setTolerance(partner.tolerance)}
      run={(reason) => change({ tolerance }, reason)}
    />
  );
}

function Verdicts({ partner: { keepsVerdicts, autoVerifyUpTo, paymentBasis } }: PartnerProps) {
  const { partners: words } = useTexts();
  const formats = useFormats();
  if (!keepsVerdicts && autoVerifyUpTo === null) return words.verdictsByHand;
  return (
    <>
      {keepsVerdicts ? <div>{words.keepsVerdicts}</div> : null}
      {autoVerifyUpTo === null ? null : (
        <div>{words.autoVerifyUpTo[paymentBasis](formats.money(autoVerifyUpTo))}</div>
      )}
    </>
  );
}

function ChangeVerdicts({ partner }: PartnerProps) {
  const { partners: words } = useTexts();
  const change = useChange(partner);
  const current = { keepsVerdicts: partner.keepsVerdicts, autoVerifyUpTo: partner.autoVerifyUpTo };
  const [terms, setTerms] = useState<VerdictTerms>(current);
  const about = (
    <Flex vertical gap={12}>
      <span>{words.verdictsEffect}</span>
      <VerdictFields basis={partner.paymentBasis} value={terms} onChange={setTerms} />
    </Flex>
  );
  return (
    <ActionButton
      role="admin"
      label={words.changeVerdicts}
      title={words.verdicts}
      about={about}
      reason="required"
      ready={areValid(terms)}
      button={{ size: 'small' }}
      onOpen={() => setTerms(current)}
      run={(reason) => change(terms, reason)}
    />
  );
}

/** A stage that is left out keeps its cap. Null restores the default. */
type ChangedCaps = Partial<Record<StageName, number | null>>;

function capsOf({ caps }: ListedPartner): [StageName, number][] {
  return Object.entries(caps) as [StageName, number][];
}

function Caps({ partner }: PartnerProps) {
  const { stage: stageName } = useTexts();
  const formats = useFormats();
  return (
    <>
      {capsOf(partner)
        .map(([stage, cap]) => `${stageName(stage)} ${formats.count(cap)}`)
        .join(' · ')}
    </>
  );
}

function ChangeCaps({ partner }: PartnerProps) {
  const { partners: words, stage: stageName } = useTexts();
  const change = useChange(partner);
  const [caps, setCaps] = useState<ChangedCaps>({});
  const about = (
    <Flex vertical gap={12}>
      <span>{words.capsEffect}</span>
      <div className="columns">
        {capsOf(partner).map(([stage, cap]) => (
          <Field key={stage} label={stageName(stage)}>
            {(field) => (
              <InputNumber
                {...field}
                min={1}
                max={CAP_MAX}
                precision={0}
                placeholder={words.capsDefault}
                value={caps[stage] === undefined ? cap : caps[stage]}
                onChange={(value) => setCaps({ ...caps, [stage]: value })}
                style={{ width: 120, display: 'block' }}
              />
            )}
          </Field>
        ))}
      </div>
    </Flex>
  );
  return (
    <ActionButton
      role="admin"
      label={words.changeCaps}
      title={words.caps}
      about={about}
      reason="required"
      ready={Object.keys(caps).length > 0}
      button={{ size: 'small' }}
      onOpen={() => setCaps({})}
      run={(reason) => change({ caps }, reason)}
    />
  );
}
