import type { ItemOf } from '#content/questions/item.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { OptionList, type OptionListProps } from '#view/ui/answers/option-list.tsx';
import { RunDiagram } from './run-diagram.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { Prose } from '../prose.tsx';
import styles from './hot-spot-question.module.css';

interface HotSpotProps {
  readonly spots: ItemOf<'hot-spot'>['spots'];
  /** The ID of the chosen spot. */
  readonly chosen: string | null;
  readonly onChoose: (id: string) => void;
  readonly isAnswered: boolean;
}

interface HotSpotRunProps extends HotSpotProps {
  readonly run: ItemOf<'hot-spot'>['run'];
  readonly title: string;
}

/** Returns `undefined` until the question is answered, so that nothing gives the answer away. */
const getCorrectSpotIds = ({ spots, isAnswered }: HotSpotProps): readonly string[] | undefined =>
  isAnswered ? spots.filter((spot) => spot.isRight).map((spot) => spot.id) : undefined;

/** A run's diagram, in which the learner answers by choosing one of the numbered spots. */
export function HotSpotRun(props: HotSpotRunProps) {
  const { run, spots, title, chosen, onChoose } = props;
  const chooseSpot = (id: string) => {
    onChoose(id);
    announce(`Chosen: ${markupToPlainText(spots.find((spot) => spot.id === id)?.text ?? '')}`);
  };
  return (
    <div class={styles.question}>
      <RunDiagram
        run={run}
        title={title}
        choice={{ spots, chosen, right: getCorrectSpotIds(props), onChoose: chooseSpot }}
      />
      <Disclosure summary="Steps as text">
        {/* The steps aren't numbered, because their numbers would be confused with the spots' numbers. */}
        <ul class={`box lines ${styles.steps}`} aria-label="Steps as text">
          {run.events.map(({ text }, index) => (
            <li key={index}>{markupToPlainText(text)}</li>
          ))}
        </ul>
      </Disclosure>
    </div>
  );
}

/**
 * The same spots as a list, for keyboard and screen reader users. On a phone, an unanswered list shows only the
 * numbers, with the chosen spot's text below them.
 */
export function HotSpotList(
  props: HotSpotProps & Pick<OptionListProps, 'legend' | 'labelledBy' | 'hasDigitShortcuts'>,
) {
  const { spots, chosen, onChoose, isAnswered, ...optionListProps } = props;
  return (
    <div class={classNames(styles.question, !isAnswered && styles.open)}>
      <OptionList
        {...optionListProps}
        options={spots.map((spot, index) => ({
          id: spot.id,
          text: (
            <>
              <b class={styles.number}>{index + 1}</b>{' '}
              <span class={styles.place}>
                <Prose text={spot.text} />
              </span>
            </>
          ),
          why: <Prose text={spot.why} />,
        }))}
        chosen={chosen}
        onChoose={onChoose}
        right={getCorrectSpotIds(props)}
      />
      {!isAnswered && (
        <div class={styles.chosen} aria-hidden="true">
          <p class="quiet" data-shown={chosen === null}>
            Tap a number here or in the diagram.
          </p>
          {spots.map(({ id, text }) => (
            <p key={id} data-shown={id === chosen}>
              {markupToPlainText(text)}
            </p>
          ))}
        </div>
      )}
    </div>
  );
}
