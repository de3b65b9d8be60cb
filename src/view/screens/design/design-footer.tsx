import type { VNode } from 'preact';
import { Button } from '#view/ui/controls/button.tsx';
import { Foot } from '#view/ui/layout/footer.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { StudyFoot } from '#view/ui/layout/study-footer.tsx';
import { WithCode } from '#view/ui/text/text-with-code.tsx';
import { COMPARE_ID, showPart } from './jump-to-section.ts';
import { VerdictSummary, type VerdictPanelProps } from './verdict-panel.tsx';
import type { Visit } from './design-visit.ts';

interface FormFootProps extends Pick<VerdictPanelProps, 'words' | 'headline'>, Pick<Visit, 'view'> {
  /** Why the model can't judge these settings. */
  readonly refusal: string | null;
  readonly isSplit: boolean;
  readonly onShow: () => void;
}

export const Refusal = ({ refusal, headline }: Pick<FormFootProps, 'refusal' | 'headline'>): VNode | null =>
  refusal === null ? null : (
    <Notice tone="bad">
      <p>
        <strong>{headline}</strong> <WithCode text={refusal} />
      </p>
    </Notice>
  );

/** In a single column, the result stays in view with the button, so that a changed setting shows its effect at once. */
export function FormFoot({ view, isSplit, onShow, ...result }: FormFootProps): VNode {
  const isRefused = result.refusal !== null;
  const hasResult = !isSplit && (isRefused || view === 'form');
  return (
    <Foot>
      <div class="stack" data-whole={hasResult || undefined}>
        {hasResult && (isRefused ? <Refusal {...result} /> : <VerdictSummary {...result} />)}
        <Button variant="go" isOff={isRefused} onClick={onShow}>
          Show the answers
        </Button>
      </div>
    </Foot>
  );
}

interface VerdictFootProps {
  readonly isOff: boolean;
  readonly isSplit: boolean;
  readonly onEdit: () => void;
}

export const VerdictFoot = ({ isOff, isSplit, onEdit }: VerdictFootProps): VNode => (
  <StudyFoot>
    {!isSplit && <Button onClick={onEdit}>Change settings</Button>}
    <Button variant="go" isOff={isOff} onClick={(event) => showPart(COMPARE_ID, event)}>
      Compare
    </Button>
  </StudyFoot>
);
