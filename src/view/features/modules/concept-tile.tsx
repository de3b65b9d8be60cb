import type { ComponentChildren } from 'preact';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Concept } from '#content/reference/concept.ts';
import type { ConceptMastery } from '#study/progress/mastery/mastery.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { MasteredTick } from '#view/features/mastery/mastered-tick.tsx';

interface ConceptTileProps {
  readonly concept: Pick<Concept, 'id' | 'name' | 'meaning' | 'drawing'>;
  readonly kicker?: ComponentChildren;
  readonly mastery?: ConceptMastery | undefined;
  readonly onClick?: () => void;
}

/** A list tile for a key concept, which links to the concept's page. */
export const ConceptTile = ({ concept: { id, name, meaning, drawing }, mastery, ...rest }: ConceptTileProps) => (
  <Tile
    {...rest}
    href={href(`/concepts/${id}/`)}
    picture={<DrawingView drawing={drawing} isDecorative />}
    title={
      <>
        {name}
        <MasteredTick mastery={mastery} />
      </>
    }
    note={markupToPlainText(meaning)}
  />
);
