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
  /** How many events are shown. The default is all of them. */
  readonly until?: number;
  /** Whether the learner has yet to predict what happens next. */
  readonly isOpen?: boolean;
  readonly isInText?: boolean;
  /** The event that is marked in the diagram and in the list. */
  readonly selected?: number | null;
  readonly onSelect?: (event: number) => void;
  /** Stands below the diagram while the list is hidden. */
  readonly caption?: ComponentChildren;
  /** Draws what follows, which must include a `Button` with these props. */
  readonly children: (textSwitch: ButtonProps) => ComponentChildren;
}

/** The diagram of a run with the switch "As text", which lists the same events as sentences. */
export function DiagramWithText(props: DiagramWithTextProps) {
  const { run, title, until = run.events.length, isOpen = false, selected = null, onSelect, caption } = props;
  const [isText, setText] = useState(false);
  const sentences = useMemo(() => run.events.map(({ text }) => markupToPlainText(text)), [run]);
  return (
    <>
      <RunDiagram {...{ run, until, isOpen, selected, onSelect }} title={title} isInText={props.isInText} />
      {isText ? <StepList steps={sentences} until={until} current={selected} onChoose={onSelect} /> : caption}
      {props.children({ children: 'As text', isPressed: isText, onClick: () => setText(!isText) })}
    </>
  );
}
