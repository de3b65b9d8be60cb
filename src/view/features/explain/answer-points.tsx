/** The points that a good own-words answer makes, in a lesson, a review and on a concept's page. */
import type { VNode } from 'preact';
import type { OwnWords } from '#content/lessons/own-words.ts';
import { Prose } from '#view/figures/prose.tsx';
import { toggleOptionId } from '#view/ui/answers/checkbox-list.tsx';
import { ChoiceGroup } from '#view/ui/answers/option-list.tsx';
import styles from './explain.module.css';

interface PointsProps {
  readonly points: OwnWords['points'];
  /** The IDs of the points to mark as missed. */
  readonly missed?: readonly string[] | undefined;
}

interface PointsChecklistProps extends PointsProps {
  readonly ticked: readonly string[];
  readonly onChange: (ticked: readonly string[]) => void;
  readonly onSubmit?: (() => void) | undefined;
}

export const REVEAL_LABEL = 'Compare my answer';

export const getFinishLabel = (ticked: readonly string[]): string => (ticked.length === 0 ? 'None of these' : 'Done');

export const PointsChecklist = ({ points, missed, ticked, onChange, onSubmit }: PointsChecklistProps): VNode => (
  <ChoiceGroup
    type="checkbox"
    legend="A good answer makes these points. Which did you cover?"
    options={points.map(({ id, text }) => ({
      id,
      text: <Point text={text} mark={missed?.includes(id) && 'Missed last time'} />,
    }))}
    chosen={ticked}
    onChoose={(id) => onChange(toggleOptionId(ticked, id))}
    onSubmit={onSubmit}
    hasDigitShortcuts
  />
);

export const PointsList = ({ points, missed }: PointsProps): VNode => (
  <ul class="bullets">
    {points.map(({ id, text }) => (
      <li key={id}>
        <Point text={text} mark={missed?.includes(id) && 'Missed'} />
      </li>
    ))}
  </ul>
);

const Point = ({ text, mark }: { readonly text: string; readonly mark: string | false | undefined }): VNode => (
  <>
    <Prose text={text} /> {mark && <b class={styles.missed}>{mark}</b>}
  </>
);
