import type { VNode } from 'preact';
import { Prose } from '#figures/prose.tsx';
import { href } from '#services/device/navigation-service.ts';
import { DrawingView } from '#ui/drawing/drawing-view.tsx';
import { Tile } from '#ui/drawing/tile.tsx';
import type { ConceptData } from './concept-data.ts';
import styles from './concept-screen.module.css';

/** The top of a glossary term's page. */
export function Definition(data: ConceptData): VNode {
  const { module, names } = data;
  const { name, meaning, below = '' } = data.concept;
  return (
    <>
      <header class={`stack ${styles.head}`}>
        <p class="kicker">{module && <a href={href(`/learn/${module.id}/`)}>{`${module.id} ${module.title}`}</a>}</p>
        <h1 tabIndex={-1}>{name}</h1>
        <Prose as="p" class={styles.meaning} text={meaning} />
        <p class="quiet">
          Listed under <a href={href(`/concepts/${below}/`)}>{names[below] ?? below}</a>
        </p>
      </header>
      <LessonTile {...data} />
    </>
  );
}

/** A section teaches several terms, so its drawing keeps its own title and caption rather than standing for this one. */
function LessonTile({ lesson, modules }: ConceptData): VNode | null {
  const section = modules
    .flatMap((module) => [...module.sections, ...module.deeper].map((each) => ({ ...each, module })))
    .find(({ id }) => id === lesson?.id);
  if (!section || !lesson?.drawing) return null;
  return (
    <div class={styles.lesson} data-diagram="card" data-print="no">
      <Tile
        href={href(`/learn/${section.module.id}/${section.id}/`)}
        hue={section.module.hue}
        layout="above"
        picture={<DrawingView drawing={lesson.drawing} isDecorative />}
        kicker={`Related lesson · ${section.minutes} min`}
        title={section.title}
        note={lesson.drawing.meaning}
      />
    </div>
  );
}
