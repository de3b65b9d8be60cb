import { useEffect, useRef, useState } from 'preact/hooks';
import { nullIfImportFailed } from '#device/services/null-if-import-failed.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import type { LabModel } from './lab-model.ts';
import type { RunProgress } from './lab-state.ts';
import styles from './lab-screen.module.css';
import type { StartedRun } from '#optional/lab/rules/start-run.ts';
import type { HistoryViolation } from '#optional/lab/rules/violations.ts';
import { formatOperationLabel, formatViolationReason } from '#optional/lab/rules/lab-text.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';

/** The most worlds that the search for a violation may visit. */
const MAX_SEARCH_WORLDS = 50_000;
/** How long the search for another run may block the main thread at a time. */
const SLICE_MS = 30;

interface SafetyCheckPanelProps {
  readonly model: LabModel;
  readonly progress: RunProgress;
}

/**
 * Reports the run's invariant violation once the view has reached it. If a rule is broken or the configuration is
 * unsafe, it also says so and offers a run in which that causes harm.
 */
export function SafetyCheckPanel({ model, progress: { setUp, run } }: SafetyCheckPanelProps) {
  const messageRef = useRef<HTMLParagraphElement>(null);
  /** A button disappears once it has put a run on the board, so move the focus to the message about that run. */
  const focusMessage = () => void setTimeout(() => moveFocus(messageRef.current));
  const violation = run.violation();
  const brokenRuleDescription = setUp.entry.brokenRules[setUp.settings.broken ?? ''];
  /**
   * The index in the run's history of the move that caused the violation. Negative if that move isn't in the history,
   * or if there's no violation.
   */
  const violationIndex = violation ? run.history().length - 1 - (run.moveCount() - violation.step) : -1;
  const isViolationReached = violation !== null && model.cursor.value >= violationIndex;
  const isPastViolation = isViolationReached && violationIndex >= 0 && model.cursor.value > violationIndex;
  const isAwaitingSearch = useShortestRun(model, { setUp, run });
  // During a what-if question, this panel would give away the answer, and then repeat it and cover a phone's board.
  const activeWhatIf = model.activeWhatIf.value;
  const isInQuestion = activeWhatIf !== null && (!activeWhatIf.isAnswered || run.now() <= activeWhatIf.whatIf.until);
  const { assessment } = setUp;
  const warning = assessment?.kind === 'sound' || activeWhatIf !== null ? null : assessment;
  if (isInQuestion || (!isViolationReached && brokenRuleDescription === undefined && warning === null)) return null;
  return (
    <section class={styles.verdict} data-tone={isViolationReached ? 'bad' : 'plain'} aria-label="Safety check">
      {isViolationReached ? (
        <>
          <p>
            <b>{formatViolationReason(violation.why)}</b> That violates “{violation.invariant}”.
          </p>
          {violation.history && (
            <Disclosure summary="What the clients saw">
              <p>{violation.history.explanation}</p>
              <ClientHistoryDiagram violation={violation.history} names={setUp.names} />
            </Disclosure>
          )}
        </>
      ) : (
        <p ref={messageRef} tabIndex={-1}>
          {warning
            ? `${warning.kind === 'unsafe' ? 'Unsafe: ' : ''}${warning.text}`
            : `Broken rule: ${brokenRuleDescription}`}
          {violation
            ? ' Step through the run to see what goes wrong.'
            : !warning && describeNoHarmYet(isAwaitingSearch)}
        </p>
      )}
      <div class={styles.offers}>
        {isPastViolation && (
          <Button variant="quiet" onClick={() => model.seek(violationIndex)}>
            Go to that step
          </Button>
        )}
        {warning?.kind === 'unsafe' && !violation && (
          <Button variant="quiet" onClick={() => (model.showUnsafeRun(), focusMessage())}>
            Show the run that breaks it
          </Button>
        )}
        {/* While the learner is watching a harmful run, the board needs the space. */}
        {brokenRuleDescription !== undefined && !model.isPlaying.value && (isViolationReached || !violation) && (
          <Button
            variant="quiet"
            isDisabled={model.isSearching.value}
            onClick={() => void findAnotherRun(model).then(focusMessage)}
          >
            {model.isSearching.value ? (
              'Trying other runs'
            ) : (
              <span>
                Find another run <span class={isPastViolation ? 'hidden-text' : undefined}>that breaks it</span>
              </span>
            )}
          </Button>
        )}
      </div>
    </section>
  );
}

const describeNoHarmYet = (isAwaitingSearch: boolean): string =>
  isAwaitingSearch ? ' Looking for the run that breaks it.' : ' It hasn’t done any harm so far.';

/**
 * When a rule is broken, shows the shortest run that goes wrong (or the rule's scripted run), because that's the best
 * way to understand the rule. Does nothing if the run has already started, belongs to a what-if question, or is one of
 * two compared runs. Returns whether the board is waiting for the search.
 */
function useShortestRun(model: LabModel, { setUp, run }: StartedRun): boolean {
  const { searches } = useServices();
  const { protocol, broken: brokenRuleId } = setUp.settings;
  const [isSearching, setSearching] = useState(false);
  useEffect(() => {
    if (brokenRuleId === undefined || run.moveCount() > 0 || model.activeWhatIf.value !== null) return;
    const comparison = model.comparison.peek();
    if (comparison?.setUp === setUp || comparison?.original.setUp === setUp) return;
    const script = setUp.entry.scriptedCounterexamples?.[brokenRuleId];
    if (script) return model.showHarmfulRun(script);
    const controller = new AbortController();
    const request = { protocol, broken: brokenRuleId, limit: MAX_SEARCH_WORLDS };
    setSearching(true);
    const search = searches.run(request, { signal: controller.signal, onProgress: () => undefined });
    void search.catch(nullIfImportFailed).then((outcome) => {
      if (!controller.signal.aborted) setSearching(false);
      if (outcome?.kind === 'found' && model.progress.peek()?.run === run && run.moveCount() === 0) {
        model.showHarmfulRun([], outcome.path);
      }
    });
    return () => {
      controller.abort();
      setSearching(false);
    };
  }, [protocol, brokenRuleId, model.shortestRunRequestCount.value]);
  return isSearching && run.moveCount() === 0;
}

/** Searches in time slices, so that the page stays responsive. */
async function findAnotherRun(model: LabModel): Promise<void> {
  let sliceStart = performance.now();
  await model.findHarmfulRun(
    () => performance.now() - sliceStart > SLICE_MS,
    async () => {
      await new Promise((resolve) => setTimeout(resolve));
      sliceStart = performance.now();
    },
  );
}

const ROW_HEIGHT_PX = 30;
const STEP_WIDTH_PX = 34;
const NAME_COLUMN_WIDTH_PX = 62;

/**
 * Draws each operation as a bar, as the linearisability checker sees it. The numbers give the operations' order, and
 * the operation that doesn't fit in that order is highlighted. At most the last 24 operations are drawn.
 */
function ClientHistoryDiagram({
  violation,
  names,
}: {
  readonly violation: HistoryViolation;
  readonly names: readonly string[];
}) {
  const { operations, order, cannotPlace: misplacedOperation } = violation;
  // Operations that started after the highlighted one returned can't have played any part in the violation.
  const cutoff = misplacedOperation.returnedAt ?? Infinity;
  const visibleOperations = operations.filter(({ invokedAt }) => invokedAt < cutoff).slice(-24);
  // The checker's times are ranks: positions in the sequence of all invocations and responses.
  const firstRank = Math.min(...visibleOperations.map(({ invokedAt }) => invokedAt));
  const lastRank = Math.max(...visibleOperations.map(({ returnedAt, invokedAt }) => returnedAt ?? invokedAt + 1));
  const processes = [...new Set(visibleOperations.map(({ process }) => process))].toSorted((a, b) => a - b);
  const rankToX = (rank: number): number =>
    NAME_COLUMN_WIDTH_PX + (Math.min(rank, lastRank + 1) - firstRank) * STEP_WIDTH_PX;
  const width = rankToX(lastRank + 1) + 12;
  const height = processes.length * ROW_HEIGHT_PX + 6;
  return (
    <div class={styles.history} role="group" aria-label="Client history" tabIndex={0}>
      <svg
        width={width}
        height={height}
        viewBox={`0 0 ${width} ${height}`}
        role="img"
        aria-label="Each client operation, from its request to its response"
      >
        {processes.map((process, row) => (
          <text key={process} x="0" y={row * ROW_HEIGHT_PX + 24}>
            {names[process]}
          </text>
        ))}
        {visibleOperations.map((operation, index) => {
          const y = processes.indexOf(operation.process) * ROW_HEIGHT_PX + 22;
          const position = order.get(operation);
          return (
            <g key={index} class={operation === misplacedOperation ? styles.misplaced : undefined}>
              <line
                x1={rankToX(operation.invokedAt)}
                x2={rankToX(operation.returnedAt ?? lastRank + 1)}
                y1={y + 3}
                y2={y + 3}
              />
              <text x={rankToX(operation.invokedAt)} y={y - 4}>
                {position !== undefined && `${position}. `}
                {formatOperationLabel(operation)}
              </text>
            </g>
          );
        })}
      </svg>
    </div>
  );
}
