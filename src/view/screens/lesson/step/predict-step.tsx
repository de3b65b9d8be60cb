import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { PickedIds } from '#content/actions/options.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { StepActionOf } from '#content/lessons/step.ts';
import { useRunPlayer } from '#view/figures/run-player/use-run-player.ts';
import { FooterAction } from '#view/ui/layout/study-footer.tsx';
import { scrollBehavior } from '#view/ui/layout/bring-into-view.ts';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { RunDiagram } from '#view/figures/run-player/run-diagram.tsx';
import { StepWithOptions } from './step-options.tsx';
import styles from './step.module.css';
import type { ActionWidget, WidgetProps } from './widget.ts';

const loadRunDialog = async () => (await import('#view/figures/run-player/run-dialog.tsx')).RunDialog;

export const predictWidget: ActionWidget<StepActionOf<'predict'>, PickedIds> = { View: PredictStep };

/**
 * Shows the first `shownBefore` events of a run and asks how it ends. The rest of the run appears once the question is
 * closed.
 */
function PredictStep(props: WidgetProps<StepActionOf<'predict'>, PickedIds>) {
  const { ask, answer } = props;
  const { run, title, shownBefore, options } = ask;
  const [isReplayOpen, setReplayOpen] = useState(false);
  // Only animate the ending if the question was open while this step was on screen, and motion isn't reduced.
  const wasUnanswered = useRef(false);
  wasUnanswered.current ||= answer === undefined;
  const player = useRunPlayer(run.events.length, wasUnanswered.current ? shownBefore : run.events.length);
  useLayoutEffect(() => {
    if (!answer) player.seek(shownBefore);
    else if (wasUnanswered.current && scrollBehavior() === 'smooth') player.play();
    else player.seek(run.events.length);
  }, [answer]);
  const visibleEventCount = answer ? player.until : shownBefore;
  return (
    <>
      <StepWithOptions
        {...props}
        options={options}
        picture={
          <div class={styles.run}>
            <RunDiagram
              {...{ run, until: visibleEventCount }}
              isAwaitingPrediction={!answer}
              selected={visibleEventCount > 0 ? visibleEventCount - 1 : null}
              title={title}
            />
            <ol class="hidden-text" aria-label="What happened">
              {run.events.slice(0, answer ? undefined : shownBefore).map(({ text }, index) => (
                <li key={index}>{markupToPlainText(text)}</li>
              ))}
            </ol>
          </div>
        }
        extraAction={<FooterAction onClick={() => setReplayOpen(true)}>Replay</FooterAction>}
      />
      {isReplayOpen && <Deferred load={loadRunDialog} props={{ run, title, onClose: () => setReplayOpen(false) }} />}
    </>
  );
}
