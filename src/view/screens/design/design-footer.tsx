import type { VNode } from 'preact';
import { Button } from '#view/ui/controls/button.tsx';
import { Footer } from '#view/ui/layout/footer.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { TextWithCode } from '#view/ui/text/text-with-code.tsx';
import { COMPARE_SECTION_ID, jumpToVerdictSection } from './jump-to-section.ts';
import { VerdictSummary, type VerdictPanelProps } from './verdict-panel.tsx';
import type { DesignVisit } from './design-visit.ts';

interface FormFootProps extends Pick<VerdictPanelProps, 'words' | 'headline'>, Pick<DesignVisit, 'view'> {
  /** Why the model can't judge these settings. */
  readonly refusal: string | null;
  readonly isSplit: boolean;
  readonly onShow: () => void;
}

export const InvalidSettingsNotice = ({
  refusal,
  headline,
}: Pick<FormFootProps, 'refusal' | 'headline'>): VNode | null =>
  refusal === null ? null : (
    <Notice tone="bad">
      <p>
        <strong>{headline}</strong> <TextWithCode text={refusal} />
      </p>
    </Notice>
  );

/** In a single column, the result stays in view with the button, so that a changed setting shows its effect at once. */
export function DesignFormFooter({ view, isSplit, onShow, ...result }: FormFootProps): VNode {
  const isRefused = result.refusal !== null;
  const hasResult = !isSplit && (isRefused || view === 'form');
  return (
    <Footer>
      <div class="stack" data-whole={hasResult || undefined}>
        {hasResult && (isRefused ? <InvalidSettingsNotice {...result} /> : <VerdictSummary {...result} />)}
        <Button variant="go" isDisabled={isRefused} onClick={onShow}>
          Show the answers
        </Button>
      </div>
    </Footer>
  );
}

interface VerdictFootProps {
  readonly isDisabled: boolean;
  readonly isSplit: boolean;
  readonly onEdit: () => void;
}

export const VerdictFooter = ({ isDisabled, isSplit, onEdit }: VerdictFootProps): VNode => (
  <StudyFooter>
    {!isSplit && <Button onClick={onEdit}>Change settings</Button>}
    <Button variant="go" isDisabled={isDisabled} onClick={(event) => jumpToVerdictSection(COMPARE_SECTION_ID, event)}>
      Compare
    </Button>
  </StudyFooter>
);
