/** Checks and compiles the last release's unmodified courses. */
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { loadCompiledContent } from '#build/content/compiled-content.ts';
import type { Deck, TrackIndex } from '#content/compiled.ts';
import { emptyQuizHistory } from '#study/progress/course/quiz-history.ts';
import { emptyStanding } from '#study/progress/course/standing.ts';
import { computeMastery, findPart } from '#study/progress/mastery/mastery.ts';
import { cardProjection } from '#study/progress/projections/card-projection.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { ensureCommitSources, isLastReleaseMissing, LAST_RELEASE } from '#tests/support/other-commits.ts';

/** Finds the key concepts whose lesson or cards stay open for a learner who has read and learned everything. */
function findUnreachableConcepts(files: readonly { name: string; json: string }[]) {
  const parseFile = (fileName: string): unknown => JSON.parse(files.find(({ name }) => name === fileName)!.json);
  const deck = parseFile('cards') as Deck;
  const { modules, keyConcepts } = parseFile('track') as TrackIndex;
  const learned = { learning: 'learned' } as const;
  const rows = new Map(deck.cards.map(({ id }) => [id, { ...cardProjection.initial(id), ...learned }]));
  const known = new Set(modules.flatMap(({ sections }) => sections.map(({ id }) => id)));
  const studyRows = { ...emptyStanding, known, puzzles: [], quizHistory: emptyQuizHistory };
  const reachableIds = computeMastery({ deck, rows, studyRows, today: 0 })
    .filter((mastery) => findPart(mastery, 'cards')?.isDone && findPart(mastery, 'lesson')?.isDone !== false)
    .map(({ concept }) => concept.id);
  return keyConcepts.filter(({ id }) => !reachableIds.includes(id));
}

test.skipIf(isLastReleaseMissing()).each(['content/distributed-systems', 'examples/moon'])(
  'the last release’s %s still builds, and every key concept’s lesson and cards can be finished',
  (folder) => {
    vi.stubEnv('COURSE', join(ensureCommitSources(LAST_RELEASE), folder));
    const { files, issues } = loadCompiledContent(repositoryRoot);
    expect(issues.map(formatIssue)).toEqual([]);
    expect(findUnreachableConcepts(files)).toEqual([]);
  },
);
