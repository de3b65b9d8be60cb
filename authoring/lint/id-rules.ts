import { allCaseDesigns } from '../cases.ts';
import { allCards, allItems, allSections, type Course } from '../course.ts';
import { type ContentIssue, type Located, issueAt, locateChild, markAsStyle } from '../issue.ts';
import { getSectionBlocks } from '#content/lessons/blocks.ts';
import { allBlocks } from '../paragraphs.ts';
import { findItemPartLists } from './item-parts.ts';
import type { LintRule } from './lint-index.ts';

/** Matches IDs that are only a number with an optional generic prefix, such as `3`, `q1` and `card-2`. */
const POSITIONAL_ID_PATTERN = /^(a|p|q|b|card|case|item|question|section|screen|block|paragraph|figure|concept)?-?\d+$/;

/**
 * Checks that IDs are unique within their parent, and that the IDs of cards, steps and other linkable content aren't
 * just positions. `parse/parse.ts` checks for duplicates across the whole course.
 */
export const checkIds: LintRule = (course) => [
  ...checkDuplicateIds(course.track, 'updateNotes', course.track.value.updateNotes ?? []),
  ...course.modules.flatMap(({ module }) => {
    const sections = [...module.value.sections, ...(module.value.deeper ?? [])].map((id) => ({ id }));
    return [
      ...checkDuplicateIds(module, 'objectives', module.value.objectives),
      ...checkDuplicateIds(module, 'covers', module.value.covers),
      ...checkDuplicateIds(module, 'sections', sections),
    ];
  }),
  ...allSections(course).flatMap((section) => [
    ...checkDuplicateIds(section, 'screens', section.value.screens),
    ...checkDuplicateIds(section, section.value.steps ? 'steps' : 'screens[].blocks', [
      ...getSectionBlocks(section.value),
      // The IDs of replaced blocks still work as links, so they count as taken.
      ...(section.value.steps ?? section.value.screens).flatMap(({ replaces = [] }) => replaces.map((id) => ({ id }))),
    ]),
    ...checkDuplicateIds(section, 'guess.options', section.value.guess?.options ?? []),
  ]),
  ...course.concepts.flatMap((concept) => checkDuplicateIds(concept, 'explanation', concept.value.explanation)),
  ...allItems(course).flatMap((item) =>
    findItemPartLists(item.value).flatMap(({ path, parts }) => checkDuplicateIds(item, path, parts)),
  ),
  ...markAsStyle(checkPositionalIds(course)),
];

export function checkDuplicateIds(
  located: Located<unknown>,
  path: string,
  parts: readonly { readonly id?: string }[],
): readonly ContentIssue[] {
  const ids = parts.flatMap(({ id }) => id ?? []);
  const duplicateIds = new Set(ids.filter((id, index) => ids.indexOf(id) !== index));
  return [...duplicateIds].map((id) => issueAt(located, path, `the id ${id} is used more than once`));
}

function checkPositionalIds(course: Course): readonly ContentIssue[] {
  const entries: readonly Located<{ readonly id: string }>[] = [
    ...allSections(course),
    ...allCards(course),
    ...allItems(course),
    ...course.concepts,
    ...course.questions,
    ...allCaseDesigns(course),
    ...course.puzzles,
    ...course.workedExamples,
  ];
  const paragraphs = course.concepts.flatMap((concept) =>
    concept.value.explanation.map((value, index) => locateChild(concept, `explanation[${index}]`, value)),
  );
  return [...entries, ...allBlocks(course), ...paragraphs]
    .filter((entry) => POSITIONAL_ID_PATTERN.test(entry.value.id))
    .map((entry) => issueAt(entry, 'id', `the id ${entry.value.id} names a position; it should describe the content`));
}
