import { useMemo, useRef, useState } from 'preact/hooks';
import type { WhatIf } from '#content/simulations/what-if.ts';
import type { LabMove } from '#simulation/lab/lab-moves.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { useMediaQuery } from '#view/ui/layout/use-media-query.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import { CompareDialog } from './comparison/compare-dialog.tsx';
import { LabControls, toggleLabPlayback } from './lab-controls.tsx';
import { ActiveFaultList } from './active-fault-list.tsx';
import { RecentLabEvents, HistoryDialog } from './history-dialog.tsx';
import type { LabModel } from './lab-model.ts';
import styles from './lab-screen.module.css';
import { LabNarration, getLabNarration } from './narration.tsx';
import { NodeStatePicture } from './pictures/node-state-picture.tsx';
import { LabConfigDialog } from './config-dialog.tsx';
import { LabStage } from './stage/lab-stage.tsx';
import { MessagesDialog } from './stage/messages-dialog.tsx';
import { NodeDialog } from './stage/node-dialog.tsx';
import { usePlaybackLoop } from './use-frames.ts';
import { SafetyCheckPanel } from './safety-check-panel.tsx';
import { WhatIfDialog, WhatIfPanel, WhatIfSection } from './what-if.tsx';
import layout from './workspace.module.css';

const PURPOSE = 'Crash nodes and cut links to see how a protocol copes. Pick a question, or start your own run.';

interface WorkspaceProps {
  readonly model: LabModel;
  readonly whatIfs: readonly WhatIf[];
  /** Without motion, a run goes in steps only. */
  readonly hasMotion: boolean;
}

/** A dialog by its name, that of a node, or that of the messages, with the key of the one that was tapped. */
type Opened =
  | 'setUp'
  | 'history'
  | 'whatIf'
  | 'again'
  | { readonly node: number }
  | { readonly message: string | null };

/** The cluster, the picture of what it holds, the sentence about what has just happened, and the controls. */
export function LabWorkspace({ model, whatIfs, hasMotion }: WorkspaceProps) {
  const progress = model.progress.value;
  const isWide = useMediaQuery('(min-width: 900px) and (min-height: 561px) and (orientation: landscape)');
  const isTall = useMediaQuery('(min-width: 600px) and (min-height: 1000px)');
  const hasRoom = isWide || isTall;
  const words = useRef<HTMLParagraphElement>(null);
  const { opened, open, close } = useDialogs(model);
  usePlaybackLoop(model);
  const questions = whatIfs.filter(({ protocol }) => protocol === model.settings.value.protocol);
  const isIntro = model.isIntro.value;
  // Until a run has a history, the questions take its place.
  const showsQuestions = isIntro || (hasRoom && progress?.count === 0 && model.asked.value === null);
  const make = (move: LabMove): void => {
    model.act(move);
    close();
    announce(getLabNarration(model));
  };
  const thing = typeof opened === 'object' ? opened : null;
  const moment = model.moment();
  // A dialog that opens or closes changes nothing about these two, and they are the largest parts.
  const [stage, picture] = useMemo(
    () =>
      moment === null
        ? []
        : [
            <LabStage
              key="stage"
              model={model}
              moment={moment}
              onNode={(node) => open({ node })}
              onMessage={(message) => open({ message })}
            />,
            <NodeStatePicture key="picture" model={model} moment={moment} />,
          ],
    [progress, moment?.cursor],
  );
  return (
    <div class={layout.workspace}>
      {/* The controls come after all nodes, which is too far for somebody who wants the narration to stop. */}
      {hasMotion && (
        <button type="button" class={classNames('hidden-text', styles.tool)} onClick={() => toggleLabPlayback(model)}>
          {model.isPlaying.value ? 'Pause the cluster' : 'Resume the cluster'}
        </button>
      )}
      {model.error.value !== null && <p class={layout.error}>{model.error.value}</p>}
      {progress && moment && (
        <>
          <div class={layout.panel} data-diagram="board" data-intro={isIntro}>
            {stage}
            <ActiveFaultList model={model} progress={progress} onRepaired={() => moveFocus(words.current)} />
            {picture}
          </div>
          <div class={layout.text}>
            {isIntro ? <p class={layout.purpose}>{PURPOSE}</p> : <LabNarration model={model} words={words} />}
            {/* The dialog has to close before the question that it has asked can take the focus. */}
            <WhatIfDialog model={model} whatIfs={questions} isOpen={opened === 'whatIf'} onClose={close} />
            <WhatIfPanel model={model} hasMotion={hasMotion} onExit={() => moveFocus(words.current)} />
            <SafetyCheckPanel model={model} progress={progress} />
            {showsQuestions && <WhatIfSection whatIfs={questions} onAsk={model.ask} />}
            {hasRoom && !showsQuestions && (
              <aside class={layout.history} aria-label="Recent history">
                <RecentLabEvents model={model} progress={progress} />
              </aside>
            )}
          </div>
          <LabControls model={model} hasMotion={hasMotion} hasQuestions={questions.length > 0} onOpen={open} />
          {/* A new child of the workspace would make the browser style all of it again. */}
          <div class={layout.sheets}>
            {thing && 'node' in thing && <NodeDialog moment={moment} node={thing.node} onMove={make} onClose={close} />}
            {thing && 'message' in thing && (
              <MessagesDialog moment={moment} selectedKey={thing.message} onMove={make} onClose={close} />
            )}
          </div>
          {(opened === 'again' || model.isComparisonLinked.value) && (
            <CompareDialog model={model} started={progress} onClose={close} />
          )}
          <HistoryDialog model={model} progress={progress} isOpen={opened === 'history'} onClose={close} />
          <LabConfigDialog model={model} progress={progress} isOpen={opened === 'setUp'} onClose={close} />
        </>
      )}
    </div>
  );
}

/** The run waits while a dialog is open. After a move on a node, it goes on as before. */
function useDialogs(model: LabModel) {
  const [opened, setOpened] = useState<Opened | null>(null);
  const resumes = useRef(false);
  return {
    opened,
    open: (dialog: Opened): void => {
      resumes.current = typeof dialog === 'object' && 'node' in dialog && model.isPlaying.peek();
      if (model.isPlaying.peek()) model.pause();
      setOpened(dialog);
    },
    close: (): void => {
      if (resumes.current) model.isPlaying.value = true;
      setOpened(null);
    },
  };
}
