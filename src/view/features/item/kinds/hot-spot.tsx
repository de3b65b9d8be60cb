import type { SingleChoiceAnswer } from '#study/assessment/kinds/options.ts';
import type { ItemOf } from '#content/questions/item.ts';
import { HotSpotList, HotSpotRun } from '#view/figures/run-player/hot-spot-question.tsx';
import styles from '../item.module.css';
import type { AnswerProps, ItemRenderer } from '../item-renderer.ts';
import { sortByDisplayOrder, singleChoiceBehaviour, getOptionReasons, getCorrectOptionTexts } from './one-option.tsx';

/** A hot-spot item asks the learner to pick one spot in the diagram of a run, either by tapping it or from a list. */
export const hotSpotRenderer: ItemRenderer<ItemOf<'hot-spot'>, SingleChoiceAnswer> = {
  ...singleChoiceBehaviour,
  getCorrectAnswer: ({ spots }) => getCorrectOptionTexts(spots),
  reasons: ({ spots }, { chosen }) => getOptionReasons(spots, chosen),
  Diagram: (props) => (
    <div class={styles.run}>
      <HotSpotRun {...getHotSpotProps(props)} run={props.item.run} title="Diagram for this question" />
    </div>
  ),
  Answer: (props) => <HotSpotList {...getHotSpotProps(props)} labelledBy={props.labelledBy} hasDigitShortcuts />,
};

const getHotSpotProps = ({ item, shown, draft, onChange, isAnswered }: AnswerProps<ItemOf<'hot-spot'>>) => ({
  spots: sortByDisplayOrder(item.spots, shown.parts),
  chosen: draft.chosen[0] ?? null,
  onChoose: (id: string): void => onChange({ chosen: [id] }),
  isAnswered,
});
