import type { VNode } from 'preact';
import { href } from '#device/services/browser/navigation-service.ts';
import type { CardsPart } from '#study/progress/mastery/cards-part.ts';
import { type ConceptMastery, type MasteryPart } from '#study/progress/mastery/mastery.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import styles from './mastery-row.module.css';
import { formatMasteryStatus, formatPartProgress, formatPartsLeft, partNames } from './mastery-text.ts';
import { PartIcons } from './part-icons.tsx';

interface MasteryRowProps {
  readonly mastery: ConceptMastery;
}

/**
 * A link to a concept's page that shows its parts, and says what's missing. It takes its hue and its horizontal
 * padding from its container.
 */
export function MasteryRow({ mastery }: MasteryRowProps): VNode {
  const { concept, status } = mastery;
  return (
    <a class={styles.row} href={href(`/concepts/${concept.id}/`)} data-status={status}>
      <span class={styles.text}>
        <b>{concept.name} </b>
        {status !== 'started' && (
          <small class={styles.status}>
            {status !== 'notStarted' && <Icon name={mastery.needsRefresh ? 'dueAgain' : 'check'} />}
            {formatMasteryStatus(mastery)}{' '}
          </small>
        )}
        {status !== 'notStarted' && <OpenParts mastery={mastery} />}
      </span>
      {status !== 'notStarted' && <PartIcons mastery={mastery} />}
    </a>
  );
}

/** Counts the part that's under way, or else lists the open parts. */
function OpenParts({ mastery }: MasteryRowProps): VNode | null {
  const parts = mastery.parts.filter(({ isDone }) => !isDone);
  const [firstPart] = parts;
  if (!firstPart) return null;
  const partsLeft = formatPartsLeft(mastery);
  const failedQuiz = parts.find((part) => part.kind === 'quiz' && part.isStarted);
  const isUnderWay = firstPart.isStarted && (firstPart.kind === 'lesson' || parts.length === 1);
  const countedPart = failedQuiz ?? (isUnderWay ? firstPart : undefined);
  if (!countedPart) return <small>{partsLeft} </small>;
  return (
    <>
      <small>{formatPart(countedPart)} </small>
      {parts.length > 1 && <span class="hidden-text">{partsLeft} </span>}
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
