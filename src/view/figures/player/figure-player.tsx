import type { Figure } from '#content/figure.ts';
import { RunWithQuestion } from './run-with-question.tsx';
import type { PickedOption } from './use-picked.ts';

interface FigurePlayerProps {
  readonly figure: Figure;
  /** The option predicted on an earlier visit, or `null`. */
  readonly answered: string | null;
  /** Whether the learner chose to see the run without predicting how it ends. */
  readonly isSkipped?: boolean;
  readonly picked?: PickedOption;
  readonly onPredict: (choice: string, isRight: boolean) => void;
  /** Called when the learner has seen the run to its end, and therefore the verdict on the prediction. */
  readonly onVerdictShown?: () => void;
}

/** A figure in the text of a section. */
export function FigurePlayer({ figure, ...rest }: FigurePlayerProps) {
  const { prompt, options, answer } = figure.prediction;
  const { again } = figure;
  return (
    <RunWithQuestion
      run={figure}
      title={figure.title}
      shownBefore={figure.shownBefore}
      again={again && { title: again.title, run: again }}
      question={{ prompt, options, right: [answer], outcome: figure.outcome }}
      {...rest}
    />
  );
}
