/** The schemas let a small course leave out much that a strict course has to write. */
import { allItems, allSections, type Course } from '../course.ts';
import { issueIf, type ContentIssue, type Located } from '../issue.ts';
import { joinJsonPaths, getValueAtPath } from '../json-path.ts';
import { isInAmountRange, formatAmountRange, type AmountRange } from './amounts.ts';
import type { LintRule } from './lint-index.ts';

/** What belongs in a key, and how many entries it needs if it is a list. */
type Part = readonly [content: string, entries?: AmountRange];
type Parts = Readonly<Record<string, Part>>;

const filled: AmountRange = { least: 1 };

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
  summary: ['a few sentences on what the module is about'],
  topics: ['a list of topics to show on the learning path', filled],
  objectives: ['a list of what learners can do afterwards, each as { "id", "text" }', { least: 1, most: 5 }],
};
const ofSection: Parts = {
  objectives: ['a list of ids from "objectives" in module.json', filled],
  recall: ['a list of the ids of the cards to ask at the end', { least: 2, most: 3 }],
  ask: ['a question to take away, as { "question": an id from questions.json, "text" }'],
};
const ofSummary: Parts = { 'summary.points': ['a list of sentences that sum up the section', { least: 3, most: 5 }] };
const ofItem: Parts = {
  objective: ['an id from "objectives" in module.json'],
  style: ['"recall", "scenario", "prediction" or "decision"'],
};
const ofSingle: Parts = { options: ['a list of answers, each as { "id", "text", "why" }', { least: 3 }] };
const ofNumeric: Parts = { traps: ['a list of likely wrong answers, each as { "value", "why" }', filled] };

export const checkStrictCourseFields: LintRule = (course) => {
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
    ...allItems(course).flatMap((item) => lacking(item, partsOfItem(item))),
  ];
};

function partsOfItem({ value: { kind }, path }: Located<{ readonly kind: string }>): Parts {
  if (path.endsWith('.twin')) return kind === 'numeric' ? ofNumeric : {};
  return { ...ofItem, ...(kind === 'single' && ofSingle), ...(kind === 'numeric' && ofNumeric) };
}

function partIssues({ writtenFiles }: Course, thing: Located<unknown>, parts: Parts): readonly ContentIssue[] {
  return Object.entries(parts).flatMap(([key, [content, entries]]) => {
    const part = getValueAtPath(writtenFiles.get(thing.file), joinJsonPaths(thing.path, key));
    const amount = entries ? ` (${formatAmountRange(entries)})` : '';
    if (!Array.isArray(part) || !entries) {
      return issueIf(part === undefined, thing, key, `add this key, with ${content}${amount}`);
    }
    return issueIf(
      !isInAmountRange(part.length, entries),
      thing,
      key,
      `this list has ${part.length}; write ${content}${amount}`,
    );
  });
}
