import type { VNode } from 'preact';
import { capitalise } from '#base/capitalise.ts';
import { ITEMS_PER_QUIZ, MIN_CORRECT_TO_PASS_QUIZ } from '#study/assessment/quiz-size.ts';
import type { Collection } from '#study/planner/collection.ts';
import { getConceptTopic } from '#study/progress/course/quiz-history.ts';
import type { QuizStatus } from '#study/progress/course/quiz-status.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import { type ConceptMastery, type MasteryPart, findPart } from '#study/progress/mastery/mastery.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';
import { formatMasteryStatus, formatPartProgress, partNames } from '#view/features/mastery/mastery-text.ts';
import { getPartAction } from '#view/features/mastery/part-action.ts';
import { PartIcon } from '#view/features/mastery/part-icons.tsx';
import { getQuizPath } from '#view/features/modules/quiz-paths.ts';
import { formatUnfinishedStatus, useQuizStatuses } from '#view/features/modules/quiz-status.tsx';
import { CARDS_FRAGMENT } from './concept-cards.tsx';
import styles from './mastery-panel.module.css';

interface MasteryPanelProps {
  readonly mastery: ConceptMastery;
  readonly collection: Collection;
  readonly onOpenLesson: () => void;
}

/** A key concept's status, and a link for each of its parts that says how far it has got and what it still needs. */
export function MasteryPanel({ mastery, collection: { studyRows }, onOpenLesson }: MasteryPanelProps): VNode {
  const quizStatus = useQuizStatuses()(getConceptTopic(mastery.concept.id));
  return (
    <section class={styles.panel}>
      <div class={styles.status}>
        <h2>{formatMasteryStatus(mastery)}</h2>
        <p>{describeStatus(mastery)}</p>
      </div>
      <ul class={styles.parts} aria-label="Parts">
        {mastery.parts.map((part) => (
          <li key={part.kind} data-kind={part.kind}>
            <a href={getPartHref(mastery, part, studyRows)} onClick={part.kind === 'lesson' ? onOpenLesson : undefined}>
              <PartIcon part={part} />
              <b>{partNames[part.kind]}</b>
              <span class="hidden-text">{part.isDone ? ', done:' : ', to do:'}</span>
              {[capitalise(formatPartProgress(part)), describeNeed(part, quizStatus)].filter(Boolean).map((line) => (
                <small key={line}>
                  {WORD_SEPARATOR}
                  {keepCountsTogether(line)}
                </small>
              ))}
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Holds the panel's place until the log has been read, so that the rows below it hardly move. */
export const MasteryPanelPlaceholder = (): VNode => <div class={styles.panel} />;

/** The columns are narrow, and a count such as "17 of 20" is hard to read across two lines. */
const keepCountsTogether = (text: string): string => text.replace(/(\d) of (\d)/, '$1\u00a0of\u00a0$2');

function describeStatus(mastery: ConceptMastery): string {
  if (mastery.status === 'notStarted') return 'Do each part to master it';
  if (mastery.status === 'started') {
    const cards = findPart(mastery, 'cards');
    if (!cards?.isStarted || cards.isDone) return '';
    // Without a reason, "0 of 37" looks wrong to someone who has just recalled some, and unseen cards look forgotten.
    if (cards.learnedCount === 0) return 'A card counts once you recall it on a later day';
    return cards.seenCount < cards.cardCount
      ? `You haven’t seen ${cards.cardCount - cards.seenCount} of its cards yet`
      : '';
  }
  return '';
}

/** Says what an open part needs, unless its progress already does, as in "2 of 4 sections". */
function describeNeed(part: MasteryPart, quizStatus: QuizStatus | undefined): string {
  if (part.kind === 'cards') return part.isDone ? '' : `${part.neededCount} needed`;
  if (part.kind !== 'quiz') return '';
  if (quizStatus?.kind === 'open') return formatUnfinishedStatus(quizStatus);
  if (part.isDone) return '';
  return part.todaysResult ? 'Retake another day' : `${MIN_CORRECT_TO_PASS_QUIZ} of ${ITEMS_PER_QUIZ} to pass`;
}

/** A finished lesson opens at its first section, and a quiz that was taken today opens at its result. */
function getPartHref(mastery: ConceptMastery, part: MasteryPart, standing: Standing): string {
  if (part.kind === 'cards') return `#${CARDS_FRAGMENT}`;
  if (part.kind === 'quiz') {
    return href(getQuizPath(mastery.concept.id)) + (part.todaysResult ? `#${part.todaysResult.attempt}` : '');
  }
  const partToOpen = part.kind === 'lesson' && part.isDone ? { ...part, sectionsLeft: mastery.concept.lesson } : part;
  return href(getPartAction(mastery, partToOpen, standing)?.path ?? `/learn/${mastery.concept.module}/`);
}
