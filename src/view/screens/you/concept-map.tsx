import type { ComponentChildren } from 'preact';
import type { TrackIndex } from '#content/compiled.ts';
import type { Track } from '#content/track.ts';
import { newConcept } from '#scheduling/concept-memory.ts';
import { href } from '#services/device/navigation-service.ts';
import { MemoryNode } from '#features/memory/memory-node.tsx';
import { memoryLabel } from '#features/memory/memory-words.ts';
import css from './concept-map.module.css';
import { mapLayout } from './map-layout.ts';
import type { YouState } from './you-model.ts';

interface ConceptMapProps {
  readonly index: TrackIndex;
  readonly track: Track;
  readonly state: YouState;
  /** A sentence below the map. */
  readonly children?: ComponentChildren;
}

/**
 * The key concepts as nodes, which take their colour once they are begun and fill as their memory lasts longer. It cannot
 * be prerendered, because the content security policy would drop the styles that place the nodes.
 */
export function ConceptMap({ index, track, state: { memories, begun }, children }: ConceptMapProps) {
  const concepts = index.modules.flatMap(({ id, hue }) =>
    index.keyConcepts.filter(({ module }) => module === id).map((each) => ({ ...each, hue })),
  );
  const { places, wires, rows, extraLines } = mapLayout(concepts, track.conceptMap);
  const placeOf = (concept: string): readonly string[] => (places.get(concept)?.at ?? []).map((share) => `${share}%`);
  return (
    <div class={css.sheet}>
      <div class={css.map} style={{ '--rows': rows, '--extra-lines': extraLines }}>
        <svg aria-hidden>
          {wires.map(([from, to]) => {
            const [[x1, y1], [x2, y2]] = [placeOf(from), placeOf(to)];
            const hue = begun.has(from) && begun.has(to) ? concepts.find(({ id }) => id === to)?.hue : undefined;
            return <line key={`${from} ${to}`} {...{ x1, y1, x2, y2 }} data-hue={hue} />;
          })}
        </svg>
        <ul aria-label="Key concepts">
          {concepts.map(({ id, hue }) => {
            const [left, top] = placeOf(id);
            const memory = memories.get(id) ?? newConcept;
            return (
              <li key={id} style={{ left, top }}>
                <a href={href(`/concepts/${id}/`)} data-hue={hue} data-empty={!begun.has(id) || undefined}>
                  <MemoryNode memory={memory} isBegun={begun.has(id)} />
                  <b>{places.get(id)?.label} </b>
                  <span>{memoryLabel(memory, begun.has(id))}</span>
                </a>
              </li>
            );
          })}
        </ul>
      </div>
      {children && <p class="quiet">{children}</p>}
    </div>
  );
}
