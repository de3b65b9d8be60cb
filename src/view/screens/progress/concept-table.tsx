import type { VNode } from 'preact';
import type { TrackIndex } from '#content/compiled.ts';
import type { Standing } from '#study/progress/course/standing.ts';
import { type ConceptMastery, type MasteryPart, findPart } from '#study/progress/mastery/mastery.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { formatPartProgress, partNames } from '#view/features/mastery/mastery-text.ts';
import styles from './concept-table.module.css';

export type PartKind = MasteryPart['kind'];

interface ConceptTableProps {
  readonly index: TrackIndex;
  readonly kinds: readonly PartKind[];
  /** A concept that has no mastery here is shown as not started. */
  readonly masteries: readonly ConceptMastery[];
  readonly standing: Standing;
}

/** A fuller circle would look as if the part were done. */
const MAX_SLICE = 0.75;
const allKinds: readonly PartKind[] = ['lesson', 'cards', 'quiz', 'puzzle'];

/** Returns the kinds of part that at least one of the concepts has. */
export const listPartKinds = (masteries: readonly ConceptMastery[]): readonly PartKind[] =>
  allKinds.filter((kind) => masteries.some((mastery) => findPart(mastery, kind)));

/** A row for each key concept, which leads to its page, and a column for each kind of part. */
export function ConceptTable({
  index: { modules, keyConcepts },
  kinds,
  masteries,
  standing,
}: ConceptTableProps): VNode | null {
  if (keyConcepts.length === 0) return null;
  return (
    <div class={styles.concepts}>
      <table aria-label="Concepts">
        <thead>
          <tr>
            <th scope="col">
              <h2>Concepts</h2>
            </th>
            {kinds.map((kind) => (
              <th key={kind} scope="col">
                {partNames[kind]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {keyConcepts.map(({ id, name, module }) => {
            const mastery = masteries.find(({ concept }) => concept.id === id);
            const hue = modules.find((candidate) => candidate.id === module)?.hue;
            return (
              <tr key={id} data-hue={hue} data-status={mastery?.status}>
                <th scope="row">
                  <a href={href(`/concepts/${id}/`)}>{name} </a>
                </th>
                {mastery?.status === 'mastered' ? (
                  <MasteredCell columnCount={kinds.length} needsRefresh={mastery.needsRefresh} />
                ) : (
                  kinds.map((kind) => <PartCell key={kind} kind={kind} mastery={mastery} standing={standing} />)
                )}
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}

function MasteredCell({
  columnCount,
  needsRefresh,
}: {
  readonly columnCount: number;
  readonly needsRefresh: boolean;
}): VNode {
  return (
    <td colSpan={columnCount}>
      <span class={styles.mastered}>
        <Icon name="check" />
        Mastered
      </span>
      {needsRefresh && (
        <span class={styles.refresh}>
          <Icon name="dueAgain" /> Needs a refresh
        </span>
      )}
    </td>
  );
}

interface PartCellProps {
  readonly kind: PartKind;
  readonly mastery: ConceptMastery | undefined;
  readonly standing: Standing;
}

/** A tick if the part is done, a partly filled circle if it's under way, and otherwise a dot. */
function PartCell({ kind, mastery, standing }: PartCellProps): VNode {
  const part = mastery && findPart(mastery, kind);
  if (mastery && !part) {
    return (
      <td>
        <span class="hidden-text">not needed </span>
      </td>
    );
  }
  const share = mastery && part ? getDoneShare(part, mastery, standing) : 0;
  return (
    <td data-part={kind} data-done={part?.isDone || undefined}>
      <svg class={styles.mark} viewBox="0 0 20 20" role="img" aria-label={describePart(part)}>
        {share === 0 ? <circle class={styles.dot} cx="10" cy="10" r="3" /> : <PartMark share={share} />}
      </svg>
    </td>
  );
}

function describePart(part: MasteryPart | undefined): string {
  if (!part) return 'not started';
  return part.isDone ? `done: ${formatPartProgress(part)}` : formatPartProgress(part);
}

function PartMark({ share }: { readonly share: number }): VNode {
  return (
    <>
      <circle class={share < 1 ? styles.outline : styles.disc} cx="10" cy="10" r="9" />
      {share < 1 ? (
        <circle
          class={styles.slice}
          cx="10"
          cy="10"
          r="4.5"
          pathLength={1}
          stroke-dasharray={`${Math.min(share, MAX_SLICE)} 1`}
        />
      ) : (
        <path class={styles.tick} d="M5.8 10.4l2.8 2.8 5.6-5.8" />
      )}
    </>
  );
}

/** Returns 1 only if the part is done. A section that the learner is halfway through counts as half. */
function getDoneShare(part: MasteryPart, { status }: ConceptMastery, { begun }: Standing): number {
  if (part.isDone) return 1;
  if (part.kind === 'lesson') {
    const sectionsLeft = part.sectionsLeft.reduce((sum, id) => sum + (begun.has(id) ? 0.5 : 1), 0);
    return 1 - sectionsLeft / part.sectionCount;
  }
  // Another concept's lesson can teach some of this one's cards, which isn't starting it.
  return part.kind === 'cards' && status !== 'notStarted' ? part.learnedCount / part.neededCount : 0;
}
