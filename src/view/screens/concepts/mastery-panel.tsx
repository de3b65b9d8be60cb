import type { VNode } from 'preact';
import { useId } from 'preact/hooks';
import { MIN_CORRECT_TO_PASS_QUIZ } from '#study/assessment/quiz-size.ts';
import { getConceptTopic } from '#study/progress/course/quiz-history.ts';
import type { QuizStatus } from '#study/progress/course/quiz-status.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import type { ConceptMastery, MasteryPart } from '#study/progress/mastery/mastery.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { formatMasteryStatus, formatPartProgress, partNames } from '#view/features/mastery/mastery-text.ts';
import { getPartAction } from '#view/features/mastery/part-action.ts';
import { getQuizPath } from '#view/features/modules/quiz-paths.ts';
import { formatUnfinishedStatus, useQuizStatuses } from '#view/features/modules/quiz-status.tsx';
import { useLateFragment } from '#view/features/page/use-late-fragment.ts';
import { CARDS_FRAGMENT } from './concept-cards.tsx';
import styles from './mastery-panel.module.css';

interface MasteryPanelProps {
  readonly mastery: ConceptMastery;
  readonly standing: Standing;
  /** What the row for the cards expands to show. */
  readonly cardList: VNode;
  readonly onOpenLesson: () => void;
}

/** A key concept's status, and a row for each of its parts that says how far it has got. */
export function MasteryPanel({ mastery, standing, cardList, onOpenLesson }: MasteryPanelProps): VNode {
  const statusId = useId();
  const quizStatus = useQuizStatuses()(getConceptTopic(mastery.concept.id));
  const isCardListLinked = useServices().navigation.currentUrl().fragment === CARDS_FRAGMENT;
  useLateFragment(isCardListLinked);
  return (
    <div class={styles.panel}>
      <div class={styles.status}>
        <h2 id={statusId} data-status={mastery.needsRefresh ? 'refresh' : mastery.status}>
          {mastery.status === 'mastered' && <Icon name={mastery.needsRefresh ? 'dueAgain' : 'check'} />}
          {formatMasteryStatus(mastery)}
        </h2>
        <p class="quiet">{describeStatus(mastery)}</p>
      </div>
      <ul class={`box lines ${styles.parts}`} aria-label="Mastery" aria-describedby={statusId}>
        {mastery.parts.map((part) => {
          const row = <PartRow part={part} need={describeNeed(part, quizStatus)} />;
          const onClick = part.kind === 'lesson' && { onClick: onOpenLesson };
          return (
            <li key={part.kind}>
              {part.kind === 'cards' ? (
                <Disclosure summary={row} isOpen={isCardListLinked}>
                  {cardList}
                </Disclosure>
              ) : (
                <LinkRow href={getPartHref(mastery, part, standing)} {...onClick}>
                  {row}
                </LinkRow>
              )}
            </li>
          );
        })}
      </ul>
    </div>
  );
}

/** Holds the panel's place until the log has been read, so that the rows below it hardly move. */
export const MasteryPanelPlaceholder = (): VNode => <div class={styles.placeholder} />;

const PartRow = ({ part, need }: { readonly part: MasteryPart; readonly need: string }): VNode => (
  <span class={styles.row}>
    <span class={styles.mark} data-part={part.kind} data-done={part.isDone || undefined}>
      {part.isDone && <Icon name="check" />}
    </span>
    <span>
      {partNames[part.kind]}
      <span class="hidden-text">{part.isDone ? ', done:' : ', to do:'}</span>
    </span>{' '}
    <span class={`quiet ${styles.progress}`}>
      <span>{formatPartProgress(part)}</span>
      {need && <span> {need}</span>}
    </span>
  </span>
);

function describeStatus({ status, needsRefresh }: ConceptMastery): string {
  if (needsRefresh) return 'It still counts as mastered';
  return status === 'mastered' ? '' : 'Finish these to master it';
}

/** Says what the part's progress leaves out. Cards that are still to come would otherwise read as forgotten. */
function describeNeed(part: MasteryPart, quizStatus: QuizStatus | undefined): string {
  if (part.kind === 'cards') {
    const unseenCount = part.cardCount - part.seenCount;
    return part.isStarted && unseenCount > 0 ? `${unseenCount} not seen yet` : '';
  }
  if (part.kind !== 'quiz') return '';
  if (quizStatus?.kind === 'open') return formatUnfinishedStatus(quizStatus);
  if (part.isDone || !part.result) return '';
  return part.todaysResult ? 'retake it another day' : `${MIN_CORRECT_TO_PASS_QUIZ} needed`;
}

/** A finished lesson opens at its first section, and a quiz that was taken today opens at its result. */
function getPartHref(mastery: ConceptMastery, part: MasteryPart, standing: Standing): string {
  if (part.kind === 'quiz') {
    return href(getQuizPath(mastery.concept.id)) + (part.todaysResult ? `#${part.todaysResult.attempt}` : '');
  }
  const partToOpen = part.kind === 'lesson' && part.isDone ? { ...part, sectionsLeft: mastery.concept.lesson } : part;
  return href(getPartAction(mastery, partToOpen, standing)?.path ?? `/learn/${mastery.concept.module}/`);
}
