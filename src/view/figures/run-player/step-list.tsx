import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import styles from './step-list.module.css';
import { useOverflow } from './use-overflow.ts';

interface StepListProps {
  /** A sentence for each event, in order. */
  readonly steps: readonly ComponentChildren[];
  /** How many events have happened so far. Later ones aren't listed. */
  readonly until?: number;
  /** The index of the step that's highlighted in the diagram. */
  readonly current: number | null;
  readonly onChoose?: ((index: number) => void) | undefined;
  readonly label?: string;
}

/** Roughly how many steps can be rendered in one frame. */
const STEPS_PER_FRAME = 40;

/** Shows a run as a list of sentences. It covers everything in the diagram, so a learner only needs one of the two. */
export function StepList(props: StepListProps) {
  const { steps, until = steps.length, current, onChoose, label = 'Steps as text' } = props;
  const listRef = useRef<HTMLOListElement>(null);
  const renderedCount = useIncrementalCount(until, STEPS_PER_FRAME);
  // If the current step is out of view, scroll the list to put it a third of the way down.
  useEffect(() => {
    const element = listRef.current;
    const stepElement = current === null ? null : element?.children[current];
    if (!element || !(stepElement instanceof HTMLElement)) return;
    const isVisible =
      stepElement.offsetTop >= element.scrollTop &&
      stepElement.offsetTop + stepElement.offsetHeight <= element.scrollTop + element.clientHeight;
    if (!isVisible) element.scrollTop = stepElement.offsetTop - element.clientHeight / 3;
  }, [current, renderedCount]);
  const isScrollable = useOverflow(listRef, [renderedCount]);
  // Preact skips elements that are the same objects as before, so each step re-renders two lines instead of the whole
  // list.
  const allLines = useMemo(
    () => steps.map((step, index) => <StepLine key={index} {...{ step, index, onChoose }} />),
    [steps, onChoose],
  );
  const lines = allLines.slice(0, renderedCount);
  const currentStep = current === null ? undefined : steps[current];
  if (current !== null && current < renderedCount) {
    lines[current] = <StepLine key={current} index={current} isCurrent {...{ step: currentStep, onChoose }} />;
  }
  return (
    <ol
      class={`box lines ${styles.steps}`}
      aria-label={label}
      ref={listRef}
      tabIndex={isScrollable && !onChoose ? 0 : undefined}
    >
      {lines}
    </ol>
  );
}

interface StepLineProps {
  readonly step: ComponentChildren;
  readonly index: number;
  readonly isCurrent?: boolean;
  readonly onChoose: StepListProps['onChoose'];
}

function StepLine({ step, index, isCurrent = false, onChoose }: StepLineProps) {
  const content = <NumberedText number={index + 1}>{step}</NumberedText>;
  return (
    <li aria-current={isCurrent ? 'step' : undefined}>
      {onChoose ? (
        <button type="button" data-print="yes" onClick={() => onChoose(index)}>
          {content}
        </button>
      ) : (
        <div>{content}</div>
      )}
    </li>
  );
}

function NumberedText({ number, children }: { readonly number: number; readonly children: ComponentChildren }) {
  return (
    <>
      <span class={styles.number} aria-hidden="true">
        {number}
      </span>
      <span>{children}</span>
    </>
  );
}

/**
 * Returns how many items of a list to render now. A long list grows by one batch per frame, so the page stays
 * responsive while it renders.
 */
function useIncrementalCount(length: number, batchSize: number): number {
  const [limit, setLimit] = useState(batchSize);
  const renderedCount = Math.min(length, limit);
  useEffect(() => {
    // Once everything is rendered, allow one more batch, so that the next step doesn't have to wait for a frame.
    if (renderedCount === length) return setLimit(renderedCount + batchSize);
    const frameId = requestAnimationFrame(() => setLimit(renderedCount + batchSize));
    return () => cancelAnimationFrame(frameId);
  }, [renderedCount, length, batchSize]);
  return renderedCount;
}
