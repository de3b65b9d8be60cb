/**
 * Checks and compiles the unedited course of every release. The results are cached, so the courses that
 * `tests/long/released-courses.spec.ts` builds into whole sites are not compiled a second time.
 */
import { expect, test, vi } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { loadCompiledContent } from '#build/compiled-content.ts';
import type { ModuleContent, Deck, TrackIndex } from '#content/compiled.ts';
import { emptyStanding } from '#study/progress/course/standing.ts';
import { computeConceptLevels } from '#study/progress/memory/concept-level.ts';
import { cardProjection } from '#study/progress/projections/card-projection.ts';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { ensureCommitCourse, isGitHistoryMissing } from '#tests/support/other-commits.ts';
import { releases } from './samples.ts';

/** The sections of these releases begin with a guess, and are all written as texts. */
const withGuesses: readonly string[] = ['3c1a735d', '37c2a1b7'];
const FIRST_WITH_STEPS = 'ac334263';

/** The key concepts that wouldn't be Very strong for someone who has held every card for three weeks. */
function unreachableConcepts(files: readonly { name: string; json: string }[]) {
  const read = (wanted: string): unknown => JSON.parse(files.find(({ name }) => name === wanted)!.json);
  const deck = read('cards') as Deck;
  const held = { major: 99, heldDays: 21, memory: { stability: 30, difficulty: 5 } };
  const rows = new Map(deck.cards.map(({ id }) => [id, { ...cardProjection.initial(id), ...held }]));
  const levels = computeConceptLevels({ deck, rows, studyRows: emptyStanding, today: 0 });
  return (read('track') as TrackIndex).keyConcepts.filter(({ id }) => levels.get(id)?.strength !== 'veryStrong');
}

test.for(releases)('the course of %s still builds, with a level for every key concept', (release, { skip }) => {
  skip(isGitHistoryMissing(release), `The history does not have ${release}.`);
  vi.stubEnv('COURSE', ensureCommitCourse(release));
  const { files, issues } = loadCompiledContent(repositoryRoot);
  expect(issues.map(formatIssue)).toEqual([]);
  expect(unreachableConcepts(files)).toEqual([]);
  const sections = files
    .filter(({ name }) => name.startsWith('module-'))
    .flatMap(({ json }) => (JSON.parse(json) as ModuleContent).sections);
  expect(sections).not.toEqual([]);
  expect(sections.some(({ steps }) => steps.every(({ page }) => !page))).toBe(
    releases.indexOf(release) >= releases.indexOf(FIRST_WITH_STEPS),
  );
  if (withGuesses.includes(release)) {
    expect(sections.filter(({ steps: [guess, ...pages] }) => !guess?.isGuess || pages.length < 2)).toEqual([]);
  }
});
