import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';
import { AnsweredOptions } from './answered-options.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { MatchColumns } from './match-columns.tsx';
import styles from './option.module.css';
import { QuestionGroup, type QuestionGroupProps } from './question-group.tsx';

export interface MatchPair {
  readonly id: string;
  readonly left: ComponentChildren;
  readonly right: ComponentChildren;
  readonly why?: ComponentChildren;
}

interface MatchListProps extends QuestionGroupProps {
  readonly pairs: readonly MatchPair[];
  /** Distractors for the right-hand column, which don't match anything. */
  readonly spares?: readonly Omit<MatchPair, 'left'>[];
  /** The IDs of the pairs and spares, in the order of the right-hand column. */
  readonly offered: readonly string[];
  /** Maps each pair's ID to the ID of the pair or spare whose right-hand side the learner chose for it. */
  readonly matches: Readonly<Record<string, string>>;
  readonly onMatch: (matches: Readonly<Record<string, string>>) => void;
  readonly isAnswered?: boolean;
}

/** A matching question. Once it's answered, each pair is shown with its explanation. */
export function MatchList({
  pairs,
  spares = [],
  offered: rightColumnIds,
  matches,
  onMatch,
  isAnswered = false,
  ...groupProps
}: MatchListProps) {
  const getRightSide = (chosenId: string) => [...pairs, ...spares].find(({ id }) => id === chosenId)?.right ?? '';
  if (!isAnswered) {
    const left = pairs.map((pair) => ({ id: pair.id, text: pair.left }));
    const right = rightColumnIds.map((id) => ({ id, text: getRightSide(id) }));
    return (
      <QuestionGroup {...groupProps} hint="Tap a card, and then its match on the other side.">
        <MatchColumns cards={{ left, right }} matches={matches} onMatch={onMatch} />
      </QuestionGroup>
    );
  }
  return (
    <QuestionGroup {...groupProps}>
      <ul class="stack">
        {pairs.map((pair) => (
          <AnsweredPair key={pair.id} pair={pair} chosen={matches[pair.id]} getRightSide={getRightSide} />
        ))}
        {spares.map((spare) => (
          <AnsweredPair
            key={spare.id}
            pair={{ ...spare, left: 'Left over' }}
            chosen={undefined}
            getRightSide={getRightSide}
          />
        ))}
      </ul>
    </QuestionGroup>
  );
}

interface AnsweredPairProps {
  readonly pair: MatchPair;
  /** The ID of the right-hand side that the learner chose. `undefined` for a spare or an unmatched pair. */
  readonly chosen: string | undefined;
  /** Returns the right-hand side of the pair or spare with this ID. */
  readonly getRightSide: (id: string) => ComponentChildren;
}

/** Shows the learner's choice if it was wrong, followed by the correct answer and its explanation. */
function AnsweredPair({ pair, chosen: chosenId, getRightSide }: AnsweredPairProps) {
  const id = useId();
  const correctOption = { id: pair.id, text: pair.right, why: pair.why };
  const isWrong = chosenId !== undefined && chosenId !== pair.id;
  return (
    <li class={classNames('stack', styles.answeredPair)}>
      <b id={id}>{pair.left}</b>
      <AnsweredOptions
        labelledBy={id}
        options={isWrong ? [{ id: chosenId, text: getRightSide(chosenId) }, correctOption] : [correctOption]}
        chosen={[chosenId ?? '']}
        right={[pair.id]}
      />
    </li>
  );
}
