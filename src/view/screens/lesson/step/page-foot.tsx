import { useContext, useLayoutEffect, useRef } from 'preact/hooks';
import { PinnedActions, type FigureAction } from '#figures/player/main-action.tsx';
import { Button } from '#ui/controls/button.tsx';
import { StudyFoot } from '#ui/layout/study-foot.tsx';
import type { LessonModel } from '../lesson-model.ts';
import type { StepsBack } from '../use-steps-back.ts';
import type { Exits } from './step-frame.tsx';

export interface PageFootProps {
  readonly model: LessonModel;
  readonly stepsBack: StepsBack;
  readonly exits: Exits;
}

/** The buttons below the text. Where they are not pinned, a figure that is under way has the main button itself. */
export function PageFoot({ model, stepsBack, exits: { onNext: onForward, onBack } }: PageFootProps) {
  const actions = useContext(PinnedActions);
  const { awaitsVerdict } = model.state.value;
  const isOwed = model.owed.value !== undefined;
  const nextVariant = awaitsVerdict ? 'plain' : 'go';
  const goBack = () => {
    if (!stepsBack.undoMove()) onBack?.();
  };
  return (
    <StudyFoot onBack={goBack}>
      {(isOwed || !actions) && (
        <Button variant={isOwed ? 'quiet' : nextVariant} onClick={onForward}>
          {isOwed ? 'Skip' : 'Next'}
        </Button>
      )}
      {actions && (
        <PinnedButton
          action={actions.value.toSorted(inPageOrder)[0]}
          onMove={stepsBack.noteMove}
          onNext={isOwed ? undefined : onForward}
        />
      )}
    </StudyFoot>
  );
}

const inPageOrder = (one: FigureAction, other: FigureAction) =>
  one.container.compareDocumentPosition(other.container) & Node.DOCUMENT_POSITION_FOLLOWING ? -1 : 1;

interface PinnedButtonProps {
  readonly action: FigureAction | undefined;
  readonly onMove: StepsBack['noteMove'];
  readonly onNext: (() => void) | undefined;
}

/** Operates the figure of the screen for as long as that has something to do, and then turns the page. */
function PinnedButton({ action, onMove, onNext }: PinnedButtonProps) {
  const button = useRef<HTMLElement>(null);
  // Skip disappears when it is pressed, so this button takes over the focus.
  const wasOwed = useRef(false);
  useLayoutEffect(() => {
    if (wasOwed.current && onNext && document.activeElement === document.body)
      button.current?.focus({ preventScroll: true });
    wasOwed.current = !onNext;
  });
  const { label, onPress } = action ?? { label: 'Next', onPress: onNext };
  const press = () => {
    if (action?.onUndo) onMove(action.onUndo);
    onPress?.();
  };
  return (
    <Button variant="go" isOff={!onPress} onClick={press} elementRef={button}>
      {label}
    </Button>
  );
}
