/**
 * The schemas make many fields optional, for the sake of small courses. This checks the ones that a strict course must
 * fill in.
 */
import { allItems, allSections, type Course } from '../course.ts';
import { issueIf, type ContentIssue, type Located } from '../issue.ts';
import { joinJsonPaths, getValueAtPath } from '../json-path.ts';
import { isInAmountRange, formatAmountRange, type AmountRange } from './amounts.ts';
import type { LintRule } from './lint-index.ts';

/**
 * `description` tells the author what to write in the field. For a list, `entryRange` is the allowed number of entries.
 */
type FieldRequirement = readonly [description: string, entryRange?: AmountRange];
/** Keyed by the field's JSON path. */
type RequiredFields = Readonly<Record<string, FieldRequirement>>;

const NON_EMPTY: AmountRange = { least: 1 };

const TRACK_FIELDS: RequiredFields = {
  id: ['a permanent name for the course, in lower-case words joined by dashes'],
  subtitle: ['a few words to show below the title'],
  opening: ['a list of paragraphs for “About this course”', NON_EMPTY],
  difficulties: ['a list of what makes the subject hard, each as { "id", "name", "text" }', NON_EMPTY],
  exactly: ['a list of paragraphs that describe the difficulties more precisely', NON_EMPTY],
  'path.start': ['the words to show above the first module'],
  'path.modules': ['a list of the module ids, in teaching order', NON_EMPTY],
  'path.end': ['the words to show below the last module'],
  leadsTo: ['a list of subjects to study next, each as { "id", "name", "text", "isOnPath" }', NON_EMPTY],
  books: ['a list of books to read, each as { "source", "text" }', NON_EMPTY],
  papers: ['a list of papers to read, each as { "source", "text" }', NON_EMPTY],
  recap: ['a list of what the course builds on, each as { "id", "name", "text" }', NON_EMPTY],
  quote: ['a quotation for “About this course”, as { "text", "by", "source" }'],
  hook: ['the question that first-time visitors see'],
};
const MODULE_FIELDS: RequiredFields = {
  hue: ['the accent colour, such as "amber", "indigo", "teal" or "plum"'],
  summary: ['a few sentences on what the module is about'],
  topics: ['a list of topics to show on the learning path', NON_EMPTY],
  objectives: ['a list of what learners can do afterwards, each as { "id", "text" }', { least: 1, most: 5 }],
};
const SECTION_FIELDS: RequiredFields = {
  objectives: ['a list of ids from "objectives" in module.json', NON_EMPTY],
  recall: ['a list of the ids of the cards to ask at the end', { least: 2, most: 3 }],
  ask: ['a question to take away, as { "question": an id from questions.json, "text" }'],
};
const SUMMARY_FIELDS: RequiredFields = {
  'summary.points': ['a list of sentences that sum up the section', { least: 3, most: 5 }],
};
const ITEM_FIELDS: RequiredFields = {
  objective: ['an id from "objectives" in module.json'],
  style: ['"recall", "scenario", "prediction" or "decision"'],
};
const SINGLE_CHOICE_FIELDS: RequiredFields = {
  options: ['a list of answers, each as { "id", "text", "why" }', { least: 3 }],
};
const NUMERIC_FIELDS: RequiredFields = {
  traps: ['a list of likely wrong answers, each as { "value", "why" }', NON_EMPTY],
};

export const checkStrictCourseFields: LintRule = (course) => {
  if (!course.track.value.isStrict) return [];
  const checkFields = (located: Located<unknown>, fields: RequiredFields): readonly ContentIssue[] =>
    checkRequiredFields(course, located, fields);
  return [
    ...checkFields(course.track, TRACK_FIELDS),
    ...course.modules.flatMap(({ module }) => checkFields(module, MODULE_FIELDS)),
    ...allSections(course).flatMap((section) =>
      checkFields(section, {
        ...SECTION_FIELDS,
        ...(section.value.summary && SUMMARY_FIELDS),
      }),
    ),
    ...allItems(course).flatMap((item) => checkFields(item, getItemFields(item))),
  ];
};

/** A twin shares its original's `objective`, `style` and options, so only a numeric twin has a field to check. */
function getItemFields({ value: { kind }, path }: Located<{ readonly kind: string }>): RequiredFields {
  if (path.endsWith('.twin')) return kind === 'numeric' ? NUMERIC_FIELDS : {};
  return { ...ITEM_FIELDS, ...(kind === 'single' && SINGLE_CHOICE_FIELDS), ...(kind === 'numeric' && NUMERIC_FIELDS) };
}

/** Reads the file's raw JSON, because parsing fills in defaults for missing fields. */
function checkRequiredFields(
  { writtenFiles }: Course,
  located: Located<unknown>,
  fields: RequiredFields,
): readonly ContentIssue[] {
  return Object.entries(fields).flatMap(([key, [description, entryRange]]) => {
    const sourceValue = getValueAtPath(writtenFiles.get(located.file), joinJsonPaths(located.path, key));
    const rangeSuffix = entryRange ? ` (${formatAmountRange(entryRange)})` : '';
    if (!Array.isArray(sourceValue) || !entryRange) {
      return issueIf(sourceValue === undefined, located, key, `add this key, with ${description}${rangeSuffix}`);
    }
    return issueIf(
      !isInAmountRange(sourceValue.length, entryRange),
      located,
      key,
      `this list has ${sourceValue.length}; write ${description}${rangeSuffix}`,
    );
  });
}
