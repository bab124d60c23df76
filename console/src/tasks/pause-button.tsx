/** Pauses or resumes a partner or a stage, with a reason. People without the role do not see it. */
import { pausePartner, pauseStage, resumePartner, resumeStage, type StageName } from '../api/client.ts';
import { optionalReason } from '../api/optional-reason.ts';
import { ActionButton } from '../parts/action-button.tsx';
import { useTexts } from '../texts/language.ts';

export type Pausable =
  { readonly partnerOrgId: string; readonly partnerName: string } | { readonly stage: StageName };

interface PauseButtonProps {
  readonly target: Pausable;
  /** The current state. If it is true, the button resumes. */
  readonly paused: boolean;
  readonly size?: 'small';
}

export function PauseButton({ target, paused, size }: PauseButtonProps) {
  const { pauses: words, stage: nameOf } = useTexts();
  const isPartner = 'partnerOrgId' in target;
  const name = isPartner ? target.partnerName : nameOf(target.stage);
  const common = { role: 'operator', button: size === undefined ? {} : { size } } as const;
  if (paused)
    return (
      <ActionButton
        {...common}
        label={words.resume}
        title={isPartner ? words.resumePartner(name) : words.resumeStage(name)}
        about={words.resumeAbout}
        reason="optional"
        run={(reason) => setPaused(target, false, reason)}
      />
    );
  return (
    <ActionButton
      {...common}
      label={words.pause}
      title={isPartner ? words.pausePartner(name) : words.pauseStage(name)}
      about={isPartner ? words.pausePartnerAbout : words.pauseStageAbout}
      reason="required"
      run={(reason) => setPaused(target, true, reason)}
    />
  );
}

function setPaused(target: Pausable, paused: boolean, reason: string): Promise<unknown> {
  const body = optionalReason(reason);
  if ('partnerOrgId' in target) {
    const path = { partnerOrgId: target.partnerOrgId };
    return paused ? pausePartner({ path, body }) : resumePartner({ path, body });
  }
  const path = { name: target.stage };
  return paused ? pauseStage({ path, body }) : resumeStage({ path, body });
}
