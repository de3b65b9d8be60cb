/** The schemas let a small course leave out much that a strict course has to write. */
import { allCards, allItems, allSections, type Course } from '../course.ts';
import { issueIf, type ContentIssue, type Located } from '../issue.ts';
import { joinedPath, valueAt } from '../json-path.ts';
import { isWithin, rangeText, type Range } from './amounts.ts';
import type { Rule } from './known.ts';

/** The keys that must be written, and how many entries each has if it is a list. */
type Parts = Readonly<Record<string, Range>>;

const written: Range = { least: 0 };
const filled: Range = { least: 1 };

const ofTrack: Parts = {
  id: written,
  subtitle: written,
  opening: filled,
  difficulties: filled,
  exactly: filled,
  'path.start': written,
  'path.modules': filled,
  'path.end': written,
  leadsTo: filled,
  books: filled,
  papers: filled,
  recap: filled,
  quote: written,
  hook: written,
};
const ofModule: Parts = {
  hue: written,
  status: written,
  minutes: written,
  summary: written,
  topics: filled,
  covers: filled,
  objectives: { least: 4, most: 5 },
  questions: written,
};
const ofSection: Parts = { covers: filled, objectives: filled, recall: { least: 2, most: 3 }, ask: written };
const ofConcept: Parts = { explanation: written, lookAlikes: written, aliases: written, sources: written };
const ofQuestion: Parts = { examples: { least: 2 }, traps: filled, links: filled, concepts: filled };

export const strictCourseHasEveryPart: Rule = (course) => {
  if (!course.track.value.isStrict) return [];
  const lacking = (thing: Located<unknown>, parts: Parts): readonly ContentIssue[] => partIssues(course, thing, parts);
  return [
    ...lacking(course.track, ofTrack),
    ...course.modules.flatMap(({ module }) => lacking(module, ofModule)),
    ...allSections(course).flatMap((section) =>
      lacking(section, {
        ...ofSection,
        ...(section.value.summary && { 'summary.points': { least: 3, most: 5 } }),
      }),
    ),
    ...course.concepts.flatMap((concept) => lacking(concept, ofConcept)),
    ...course.questions.flatMap((question) => lacking(question, ofQuestion)),
    ...allCards(course).flatMap((card) => lacking(card, { sources: written, angle: written })),
    ...allItems(course).flatMap((item) => lacking(item, partsOfItem(item))),
  ];
};

function partsOfItem({ value: { kind }, path }: Located<{ readonly kind: string }>): Parts {
  if (path.endsWith('.twin')) return kind === 'numeric' ? { traps: filled } : {};
  return {
    objective: written,
    style: written,
    ...(kind === 'single' && { options: { least: 3 } }),
    ...(kind === 'numeric' && { tolerance: written, traps: filled }),
  };
}

function partIssues({ writtenFiles }: Course, thing: Located<unknown>, parts: Parts): readonly ContentIssue[] {
  return Object.entries(parts).flatMap(([key, range]) => {
    const part = valueAt(writtenFiles.get(thing.file), joinedPath(thing.path, key));
    if (!Array.isArray(part)) return issueIf(part === undefined, thing, key, 'a strict course needs this key');
    const reason = `this list has ${part.length}, and a strict course needs ${rangeText(range)}`;
    return issueIf(!isWithin(part.length, range), thing, key, reason);
  });
}
