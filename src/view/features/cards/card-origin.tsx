import { pluralise } from '#base/plural.ts';
import type { Source } from '#content/reference/source.ts';
import { getMajorRevision } from '#content/revision.ts';
import { isWordingOutdated } from '#study/progress/writing/card-wording.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import type { StudyCard } from '#study/cards/study-card.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { SourceLine } from '#view/ui/text/source-line.tsx';
import styles from './card-face.module.css';
import { OutdatedWording } from './outdated-wording.tsx';

interface CardOriginProps {
  readonly card: StudyCard;
  readonly row: CardRow | undefined;
  readonly sources: readonly Source[];
  /** False until the answer is revealed, because the card's origin would give it away. */
  readonly isShown: boolean;
  /** Called before the link to the paragraph is followed. */
  readonly onLeave?: () => void;
}

/**
 * Shows where a card comes from, with a link to the paragraph that teaches it. Renders nothing if there's no such link.
 * Sources are only cited for a course card in its original wording.
 */
export function CardOrigin({ card, row, sources, isShown, onLeave }: CardOriginProps) {
  const path = 'text' in card ? card.text.place : getParagraphPath(card.paragraph, card.module);
  // An own card's `place` can come from an imported file, so make sure that it doesn't lead outside the app.
  if (!isShown || !/^\/(learn|concepts|outages)\//.test(path)) return null;
  const isEdited = row?.reworded != null && !isWordingOutdated(row, getMajorRevision(card));
  const citedSources = 'text' in card || isEdited ? [] : sources.filter(({ id }) => card.sources.includes(id));
  return (
    <div class={`quiet stack ${styles.origin}`}>
      <OutdatedWording card={card} row={row} />
      {isEdited && <p>You’ve edited this card.</p>}
      <div class={styles.links}>
        <a href={href(path)} onClick={onLeave}>
          See the section
        </a>
        {citedSources.length > 0 && (
          <details>
            <summary>{pluralise(citedSources.length, 'Source')}</summary>
            {citedSources.map((source) => (
              <p key={source.id}>
                <SourceLine source={source} />
              </p>
            ))}
          </details>
        )}
      </div>
    </div>
  );
}
