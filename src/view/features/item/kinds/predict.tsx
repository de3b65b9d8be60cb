import type { SingleChoiceAnswer } from '#study/assessment/kinds/options.ts';
import type { ItemOf } from '#content/questions/item.ts';
import { PredictionRun } from '#view/figures/run-player/prediction-run.tsx';
import styles from '../item.module.css';
import type { ItemRenderer } from '../item-renderer.ts';
import { singleChoiceBehaviour, SingleChoiceOptions, getOptionReasons, getCorrectOptionTexts } from './one-option.tsx';

/** A predict item shows the first `shownBefore` events of a run, and asks what happens next. */
export const predictRenderer: ItemRenderer<ItemOf<'predict'>, SingleChoiceAnswer> = {
  ...singleChoiceBehaviour,
  getCorrectAnswer: ({ options }) => getCorrectOptionTexts(options),
  reasons: ({ options }, { chosen }) => getOptionReasons(options, chosen),
  Answer: SingleChoiceOptions,
  Diagram: (props) => (
    <div class={styles.run}>
      <PredictionRun
        run={props.item.run}
        title="Diagram for this question"
        shownBefore={props.item.shownBefore}
        isAnswered={props.isAnswered}
      />
    </div>
  ),
};
