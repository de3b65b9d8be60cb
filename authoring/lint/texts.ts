/** Finds the text and the objects in a course by walking its values together with their zod schemas. */
import * as z from 'zod';
import { card } from '#content/questions/card.ts';
import { caseFile } from '#content/questions/case.ts';
import { allCards, allItems, allSections, type Course } from '../course.ts';
import { outage } from '#content/outages/outage.ts';
import type { Located } from '../issue.ts';
import { joinJsonPaths } from '../json-path.ts';
import { memoiseByObject } from '../memoise.ts';
import { designText } from '#content/simulations/design.ts';
import { markup } from '#content/ids.ts';
import { listMarkupNodes, type MarkupNode } from '#content/text/markup.ts';
import { item } from '#content/questions/item.ts';
import { puzzle } from '#content/puzzles/puzzle.ts';
import { recordFile } from '#content/figures/record.ts';
import { referencePage } from '#content/reference/reference-page.ts';
import { section } from '#content/lessons/section.ts';
import { concept } from '#content/reference/concept.ts';
import { moduleFile, question, track, trap } from '#content/track.ts';
import { whatIf } from '#content/simulations/what-if.ts';
import { workedExample } from '#content/reference/worked-example.ts';

/** A string that's shown to learners, with its location in the content. */
export interface LocatedText extends Located<string> {
  /** `false` for titles and labels, which are plain text. */
  readonly isMarkup: boolean;
  /** The parsed markup as a flat list, with parents before their children. */
  readonly nodes: readonly MarkupNode[];
}

type Schema = z.core.$ZodType;

interface WalkResult {
  readonly texts: LocatedText[];
  readonly objects: (Located<unknown> & { readonly schema: Schema })[];
}

/** Returns the course's text, for the wording and markup rules. See `walkCourse` for what's left out. */
export const allTexts = memoiseByObject((course: Course): readonly LocatedText[] => [
  ...walkCourse(course).flatMap(({ texts }) => texts),
  // Skip the lines that the servers printed, because we don't control their wording.
  ...course.records.flatMap((record) => collectLocatedTexts(recordFile, record)).filter(({ isMarkup }) => isMarkup),
]);

export const collectLocatedTexts = (schema: Schema, located: Located<unknown>): readonly LocatedText[] =>
  createCollector(schema)(located).texts;

/** Returns every object that `walkCourse` finds with exactly this schema, such as every drawing. */
export const findValuesBySchema = <Value>(course: Course, targetSchema: z.ZodType<Value>): readonly Located<Value>[] =>
  walkCourse(course).flatMap(({ objects }) =>
    objects.filter(({ schema }) => isSameSchema(schema, targetSchema)),
  ) as Located<Value>[];

/**
 * Walks the content that we wrote. Sources are left out because their titles aren't ours, and `allTexts` adds the
 * recorded runs itself.
 */
const walkCourse = (course: Course): readonly WalkResult[] => [
  createCollector(track)(course.track),
  ...course.modules.map((courseModule) => createCollector(moduleFile)(courseModule.module)),
  ...allSections(course).map(createCollector(section)),
  ...allCards(course).map(createCollector(card)),
  // Skip the text of both twins in a pair if they're written as just a prompt (with no `text` or `picture`), because
  // a few of ours would fail the wording rules.
  ...allItems(course).map((locatedItem) => ({
    ...createCollector(item)(locatedItem),
    ...(locatedItem.value.twin && !locatedItem.value.text && !locatedItem.value.picture && { texts: [] }),
  })),
  ...course.concepts.map(createCollector(concept)),
  ...course.questions.map(createCollector(question)),
  ...course.cases.map(createCollector(caseFile)),
  ...course.puzzles.map(createCollector(puzzle)),
  ...course.workedExamples.map(createCollector(workedExample)),
  ...course.referencePages.map(createCollector(referencePage)),
  ...course.designs.map(createCollector(designText)),
  ...course.outages.map(createCollector(outage)),
  ...course.whatIfs.map(createCollector(whatIf)),
];

/** Returns a function that collects the text and objects in a value of this schema. The results are cached. */
const createCollector = memoiseByObject((schema: Schema) =>
  memoiseByObject((located: Located<unknown>): WalkResult => {
    const result: WalkResult = { texts: [], objects: [] };
    getWalker(schema)(located, result);
    return result;
  }),
);

/** Adds the text and objects in a value to `result`. */
type Walker = (located: Located<unknown>, result: WalkResult) => void;

/**
 * Returns a function that walks a value and its schema together, so the text and drawings in a new field are checked as
 * soon as the field is added to the schema. Testing a zod schema's type is slow, so the walker is cached per schema.
 */
const getWalker: (schema: Schema) => Walker = memoiseByObject((schema: Schema): Walker => {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodDefault) return getWalker(schema.unwrap());
  if (schema instanceof z.ZodArray) {
    return (located, result) =>
      toArray(located.value).forEach((element, index) =>
        walkInto(schema.element, located, `[${index}]`, element, result),
      );
  }
  if (schema instanceof z.ZodObject) {
    const fields = Object.entries<Schema>(schema.shape);
    return (located, result) => {
      result.objects.push({ ...located, schema });
      for (const [key, fieldSchema] of fields) {
        walkInto(fieldSchema, located, key, getField(located.value, key), result);
      }
    };
  }
  if (schema instanceof z.ZodRecord) {
    return (located, result) =>
      Object.entries(located.value as object).forEach(([key, entryValue]) =>
        walkInto(schema.valueType, located, key, entryValue, result),
      );
  }
  if (schema instanceof z.ZodDiscriminatedUnion) return createUnionWalker(schema);
  // A trap (in `questions.json`) is either a plain string or an object, so its union has no discriminator.
  if (schema === trap) {
    return (located, result) => getWalker(trap.options[typeof located.value === 'string' ? 0 : 1])(located, result);
  }
  return schema instanceof z.ZodString ? createTextWalker(schema) : () => {};
});

function walkInto(
  schema: Schema,
  { file, path }: Located<unknown>,
  key: string,
  value: unknown,
  result: WalkResult,
): void {
  if (value !== undefined) getWalker(schema)({ value, file, path: joinJsonPaths(path, key) }, result);
}

/** Walks the member of the union that matches the value's discriminator. */
function createUnionWalker(union: z.ZodDiscriminatedUnion): Walker {
  const key = union.def.discriminator;
  return (located, result) => {
    const kind = getField(located.value, key) as z.core.util.Primitive;
    const member = union.options.find((option) => option._zod.propValues?.[key]?.has(kind));
    if (member) getWalker(member)(located, result);
  };
}

function createTextWalker(schema: z.ZodString): Walker {
  const isMarkup = isSameSchema(schema, markup);
  // A string whose schema has extra checks is an ID, a revision or code, rather than text.
  if (!isMarkup && (schema.def.checks ?? []).length > 0) return () => {};
  return ({ value, file, path }, { texts }) => {
    if (typeof value === 'string') texts.push({ value, file, path, isMarkup, nodes: listMarkupNodes(value) });
  };
}

/** zod's `describe` returns a copy of a schema, so compare the definitions, which the copy shares with the original. */
const isSameSchema = (a: Schema, b: Schema): boolean => a._zod.def === b._zod.def;

const toArray = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const getField = (value: unknown, key: string): unknown => (value as Readonly<Record<string, unknown>>)[key];
