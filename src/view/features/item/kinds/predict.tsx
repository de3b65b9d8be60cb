import type { OneChosen } from '#study/assessment/kinds/options.ts';
import type { ItemOf } from '#content/questions/item.ts';
import { RunBeforeAnswer } from '#view/figures/player/prediction-run.tsx';
import styles from '../item.module.css';
import type { DrawnKind } from '../item-renderer.ts';
import { oneOption, Options, optionReasons, rightTexts } from './one-option.tsx';

export const drawnPredict: DrawnKind<ItemOf<'predict'>, OneChosen> = {
  ...oneOption,
  rightAnswer: ({ options }) => rightTexts(options),
  reasons: ({ options }, { chosen }) => optionReasons(options, chosen),
  Answer: Options,
  Diagram: (props) => (
    <div class={styles.run}>
      <RunBeforeAnswer
        run={props.item.run}
        title="Diagram for this question"
        shownBefore={props.item.shownBefore}
        isAnswered={props.isAnswered}
      />
    </div>
  ),
};
