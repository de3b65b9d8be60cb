import { useMemo, useRef, useState } from 'preact/hooks';
import type { VNode } from 'preact';
import type { WhatIf } from '#content/simulations/what-if.ts';
import type { LabMove } from '#optional/lab/rules/lab-moves.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { useMediaQuery } from '#view/ui/layout/use-media-query.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import { serialiseLabSettings } from '#optional/lab/rules/settings-params.ts';
import { ShareDialog } from '#view/features/page/share-dialog.tsx';
import { CompareDialog } from './comparison/compare-dialog.tsx';
import { LabControls, toggleLabPlayback } from './lab-controls.tsx';
import { ActiveFaultList } from './active-fault-list.tsx';
import { RecentLabEvents, HistoryDialog } from './history-dialog.tsx';
import type { LabModel } from './lab-model.ts';
import styles from './lab-screen.module.css';
import { LabError } from './lab-error.tsx';
import { LabNarration, getLabNarration } from './narration.tsx';
import { NodeStatePicture } from './pictures/node-state-picture.tsx';
import { LabConfigDialog } from './config-dialog.tsx';
import { LabStage } from './stage/lab-stage.tsx';
import { MessagesDialog } from './stage/messages-dialog.tsx';
import { NodeDialog } from './stage/node-dialog.tsx';
import { usePlaybackLoop } from './use-frames.ts';
import { SafetyCheckPanel } from './safety-check-panel.tsx';
import { WhatIfDialog, WhatIfPanel, WhatIfSection } from './what-if.tsx';
import layoutStyles from './workspace.module.css';

const INTRO_TEXT = 'Crash nodes and cut links to see how a protocol copes. Pick a question, or start your own run.';

interface WorkspaceProps {
  readonly model: LabModel;
  readonly whatIfs: readonly WhatIf[];
  /** If false, the run can only be stepped through, not played. */
  readonly hasMotion: boolean;
}

/**
 * The open dialog. `setUp` is the configuration dialog, and `again` is the comparison with a changed run. `{ node }` is
 * a node's dialog, and `{ message }` is the messages dialog, with the key of the tapped message, if any.
 */
type ActiveDialog =
  | 'setUp'
  | 'history'
  | 'whatIf'
  | 'again'
  | 'share'
  | { readonly node: number }
  | { readonly message: string | null };

/** The lab's main view: the cluster, a diagram of the nodes' state, the narration and the controls. */
export function LabWorkspace({ model, whatIfs, hasMotion }: WorkspaceProps) {
  const progress = model.progress.value;
  const isWide = useMediaQuery('(min-width: 900px) and (min-height: 561px) and (orientation: landscape)');
  const isTall = useMediaQuery('(min-width: 600px) and (min-height: 1000px)');
  const hasRoomForHistory = isWide || isTall;
  const narrationRef = useRef<HTMLParagraphElement>(null);
  const { activeDialog, open, close } = useDialogs(model);
  usePlaybackLoop(model);
  const protocolWhatIfs = whatIfs.filter(({ protocol }) => protocol === model.settings.value.protocol);
  const isIntro = model.isIntro.value;
  // List the questions during the introduction, and in place of the history panel until the first move.
  const showsQuestions =
    isIntro || (hasRoomForHistory && progress?.moveCount === 0 && model.activeWhatIf.value === null);
  const makeMove = (move: LabMove): void => {
    model.applyAction(move);
    close();
    announce(getLabNarration(model));
  };
  const stageDialog = typeof activeDialog === 'object' ? activeDialog : null;
  const moment = model.getMoment();
  // These are the two largest subtrees, so they're memoised to avoid re-rendering them when a dialog opens or closes.
  const [stage, stateDiagram] = useMemo(
    () =>
      moment === null
        ? []
        : [
            <LabStage
              key="stage"
              model={model}
              moment={moment}
              onNodeTap={(node) => open({ node })}
              onOpenMessages={(message) => open({ message })}
            />,
            <NodeStatePicture key="picture" model={model} moment={moment} />,
          ],
    [progress, moment?.cursor],
  );
  return (
    <div class={layoutStyles.workspace}>
      {/*
       * The controls come after all the nodes in the tab order, which is too far for someone who wants the narration
       * to stop.
       */}
      {hasMotion && (
        <button type="button" class={classNames('hidden-text', styles.tool)} onClick={() => toggleLabPlayback(model)}>
          {model.isPlaying.value ? 'Pause the cluster' : 'Resume the cluster'}
        </button>
      )}
      <LabError model={model} onReplayed={() => moveFocus(narrationRef.current)} />
      {progress && moment && (
        <>
          <div
            class={layoutStyles.panel}
            data-diagram="board"
            data-intro={isIntro}
            data-can-undo={model.canUndoDiscard.value}
          >
            {stage}
            <ActiveFaultList model={model} progress={progress} onRepaired={() => moveFocus(narrationRef.current)} />
            {stateDiagram}
          </div>
          <div class={layoutStyles.text}>
            {isIntro ? (
              <p class={layoutStyles.purpose}>{INTRO_TEXT}</p>
            ) : (
              <LabNarration model={model} narrationRef={narrationRef} />
            )}
            {/* The dialog is rendered first, because it has to close before the chosen question can take the focus. */}
            <WhatIfDialog model={model} whatIfs={protocolWhatIfs} isOpen={activeDialog === 'whatIf'} onClose={close} />
            <WhatIfPanel model={model} hasMotion={hasMotion} onExit={() => moveFocus(narrationRef.current)} />
            <SafetyCheckPanel model={model} progress={progress} />
            {showsQuestions && <WhatIfSection whatIfs={protocolWhatIfs} onAsk={model.ask} />}
            {hasRoomForHistory && !showsQuestions && (
              <aside class={layoutStyles.history} aria-label="Recent history">
                <RecentLabEvents model={model} progress={progress} />
              </aside>
            )}
          </div>
          <LabControls
            model={model}
            hasMotion={hasMotion}
            hasQuestions={protocolWhatIfs.length > 0}
            onOpen={open}
            onUndone={() => moveFocus(narrationRef.current)}
          />
          {/*
           * These dialogs have a permanent wrapper, because adding a child to the workspace would make the browser
           * restyle all of it.
           */}
          <div class={layoutStyles.sheets}>
            {stageDialog && 'node' in stageDialog && (
              <NodeDialog moment={moment} node={stageDialog.node} onMove={makeMove} onClose={close} />
            )}
            {stageDialog && 'message' in stageDialog && (
              <MessagesDialog moment={moment} selectedKey={stageDialog.message} onMove={makeMove} onClose={close} />
            )}
          </div>
          {(activeDialog === 'again' || model.isComparisonLinked.value) && (
            <CompareDialog model={model} started={progress} onClose={close} />
          )}
          {activeDialog === 'share' && <ShareRunDialog model={model} onClose={close} />}
          <HistoryDialog model={model} progress={progress} isOpen={activeDialog === 'history'} onClose={close} />
          <LabConfigDialog model={model} progress={progress} isOpen={activeDialog === 'setUp'} onClose={close} />
        </>
      )}
    </div>
  );
}

/**
 * Tracks the open dialog, and pauses the run when one opens. If the run was playing, closing a node's dialog resumes
 * it. After any other dialog, it stays paused.
 */
function useDialogs(model: LabModel) {
  const [activeDialog, setActiveDialog] = useState<ActiveDialog | null>(null);
  const shouldResume = useRef(false);
  return {
    activeDialog,
    open: (dialog: ActiveDialog): void => {
      shouldResume.current = typeof dialog === 'object' && 'node' in dialog && model.isPlaying.peek();
      if (model.isPlaying.peek()) model.pause();
      setActiveDialog(dialog);
    },
    close: (): void => {
      if (shouldResume.current) model.isPlaying.value = true;
      setActiveDialog(null);
    },
  };
}

interface ShareRunDialogProps {
  readonly model: LabModel;
  readonly onClose: () => void;
}

function ShareRunDialog({ model, onClose }: ShareRunDialogProps): VNode {
  const settings = model.getSettingsForMoment();
  return (
    <ShareDialog
      heading={settings.ask ? 'Share this question' : 'Share this moment'}
      title="Lab"
      path={`/lab/#${serialiseLabSettings(settings)}`}
      isOpen
      onClose={onClose}
    >
      {settings.ask
        ? 'Anyone who opens the link is asked the same question.'
        : 'Anyone who opens the link sees the same run, with your moves, at this moment.'}
    </ShareDialog>
  );
}
