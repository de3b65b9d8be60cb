import { allCards, allItems, allSections, type Course } from '../course.ts';
import { type ContentIssue, type Located, issueAt, partAt, asStyle } from '../issue.ts';
import { blocksOf } from '#content/lessons/blocks.ts';
import { allBlocks } from '../paragraphs.ts';
import { partLists } from './item-parts.ts';
import type { Rule } from './lint-index.ts';

const positional = /^(a|p|q|b|card|item|question|section|screen|block|paragraph|figure|concept)?-?\d+$/;

/**
 * No id may appear twice within its owner. Ids that are also used outside must describe what they name, and never a
 * position.
 */
export const namesAreSound: Rule = (course) => [
  ...repeatedIds(course.track, 'updateNotes', course.track.value.updateNotes ?? []),
  ...course.modules.flatMap(({ module }) => {
    const sections = [...module.value.sections, ...(module.value.deeper ?? [])].map((id) => ({ id }));
    return [
      ...repeatedIds(module, 'objectives', module.value.objectives),
      ...repeatedIds(module, 'covers', module.value.covers),
      ...repeatedIds(module, 'sections', sections),
    ];
  }),
  ...allSections(course).flatMap((section) => [
    ...repeatedIds(section, 'screens', section.value.screens),
    ...repeatedIds(section, section.value.steps ? 'steps' : 'screens[].blocks', [
      ...blocksOf(section.value),
      ...(section.value.steps ?? section.value.screens).flatMap(({ replaces = [] }) => replaces.map((id) => ({ id }))),
    ]),
    ...repeatedIds(section, 'guess.options', section.value.guess?.options ?? []),
  ]),
  ...course.concepts.flatMap((concept) => repeatedIds(concept, 'explanation', concept.value.explanation)),
  ...allItems(course).flatMap((item) =>
    partLists(item.value).flatMap(({ path, parts }) => repeatedIds(item, path, parts)),
  ),
  ...asStyle(positionalNames(course)),
];

export function repeatedIds(
  located: Located<unknown>,
  path: string,
  parts: readonly { readonly id?: string }[],
): readonly ContentIssue[] {
  const ids = parts.flatMap(({ id }) => id ?? []);
  const repeated = new Set(ids.filter((id, index) => ids.indexOf(id) !== index));
  return [...repeated].map((id) => issueAt(located, path, `the id ${id} is used more than once`));
}

function positionalNames(course: Course): readonly ContentIssue[] {
  const named: readonly Located<{ readonly id: string }>[] = [
    ...allSections(course),
    ...allCards(course),
    ...allItems(course),
    ...course.concepts,
    ...course.questions,
    ...course.puzzles,
    ...course.workedExamples,
  ];
  const paragraphs = course.concepts.flatMap((concept) =>
    concept.value.explanation.map((value, index) => partAt(concept, `explanation[${index}]`, value)),
  );
  return [...named, ...allBlocks(course), ...paragraphs]
    .filter((each) => positional.test(each.value.id))
    .map((each) => issueAt(each, 'id', `the id ${each.value.id} names a position; it should describe the content`));
}
