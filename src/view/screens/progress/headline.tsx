import type { VNode } from 'preact';
import { pluralise } from '#base/plural.ts';
import type { TrackIndex } from '#content/compiled.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import type { ConceptMastery } from '#study/progress/mastery/mastery.ts';
import styles from './headline.module.css';

interface HeadlineProps {
  readonly index: TrackIndex;
  readonly standing: Standing;
  /** It's `null` if mastery is unknown, because the course's cards aren't on this device. */
  readonly masteries: readonly ConceptMastery[] | null;
}

interface Segment {
  readonly hue: string | undefined;
  readonly isLit: boolean;
}

/** The sections done and the concepts mastered. The two have the same weight, because the second takes weeks to grow. */
export function Headline({ index: { modules, keyConcepts }, standing, masteries }: HeadlineProps): VNode {
  const sections = modules.flatMap((module) =>
    module.sections.map(({ id }) => ({ hue: module.hue, isLit: standing.known.has(id) })),
  );
  const concepts = keyConcepts.map(({ id, module }) => ({
    hue: modules.find((candidate) => candidate.id === module)?.hue,
    isLit: masteries?.find(({ concept }) => concept.id === id)?.status === 'mastered',
  }));
  return (
    <div class={styles.headline}>
      <Count segments={sections} label={`${pluralise(sections.length, 'section')} done`} />
      {masteries && <Count segments={concepts} label={`${pluralise(concepts.length, 'concept')} mastered`} />}
    </div>
  );
}

/** The number is counted from the segments, so that the bar can't contradict it. */
function Count({ segments, label }: { readonly segments: readonly Segment[]; readonly label: string }): VNode | null {
  if (segments.length === 0) return null;
  return (
    <div>
      <h2>
        {segments.filter(({ isLit }) => isLit).length} of {segments.length} <span>{label}</span>
      </h2>
      <div class={styles.bar} aria-hidden>
        {segments.map(({ hue, isLit }, index) => (
          <i key={index} data-hue={hue} data-lit={isLit || undefined} />
        ))}
      </div>
    </div>
  );
}
