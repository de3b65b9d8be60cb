import type { VNode } from 'preact';
import { Button } from '#view/ui/controls/button.tsx';
import { Footer } from '#view/ui/layout/footer.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { TextWithCode } from '#view/ui/text/text-with-code.tsx';
import { COMPARE_SECTION_ID, jumpToVerdictSection } from './jump-to-section.ts';
import { VerdictSummary, type VerdictPanelProps } from './verdict-panel.tsx';
import type { DesignVisit } from './design-visit.ts';

interface DesignFormFooterProps extends Pick<VerdictPanelProps, 'verdict' | 'headline'>, Pick<DesignVisit, 'view'> {
  /** Why the model can't assess these settings, or `null` if it can. */
  readonly refusal: string | null;
  /** Whether the screen is wide enough for two columns. */
  readonly isSplit: boolean;
  /** Called when the learner asks to see the verdict. */
  readonly onShow: () => void;
}

/** Says why the model can't assess the settings. Renders nothing if it can. */
export const InvalidSettingsNotice = ({
  refusal,
  headline,
}: Pick<DesignFormFooterProps, 'refusal' | 'headline'>): VNode | null =>
  refusal === null ? null : (
    <Notice tone="bad">
      <p>
        <strong>{headline}</strong> <TextWithCode text={refusal} />
      </p>
    </Notice>
  );

/**
 * The footer below the form. In a single column, it also shows why the settings are invalid or, once the learner has
 * seen a verdict, a summary of the result. That way, changing a setting has a visible effect at once.
 */
export function DesignFormFooter({ view, isSplit, onShow, ...resultProps }: DesignFormFooterProps): VNode {
  const isInvalid = resultProps.refusal !== null;
  const showsResult = !isSplit && (isInvalid || view === 'form');
  return (
    <Footer>
      <div class="stack" data-whole={showsResult || undefined}>
        {showsResult && (isInvalid ? <InvalidSettingsNotice {...resultProps} /> : <VerdictSummary {...resultProps} />)}
        <Button variant="go" isDisabled={isInvalid} onClick={onShow}>
          Show the answers
        </Button>
      </div>
    </Footer>
  );
}

interface VerdictFooterProps {
  readonly isDisabled: boolean;
  readonly isSplit: boolean;
  readonly onEdit: () => void;
}

export const VerdictFooter = ({ isDisabled, isSplit, onEdit }: VerdictFooterProps): VNode => (
  <StudyFooter>
    {!isSplit && <Button onClick={onEdit}>Change settings</Button>}
    <Button variant="go" isDisabled={isDisabled} onClick={(event) => jumpToVerdictSection(COMPARE_SECTION_ID, event)}>
      Compare
    </Button>
  </StudyFooter>
);
