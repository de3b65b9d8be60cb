import type { ComponentChildren } from 'preact';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Concept } from '#content/reference/concept.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';

interface ConceptTileProps {
  readonly concept: Pick<Concept, 'id' | 'name' | 'meaning' | 'drawing'>;
  readonly kicker?: ComponentChildren;
  readonly onClick?: () => void;
}

/** A list tile for a key concept, which links to the concept's page. */
export const ConceptTile = ({ concept: { id, name, meaning, drawing }, ...rest }: ConceptTileProps) => (
  <Tile
    {...rest}
    href={href(`/concepts/${id}/`)}
    picture={<DrawingView drawing={drawing} isDecorative />}
    title={name}
    note={markupToPlainText(meaning)}
  />
);
