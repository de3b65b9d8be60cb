import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import { ok } from '#base/result.ts';
import { listCorePuzzles, listExtraPuzzles } from '#study/progress/course/core-puzzles.ts';
import { computePuzzleProgress } from '#study/progress/course/puzzle-progress.ts';
import { type ConceptMastery, findPart } from '#study/progress/mastery/mastery.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { CollapsibleRow } from '#view/features/page/collapsible-row.tsx';
import { useProgress } from '#view/features/page/use-progress.ts';
import { renderReferenceRow, useReferencePages } from '#view/features/reading/reference-links.tsx';
import { listSections, type ConceptData } from './concept-data.ts';

interface RelatedLinksProps {
  readonly data: ConceptData;
  readonly mastery: ConceptMastery | undefined;
}

/** Links to what the concept's panel doesn't lead to, grouped under headings. Renders nothing if there are no links. */
export function RelatedLinks({ data, mastery }: RelatedLinksProps): VNode | null {
  const { concept, coverage, taughtIn, drills, records } = data;
  const lesson = concept.isKey ? coverage.lesson : [];
  const puzzleInPanel = mastery && findPart(mastery, 'puzzle')?.puzzle.id;
  const renderSections = (sectionIds: ConceptData['taughtIn']) =>
    listSections(data, sectionIds).map(({ path, module, title, minutes }) =>
      renderLinkRow(path, `${module} ${title}`, `${minutes} min`),
    );
  // The keys are the headings on screen.
  const groups = Object.entries({
    'Sections in the lesson': lesson.length > 1 ? renderSections(lesson) : [],
    'Related sections': renderSections(taughtIn.filter((id) => id !== data.lesson && !lesson.includes(id ?? ''))),
    [puzzleInPanel ? 'More puzzles' : 'Puzzles']: usePuzzles(data)
      .filter(({ id }) => id !== puzzleInPanel)
      .map(({ id, title, roundCount, isSolved }) =>
        renderLinkRow(`/puzzles/${id}/`, title, isSolved ? 'solved' : formatCount(roundCount, 'round')),
      ),
    'More practice': drills.map(({ id, title }) => renderLinkRow(`/practise/drills/${id}/`, title)),
    'In the check': Object.entries(coverage.questionCounts).map(([module, count]) =>
      renderLinkRow(`/check/${module}/`, `Check ${module}`, formatCount(count, 'question')),
    ),
    'Look it up': useReferencePages({ concept: concept.id }).map(renderReferenceRow),
    'Recorded on real servers': records.map(({ id, title, system }) =>
      renderLinkRow(`/learn/records/${id}/`, title, system),
    ),
  }).filter(([, rows]) => rows.length > 0);
  if (groups.length === 0) return null;
  return (
    <CollapsibleRow title="More to read and try">
      {groups.map(([title, rows]) => (
        <section key={title} class="stack tight">
          <h3>{title}</h3>
          <div class="lines">{rows}</div>
        </section>
      ))}
    </CollapsibleRow>
  );
}

/** Lists the puzzles for a concept and its child concepts, core puzzles first. It's empty until they've loaded. */
function usePuzzles({ concept, childConcepts }: ConceptData) {
  const { value: catalogue } = useProgress(async ({ content }) => ok(await content.puzzles()), { kinds: [] });
  const { value: rows = [], isLoaded } = useProgress(({ progress }) => progress.rows('puzzle'), { kinds: ['puzzle'] });
  if (!catalogue || !isLoaded) return [];
  const puzzles = catalogue.puzzles.filter((puzzle) =>
    [concept, ...childConcepts].some(({ id }) => id === puzzle.concept),
  );
  const orderedPuzzles = [...listCorePuzzles(puzzles), ...listExtraPuzzles(puzzles)];
  return orderedPuzzles.map((puzzle) => ({ ...puzzle, ...computePuzzleProgress(puzzle, rows) }));
}

const renderLinkRow = (path: string, title: string, end?: string): VNode => (
  <LinkRow key={path} href={href(path)} end={end}>
    {title}
  </LinkRow>
);
