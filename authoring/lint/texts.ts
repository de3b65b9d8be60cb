import * as z from 'zod';
import { card } from '#content/questions/card.ts';
import { allCards, allItems, allSections, type Course } from '../course.ts';
import { selectOutageSchema } from '#authoring/legacy-formats/outage-file.ts';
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

/** A text that somebody reads, and where it is written. */
export interface LocatedText extends Located<string> {
  /** `false` for titles and labels, where markup has no meaning. */
  readonly isMarkup: boolean;
  /** The text as markup, with parents before their children. */
  readonly nodes: readonly MarkupNode[];
}

type Schema = z.core.$ZodType;

interface Parts {
  readonly texts: LocatedText[];
  readonly objects: (Located<unknown> & { readonly schema: Schema })[];
}

/** Every text of the course, except for the list of sources, because other people wrote their titles. */
export const allTexts = memoiseByObject((course: Course): readonly LocatedText[] => [
  ...ownParts(course).flatMap(({ texts }) => texts),
  // Without the lines that the servers printed, because we do not choose their words.
  ...course.records.flatMap((each) => collectLocatedTexts(recordFile, each)).filter(({ isMarkup }) => isMarkup),
]);

export const collectLocatedTexts = (schema: Schema, located: Located<unknown>): readonly LocatedText[] =>
  partsOf(schema)(located).texts;

/** Every object of the course that this very schema describes. */
export const findValuesBySchema = <Value>(course: Course, wanted: z.ZodType<Value>): readonly Located<Value>[] =>
  ownParts(course).flatMap(({ objects }) => objects.filter(({ schema }) => isSame(schema, wanted))) as Located<Value>[];

const ownParts = (course: Course): readonly Parts[] => [
  partsOf(track)(course.track),
  ...course.modules.map((each) => partsOf(moduleFile)(each.module)),
  ...allSections(course).map(partsOf(section)),
  ...allCards(course).map(partsOf(card)),
  // The texts of twins in one paragraph are left out, because released courses have some that would not pass.
  ...allItems(course).map((each) => ({
    ...partsOf(item)(each),
    ...(each.value.twin && !each.value.text && !each.value.picture && { texts: [] }),
  })),
  ...course.concepts.map(partsOf(concept)),
  ...course.questions.map(partsOf(question)),
  ...course.puzzles.map(partsOf(puzzle)),
  ...course.workedExamples.map(partsOf(workedExample)),
  ...course.referencePages.map(partsOf(referencePage)),
  ...course.designs.map(partsOf(designText)),
  ...course.outages.map((each) => partsOf(selectOutageSchema(each.value))(each)),
  ...course.whatIfs.map(partsOf(whatIf)),
];

const partsOf = memoiseByObject((schema: Schema) =>
  memoiseByObject((located: Located<unknown>): Parts => {
    const parts: Parts = { texts: [], objects: [] };
    walkerOf(schema)(located, parts);
    return parts;
  }),
);

/** Adds the parts of a value to those that were found so far. */
type Walker = (located: Located<unknown>, found: Parts) => void;

/**
 * Walks through the value and its schema together, so that the texts and drawings in a new field are checked as soon as
 * it is added to the schema. Asking zod what kind a schema has is slow, so that happens once for each schema.
 */
const walkerOf: (schema: Schema) => Walker = memoiseByObject((schema: Schema): Walker => {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodDefault) return walkerOf(schema.unwrap());
  if (schema instanceof z.ZodArray) {
    return (located, found) =>
      listOf(located.value).forEach((each, index) => walkInto(schema.element, located, `[${index}]`, each, found));
  }
  if (schema instanceof z.ZodObject) {
    const fields = Object.entries<Schema>(schema.shape);
    return (located, found) => {
      found.objects.push({ ...located, schema });
      for (const [key, inner] of fields) walkInto(inner, located, key, fieldOf(located.value, key), found);
    };
  }
  if (schema instanceof z.ZodRecord) {
    return (located, found) =>
      Object.entries(located.value as object).forEach(([key, each]) =>
        walkInto(schema.valueType, located, key, each, found),
      );
  }
  if (schema instanceof z.ZodDiscriminatedUnion) return unionWalker(schema);
  if (schema === trap) {
    return (located, found) => walkerOf(trap.options[typeof located.value === 'string' ? 0 : 1])(located, found);
  }
  return schema instanceof z.ZodString ? textWalker(schema) : () => {};
});

function walkInto(schema: Schema, { file, path }: Located<unknown>, key: string, value: unknown, found: Parts): void {
  if (value !== undefined) walkerOf(schema)({ value, file, path: joinJsonPaths(path, key) }, found);
}

function unionWalker(union: z.ZodDiscriminatedUnion): Walker {
  const key = union.def.discriminator;
  return (located, found) => {
    const kind = fieldOf(located.value, key) as z.core.util.Primitive;
    const member = union.options.find((option) => option._zod.propValues?.[key]?.has(kind));
    if (member) walkerOf(member)(located, found);
  };
}

function textWalker(schema: z.ZodString): Walker {
  const isMarkup = isSame(schema, markup);
  // A string with further checks in the schema is an id, a revision or code, and not a text.
  if (!isMarkup && (schema.def.checks ?? []).length > 0) return () => {};
  return ({ value, file, path }, { texts }) => {
    if (typeof value === 'string') texts.push({ value, file, path, isMarkup, nodes: listMarkupNodes(value) });
  };
}

/** `describe` makes a copy of a schema, but that copy shares the definition of the original. */
const isSame = (one: Schema, other: Schema): boolean => one._zod.def === other._zod.def;

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const fieldOf = (value: unknown, key: string): unknown => (value as Readonly<Record<string, unknown>>)[key];
