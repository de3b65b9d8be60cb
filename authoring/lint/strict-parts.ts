/** The schemas let a small course leave out much that a strict course has to write. */
import { allCards, allItems, allSections, type Course } from '../course.ts';
import { issueIf, type ContentIssue, type Located } from '../issue.ts';
import { joinedPath, valueAt } from '../json-path.ts';
import { isWithin, rangeText, type Range } from './amounts.ts';
import type { Rule } from './known.ts';

/** What belongs in a key, and how many entries it needs if it is a list. */
type Part = readonly [content: string, entries?: Range];
type Parts = Readonly<Record<string, Part>>;

const filled: Range = { least: 1 };

const ofTrack: Parts = {
  id: ['a permanent name for the course, in lower-case words joined by dashes'],
  subtitle: ['a few words to show below the title'],
  opening: ['a list of paragraphs for “About this course”', filled],
  difficulties: ['a list of what makes the subject hard, each as { "id", "name", "text" }', filled],
  exactly: ['a list of paragraphs that describe the difficulties more precisely', filled],
  'path.start': ['the words to show above the first module'],
  'path.modules': ['a list of the module ids, in teaching order', filled],
  'path.end': ['the words to show below the last module'],
  leadsTo: ['a list of subjects to study next, each as { "id", "name", "text", "isOnPath" }', filled],
  books: ['a list of books to read, each as { "source", "text" }', filled],
  papers: ['a list of papers to read, each as { "source", "text" }', filled],
  recap: ['a list of what the course builds on, each as { "id", "name", "text" }', filled],
  quote: ['a quotation for “About this course”, as { "text", "by", "source" }'],
  hook: ['the question that first-time visitors see'],
};
const ofModule: Parts = {
  hue: ['the accent colour, such as "amber", "indigo", "teal" or "plum"'],
  status: ['"complete" or "outline"'],
  minutes: ['the planned reading time, as { "least", "most" }'],
  summary: ['a few sentences on what the module is about'],
  topics: ['a list of topics to show on the learning path', filled],
  covers: ['a list of the topics that its sections must cover, each as { "id", "name" }', filled],
  objectives: ['a list of what learners can do afterwards, each as { "id", "text" }', { least: 4, most: 5 }],
  questions: ['a list of ids from questions.json, or []'],
};
const ofSection: Parts = {
  covers: ['a list of ids from "covers" in module.json', filled],
  objectives: ['a list of ids from "objectives" in module.json', filled],
  recall: ['a list of the ids of the cards to ask at the end', { least: 2, most: 3 }],
  ask: ['a question to take away, as { "question": an id from questions.json, "text" }'],
};
const ofSummary: Parts = { 'summary.points': ['a list of sentences that sum up the section', { least: 3, most: 5 }] };
const ofConcept: Parts = {
  explanation: ['a list of paragraphs, each as { "id", "text" }, or []'],
  lookAlikes: ['a list of easily confused concepts, each as { "concept", "difference" }, or []'],
  aliases: ['a list of other names that search should find, or []'],
  sources: ['a list of ids from sources/, or []'],
};
const ofCard: Parts = {
  sources: ['a list of ids from sources/, or [] for common knowledge'],
  angle: ['"definition", "case", "contrast" or "why"'],
};
const ofItem: Parts = {
  objective: ['an id from "objectives" in module.json'],
  style: ['"recall", "scenario", "prediction" or "decision"'],
};
const ofSingle: Parts = { options: ['a list of answers, each as { "id", "text", "why" }', { least: 3 }] };
const ofNumericTwin: Parts = { traps: ['a list of likely wrong answers, each as { "value", "why" }', filled] };
const ofNumeric: Parts = { tolerance: ['how far off a correct answer may be, or 0'], ...ofNumericTwin };

export const strictCourseHasEveryPart: Rule = (course) => {
  if (!course.track.value.isStrict) return [];
  const lacking = (thing: Located<unknown>, parts: Parts): readonly ContentIssue[] => partIssues(course, thing, parts);
  return [
    ...lacking(course.track, ofTrack),
    ...course.modules.flatMap(({ module }) => lacking(module, ofModule)),
    ...allSections(course).flatMap((section) =>
      lacking(section, {
        ...ofSection,
        ...(section.value.summary && ofSummary),
      }),
    ),
    ...course.concepts.flatMap((concept) => lacking(concept, ofConcept)),
    ...allCards(course).flatMap((card) => lacking(card, ofCard)),
    ...allItems(course).flatMap((item) => lacking(item, partsOfItem(item))),
  ];
};

function partsOfItem({ value: { kind }, path }: Located<{ readonly kind: string }>): Parts {
  if (path.endsWith('.twin')) return kind === 'numeric' ? ofNumericTwin : {};
  return { ...ofItem, ...(kind === 'single' && ofSingle), ...(kind === 'numeric' && ofNumeric) };
}

function partIssues({ writtenFiles }: Course, thing: Located<unknown>, parts: Parts): readonly ContentIssue[] {
  return Object.entries(parts).flatMap(([key, [content, entries]]) => {
    const part = valueAt(writtenFiles.get(thing.file), joinedPath(thing.path, key));
    const amount = entries ? ` (${rangeText(entries)})` : '';
    if (!Array.isArray(part) || !entries)
      return issueIf(part === undefined, thing, key, `add this key, with ${content}${amount}`);
    return issueIf(
      !isWithin(part.length, entries),
      thing,
      key,
      `this list has ${part.length}; write ${content}${amount}`,
    );
  });
}
