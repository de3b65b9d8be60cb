import type { DeckCard } from '#content/compiled.ts';
import type { Source } from '#content/track.ts';
import { pathOfParagraph } from '#features/reading/paragraph-path.ts';
import { href } from '#services/device/navigation-service.ts';
import { SourceLine } from '#ui/text/source-line.tsx';

interface CardOriginProps {
  readonly card: DeckCard;
  readonly sources: readonly Source[];
  /** False until the answer is shown, because the origin of the card would give it away. */
  readonly isShown: boolean;
  /** Called before the link to the paragraph is followed. */
  readonly onLeave: () => void;
}

/** Says where a card comes from, with a link to the paragraph that teaches it, and the sources of the card. */
export function CardOrigin({ card, sources, isShown, onLeave }: CardOriginProps) {
  if (!isShown) return null;
  const cited = sources.filter(({ id }) => card.sources.includes(id));
  return (
    <div class="quiet stack">
      <p>
        <a href={href(pathOfParagraph(card.paragraph, card.module))} onClick={onLeave}>
          Where it is taught
        </a>
      </p>
      {cited.map((source) => (
        <p key={source.id}>
          <SourceLine source={source} />
        </p>
      ))}
    </div>
  );
}
