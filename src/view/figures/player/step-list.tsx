import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import styles from './step-list.module.css';
import { useOverflow } from './use-overflow.ts';

interface StepListProps {
  /** The sentences of the events, in order. */
  readonly steps: readonly ComponentChildren[];
  /** How many of the events have happened so far. The list shows no others. */
  readonly until?: number;
  /** The index of the step that the picture highlights. */
  readonly current: number | null;
  readonly onChoose?: ((index: number) => void) | undefined;
  readonly label?: string;
}

/** About as many steps as can be drawn in one frame. */
const SLICE = 40;

/** The run as a list of sentences. It tells everything that the picture shows, so a reader needs only one of them. */
export function StepList(props: StepListProps) {
  const { steps, until = steps.length, current, onChoose, label = 'Steps as text' } = props;
  const list = useRef<HTMLOListElement>(null);
  const count = useSlices(until, SLICE);
  useEffect(() => {
    const element = list.current;
    const step = current === null ? null : element?.children[current];
    if (!element || !(step instanceof HTMLElement)) return;
    const isSeen =
      step.offsetTop >= element.scrollTop &&
      step.offsetTop + step.offsetHeight <= element.scrollTop + element.clientHeight;
    if (!isSeen) element.scrollTop = step.offsetTop - element.clientHeight / 3;
  }, [current, count]);
  const scrolls = useOverflow(list, [count]);
  // Preact skips elements that are the same objects as before, so one step redraws two lines and not the whole list.
  const all = useMemo(
    () => steps.map((step, index) => <StepLine key={index} {...{ step, index, onChoose }} />),
    [steps, onChoose],
  );
  const lines = all.slice(0, count);
  const step = current === null ? undefined : steps[current];
  if (current !== null && current < count) {
    lines[current] = <StepLine key={current} index={current} isCurrent {...{ step, onChoose }} />;
  }
  return (
    <ol
      class={`box lines ${styles.steps}`}
      aria-label={label}
      ref={list}
      tabIndex={scrolls && !onChoose ? 0 : undefined}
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
  const words = <Numbered number={index + 1}>{step}</Numbered>;
  return (
    <li aria-current={isCurrent ? 'step' : undefined}>
      {onChoose ? (
        <button type="button" data-print="yes" onClick={() => onChoose(index)}>
          {words}
        </button>
      ) : (
        <div>{words}</div>
      )}
    </li>
  );
}

function Numbered({ number, children }: { readonly number: number; readonly children: ComponentChildren }) {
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
 * How many items of a list to draw now. A long list grows by one slice per frame, so that the page still responds to
 * taps while the list is being drawn.
 */
function useSlices(length: number, slice: number): number {
  const [allowed, setAllowed] = useState(slice);
  const drawn = Math.min(length, allowed);
  useEffect(() => {
    // Once everything is drawn we allow one more slice, so that the next step does not have to wait for a frame.
    if (drawn === length) return setAllowed(drawn + slice);
    const frame = requestAnimationFrame(() => setAllowed(drawn + slice));
    return () => cancelAnimationFrame(frame);
  }, [drawn, length, slice]);
  return drawn;
}
