import { useEffect, useRef, useState } from 'preact/hooks';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import type { LabModel } from './lab-model.ts';
import type { RunProgress } from './lab-state.ts';
import styles from './lab-screen.module.css';
import type { StartedRun } from '#simulation/lab/start-run.ts';
import type { HistoryViolation } from '#simulation/lab/violations.ts';
import { formatOperationLabel, formatViolationReason } from '#simulation/lab/lab-text.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';

/** How many worlds the search for a broken rule may look at, and how long the search for another run keeps the page busy. */
const MOST_WORLDS = 50_000;
const SLICE_MS = 30;

interface VerdictPartProps {
  readonly model: LabModel;
  readonly progress: RunProgress;
}

/** What went wrong, if something did. If a rule is missing or the set-up is unsafe, it also offers a run in which that does harm. */
export function SafetyCheckPanel({ model, progress: { setUp, run } }: VerdictPartProps) {
  const words = useRef<HTMLParagraphElement>(null);
  /** A button that has put a run on the board disappears, so the focus goes to the sentence about that run. */
  const focusWords = () => void setTimeout(() => moveFocus(words.current));
  const violation = run.violation();
  const missing = setUp.entry.brokenRules[setUp.settings.broken ?? ''];
  /** The position of the move that broke something among those that are kept. */
  const index = violation ? run.history().length - 1 - (run.moveCount() - violation.step) : -1;
  const isSeen = violation !== null && model.cursor.value >= index;
  const isPast = isSeen && index >= 0 && model.cursor.value > index;
  const isLooking = useShortestRun(model, { setUp, run });
  // A verdict would first give away the answer to a question, and then repeat it and cover the board on a phone.
  const asked = model.asked.value;
  const isInQuestion = asked !== null && (!asked.isAnswered || run.now() <= asked.whatIf.until);
  const { assessment } = setUp;
  const warning = assessment?.kind === 'sound' || asked !== null ? null : assessment;
  if (isInQuestion || (!isSeen && missing === undefined && warning === null)) return null;
  return (
    <section class={styles.verdict} data-tone={isSeen ? 'bad' : 'plain'} aria-label="Safety check">
      {isSeen ? (
        <>
          <p>
            <b>{formatViolationReason(violation.why)}</b> That violates “{violation.invariant}”.
          </p>
          {violation.history && (
            <Disclosure summary="What the clients saw">
              <p>{violation.history.explanation}</p>
              <History violation={violation.history} names={setUp.names} />
            </Disclosure>
          )}
        </>
      ) : (
        <p ref={words} tabIndex={-1}>
          {warning ? `${warning.kind === 'unsafe' ? 'Unsafe: ' : ''}${warning.text}` : `Broken rule: ${missing}`}
          {violation ? ' Step through the run to see what goes wrong.' : !warning && noHarmYet(isLooking)}
        </p>
      )}
      <div class={styles.offers}>
        {isPast && (
          <Button variant="quiet" onClick={() => model.seek(index)}>
            Go to that step
          </Button>
        )}
        {warning?.kind === 'unsafe' && !violation && (
          <Button variant="quiet" onClick={() => (model.showUnsafeRun(), focusWords())}>
            Show the run that breaks it
          </Button>
        )}
        {/* While a run that breaks it is being watched, the board needs the room. */}
        {missing !== undefined && !model.isPlaying.value && (isSeen || !violation) && (
          <Button
            variant="quiet"
            isDisabled={model.isSearching.value}
            onClick={() => void findAnother(model).then(focusWords)}
          >
            {model.isSearching.value ? (
              'Trying other runs'
            ) : (
              <span>
                Find another run <span class={isPast ? 'hidden-text' : undefined}>that breaks it</span>
              </span>
            )}
          </Button>
        )}
      </div>
    </section>
  );
}

const noHarmYet = (isLooking: boolean): string =>
  isLooking ? ' Looking for the run that breaks it.' : ' It hasn’t done any harm so far.';

/**
 * A rule is best understood from a run that goes wrong without it, so that run is the first one, unless the board shows one
 * of two compared runs. Returns whether the board is waiting for the search.
 */
function useShortestRun(model: LabModel, { setUp, run }: StartedRun): boolean {
  const { searches } = useServices();
  const { protocol, broken } = setUp.settings;
  const [isLooking, setLooking] = useState(false);
  useEffect(() => {
    if (broken === undefined || run.moveCount() > 0 || model.asked.value !== null) return;
    const compared = model.comparison.peek();
    if (compared?.setUp === setUp || compared?.original.setUp === setUp) return;
    const told = setUp.entry.harmfulRuns?.[broken];
    if (told) return model.showHarm(told);
    const search = new AbortController();
    const question = { protocol, broken, limit: MOST_WORLDS };
    setLooking(true);
    void searches.run(question, { signal: search.signal, onProgress: () => undefined }).then((outcome) => {
      if (!search.signal.aborted) setLooking(false);
      if (outcome.kind === 'found' && model.progress.peek()?.run === run && run.moveCount() === 0) {
        model.showHarm([], outcome.path);
      }
    });
    return () => {
      search.abort();
      setLooking(false);
    };
  }, [protocol, broken, model.shortestRunsAsked.value]);
  return isLooking && run.moveCount() === 0;
}

/** Searches in slices, so that the page still responds. */
async function findAnother(model: LabModel): Promise<void> {
  let start = performance.now();
  await model.findHarm(
    () => performance.now() - start > SLICE_MS,
    async () => {
      await new Promise((resolve) => setTimeout(resolve));
      start = performance.now();
    },
  );
}

const ROW_PX = 30;
const STEP_PX = 34;
const NAMES_PX = 62;

/** The operations as the bars that the check sees; numbers are their order, and the one without a position stands out. */
function History({ violation, names }: { readonly violation: HistoryViolation; readonly names: readonly string[] }) {
  const { operations, order, cannotPlace } = violation;
  // What began after the one without a position can have no part in it.
  const end = cannotPlace.returnedAt ?? Infinity;
  const shown = operations.filter(({ invokedAt }) => invokedAt < end).slice(-24);
  const first = Math.min(...shown.map(({ invokedAt }) => invokedAt));
  const last = Math.max(...shown.map(({ returnedAt, invokedAt }) => returnedAt ?? invokedAt + 1));
  const processes = [...new Set(shown.map(({ process }) => process))].toSorted((one, other) => one - other);
  const x = (rank: number): number => NAMES_PX + (Math.min(rank, last + 1) - first) * STEP_PX;
  const width = x(last + 1) + 12;
  const height = processes.length * ROW_PX + 6;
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
          <text key={process} x="0" y={row * ROW_PX + 24}>
            {names[process]}
          </text>
        ))}
        {shown.map((operation, index) => {
          const y = processes.indexOf(operation.process) * ROW_PX + 22;
          const position = order.get(operation);
          return (
            <g key={index} class={operation === cannotPlace ? styles.misplaced : undefined}>
              <line x1={x(operation.invokedAt)} x2={x(operation.returnedAt ?? last + 1)} y1={y + 3} y2={y + 3} />
              <text x={x(operation.invokedAt)} y={y - 4}>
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
