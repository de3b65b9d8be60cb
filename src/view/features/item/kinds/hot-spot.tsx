import type { OneChosen } from '#study/assessment/kinds/options.ts';
import type { ItemOf } from '#content/questions/item.ts';
import { HotSpotList, HotSpotRun } from '#view/figures/player/hot-spot-question.tsx';
import styles from '../item.module.css';
import type { AnswerProps, DrawnKind } from '../item-renderer.ts';
import { arranged, oneOption, optionReasons, rightTexts } from './one-option.tsx';

export const drawnHotSpot: DrawnKind<ItemOf<'hot-spot'>, OneChosen> = {
  ...oneOption,
  rightAnswer: ({ spots }) => rightTexts(spots),
  reasons: ({ spots }, { chosen }) => optionReasons(spots, chosen),
  Diagram: (props) => (
    <div class={styles.run}>
      <HotSpotRun {...spotsOf(props)} run={props.item.run} title="Diagram for this question" />
    </div>
  ),
  Answer: (props) => <HotSpotList {...spotsOf(props)} labelledBy={props.labelledBy} hasKeys />,
};

const spotsOf = ({ item, shown, draft, onChange, isAnswered }: AnswerProps<ItemOf<'hot-spot'>>) => ({
  spots: arranged(item.spots, shown.parts),
  chosen: draft.chosen[0] ?? null,
  onChoose: (id: string): void => onChange({ chosen: [id] }),
  isAnswered,
});
