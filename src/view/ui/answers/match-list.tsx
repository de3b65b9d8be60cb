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
  /** Right sides that match nothing. */
  readonly spares?: readonly Omit<MatchPair, 'left'>[];
  /** The ids of the pairs and the spares in the order in which their right sides are offered. */
  readonly offered: readonly string[];
  /** Maps the id of each pair to the id of the pair or the spare whose right side the learner chose for it. */
  readonly matches: Readonly<Record<string, string>>;
  readonly onMatch: (matches: Readonly<Record<string, string>>) => void;
  readonly isAnswered?: boolean;
}

/** Pairs to be matched. After the answer, each of them is explained. */
export function MatchList({
  pairs,
  spares = [],
  offered,
  matches,
  onMatch,
  isAnswered = false,
  ...group
}: MatchListProps) {
  const rightOf = (chosen: string) => [...pairs, ...spares].find(({ id }) => id === chosen)?.right ?? '';
  if (!isAnswered) {
    const left = pairs.map((pair) => ({ id: pair.id, text: pair.left }));
    const right = offered.map((id) => ({ id, text: rightOf(id) }));
    return (
      <QuestionGroup {...group} hint="Tap a card, and then its match on the other side.">
        <MatchColumns cards={{ left, right }} matches={matches} onMatch={onMatch} />
      </QuestionGroup>
    );
  }
  return (
    <QuestionGroup {...group}>
      <ul class="stack">
        {pairs.map((pair) => (
          <AnsweredPair key={pair.id} pair={pair} chosen={matches[pair.id]} rightOf={rightOf} />
        ))}
        {spares.map((spare) => (
          <AnsweredPair key={spare.id} pair={{ ...spare, left: 'Left over' }} chosen={undefined} rightOf={rightOf} />
        ))}
      </ul>
    </QuestionGroup>
  );
}

interface AnsweredPairProps {
  readonly pair: MatchPair;
  readonly chosen: string | undefined;
  readonly rightOf: (chosen: string) => ComponentChildren;
}

/** Shows the wrong choice, if there was one, and the right answer, with the explanation below the right answer. */
function AnsweredPair({ pair, chosen, rightOf }: AnsweredPairProps) {
  const id = useId();
  const right = { id: pair.id, text: pair.right, why: pair.why };
  const isMissed = chosen !== undefined && chosen !== pair.id;
  return (
    <li class={classNames('stack', styles.answeredPair)}>
      <b id={id}>{pair.left}</b>
      <AnsweredOptions
        labelledBy={id}
        options={isMissed ? [{ id: chosen, text: rightOf(chosen) }, right] : [right]}
        chosen={[chosen ?? '']}
        right={[pair.id]}
      />
    </li>
  );
}
