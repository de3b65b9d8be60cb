import type { VNode } from 'preact';
import { href } from '#device/services/browser/navigation-service.ts';
import type { CardsPart } from '#study/progress/mastery/cards-part.ts';
import { type ConceptMastery, type MasteryPart, findPart } from '#study/progress/mastery/mastery.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import styles from './mastery-row.module.css';
import {
  formatMasteryStatus,
  formatPartProgress,
  formatPartsLeft,
  formatRecheckCause,
  partNames,
} from './mastery-text.ts';
import { PartIcons } from './part-icons.tsx';

interface MasteryRowProps {
  readonly mastery: ConceptMastery;
  readonly today: StudyDay;
  /** Highlights the concept's failed quiz. Set it on one row at most. */
  readonly isWeakest?: boolean;
}

/**
 * A link to a concept's page that shows its parts, and says what's missing or weak. It takes its hue and its horizontal
 * padding from its container.
 */
export function MasteryRow({ mastery, today, isWeakest = false }: MasteryRowProps): VNode {
  const { concept, status } = mastery;
  return (
    <a class={styles.row} href={href(`/concepts/${concept.id}/`)} data-status={status}>
      <span class={styles.text}>
        <b>{concept.name} </b>
        {status !== 'started' && (
          <small class={styles.status}>
            {status !== 'notStarted' && <Icon name={status === 'mastered' ? 'check' : 'recheck'} />}
            {formatMasteryStatus(mastery)}{' '}
          </small>
        )}
        {status === 'recheck' && <small>{formatRecheckCause(mastery, today)} </small>}
        {status !== 'notStarted' && <OpenParts mastery={mastery} isWeakest={isWeakest} />}
      </span>
      {status !== 'notStarted' && <PartIcons mastery={mastery} />}
    </a>
  );
}

/** A failed quiz gets a line of its own, and the other open parts share one. */
function OpenParts({ mastery, isWeakest }: Required<Omit<MasteryRowProps, 'today'>>): VNode {
  const quiz = findPart(mastery, 'quiz');
  const failedQuiz = quiz?.result?.passed === false ? quiz : undefined;
  const parts = mastery.parts.filter((part) => !part.isDone && part !== failedQuiz);
  const [firstPart] = parts;
  const partsLeft = formatPartsLeft({ ...mastery, parts });
  // A count is more useful than a list while the lesson is under way, or if only the cards are left.
  const showsCount =
    firstPart?.isStarted && (firstPart.kind === 'lesson' || (firstPart.kind === 'cards' && parts.length === 1));
  return (
    <>
      {failedQuiz && <small data-weakest={isWeakest || undefined}>{formatPart(failedQuiz)} </small>}
      {firstPart && <small>{showsCount ? formatPart(firstPart) : partsLeft} </small>}
      {showsCount && parts.length > 1 && <span class="hidden-text">{partsLeft} </span>}
    </>
  );
}

function formatPart(part: MasteryPart): string {
  const need = part.kind === 'cards' ? `, and need ${part.neededCount}${formatUnseenCount(part)}` : '';
  return `${partNames[part.kind]}: ${formatPartProgress(part)}${need}`;
}

/** Cards that are still to come would otherwise read as forgotten. */
const formatUnseenCount = ({ cardCount, seenCount }: CardsPart): string =>
  seenCount < cardCount ? `. You haven’t seen ${cardCount - seenCount} yet.` : '';
