import type { ComponentChildren } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Run } from '#content/figures/figure.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { ButtonProps } from '#view/ui/controls/button.tsx';
import { RunDiagram } from './run-diagram.tsx';
import { StepList } from './step-list.tsx';

interface DiagramWithTextProps {
  readonly run: Run;
  readonly title: string;
  /** How many events to show. Defaults to all of them. */
  readonly until?: number;
  /** Whether the learner has yet to predict what happens next. */
  readonly isAwaitingPrediction?: boolean;
  /** Whether the diagram is embedded in body text. See `RunDiagram`. */
  readonly isInText?: boolean;
  /** The index of the event that's highlighted in the diagram and the list. */
  readonly selected?: number | null;
  readonly onSelect?: (eventIndex: number) => void;
  /** Shown below the diagram while the list is hidden. */
  readonly caption?: ComponentChildren;
  /** Renders the controls below the caption or the list. They must include a `Button` with the given props. */
  readonly children: (textToggleProps: ButtonProps) => ComponentChildren;
}

/** A run's diagram, with an "As text" toggle that lists the same events as sentences. */
export function DiagramWithText(props: DiagramWithTextProps) {
  const {
    run,
    title,
    until = run.events.length,
    isAwaitingPrediction = false,
    selected = null,
    onSelect,
    caption,
  } = props;
  const [isListVisible, setListVisible] = useState(false);
  const sentences = useMemo(() => run.events.map(({ text }) => markupToPlainText(text)), [run]);
  return (
    <>
      <RunDiagram
        {...{ run, until, isAwaitingPrediction, selected, onSelect }}
        title={title}
        isInText={props.isInText}
      />
      {isListVisible ? <StepList steps={sentences} until={until} current={selected} onChoose={onSelect} /> : caption}
      {props.children({ children: 'As text', isPressed: isListVisible, onClick: () => setListVisible(!isListVisible) })}
    </>
  );
}
