/** Makes the best of a value that does not fit its schema, so that the check can go on and find the other faults. */
import * as z from 'zod';
import { jsonPath } from '../json-path.ts';
import { nearestWord } from './nearest-word.ts';
import { bare, isObject, isOptional, meantBy, schemaAt, type Keys, type Schema } from './inspect-schema.ts';
import { valuesOf } from './describe-schema.ts';

/** A place at which we do not know what the author meant. */
export interface Gap {
  readonly path: string;
  /** A `choice` is one of a few words, or yes or no. `parts` are lists, objects and numbers. */
  readonly lost: 'text' | 'choice' | 'parts';
}

/** Stands where a text is needed and none could be read. */
export const LOST_TEXT = '\uFFFD';

type Fields = Readonly<Record<string, unknown>>;

/**
 * The value has the types of the schema, and every entry of a list keeps its index. A misspelt key or word is corrected,
 * and whatever else is wrong leaves a gap, which is empty if the schema allows that and holds a placeholder otherwise.
 */
export function salvage<Value>(schema: z.ZodType<Value>, json: unknown): { value: Value; gaps: readonly Gap[] } {
  const gaps: Gap[] = [];
  const leaveGap = (keys: Keys, lost: Gap['lost']): void => void gaps.push({ path: jsonPath(keys), lost });

  function salvaged(wrapped: Schema, value: unknown, keys: Keys): unknown {
    const checked = z.safeParse(wrapped, value);
    if (checked.success) return checked.data;
    const corrected = correctedWord(wrapped, value) ?? withCorrectedKind(meantBy(wrapped, value), value);
    if (corrected !== undefined) return salvaged(wrapped, corrected, keys);
    const meant = meantBy(wrapped, value);
    if (meant instanceof z.ZodObject && isObject(value)) return salvagedObject(meant, value, keys);
    if (meant instanceof z.ZodArray && Array.isArray(value)) {
      const isShort = checked.error.issues.some(({ code, path }) => code === 'too_small' && path.length === 0);
      if (isShort) leaveGap(keys, 'choice');
      return value.map((each, index) => salvaged(meant.element, each, [...keys, index]));
    }
    const lost = lossOf(meant);
    leaveGap(keys, lost);
    return lost !== 'text' && isOptional(wrapped) ? z.parse(wrapped, undefined) : placeholder(meant);
  }

  function salvagedObject({ shape }: z.ZodObject, written: Fields, keys: Keys): Fields {
    const fields: Record<string, unknown> = { ...written };
    for (const [key, value] of Object.entries(written).filter(([each]) => !Object.hasOwn(shape, each))) {
      const absent = Object.keys(shape).filter((each) => fields[each] === undefined);
      const meant = nearestWord(key, absent);
      if (meant === undefined) leaveGap([...keys, key], typeof value === 'object' ? 'parts' : 'choice');
      else fields[meant] = value;
    }
    return mapShape(shape, (inner, key) => salvaged(inner, fields[key], [...keys, key]));
  }

  return { value: salvaged(schema, json, []) as Value, gaps };
}

function correctedWord(schema: Schema, value: unknown): string | undefined {
  const words = valuesOf(schema).filter((each) => typeof each === 'string');
  return typeof value === 'string' && !words.includes(value) ? nearestWord(value, words) : undefined;
}

function withCorrectedKind(schema: Schema, value: unknown): Fields | undefined {
  if (!(schema instanceof z.ZodDiscriminatedUnion) || !isObject(value)) return undefined;
  const key = schema.def.discriminator;
  const kind = correctedWord(schemaAt(schema, value, [key]), value[key]);
  return kind === undefined ? undefined : { ...value, [key]: kind };
}

function lossOf(schema: Schema): Gap['lost'] {
  if (schema instanceof z.ZodBoolean || valuesOf(schema).length > 0) return 'choice';
  return schema._zod.def.type === 'string' ? 'text' : 'parts';
}

function placeholder(wrapped: Schema): unknown {
  if (isOptional(wrapped)) return z.parse(wrapped, undefined);
  const schema = bare(wrapped);
  if (schema instanceof z.ZodObject) return mapShape(schema.shape, placeholder);
  if (schema instanceof z.ZodUnion) return schema.options.slice(0, 1).map(placeholder)[0];
  if (schema instanceof z.ZodTuple) return schema.def.items.map(placeholder);
  const blanks: Fields = { array: [], record: {}, number: 1, boolean: false };
  return valuesOf(schema)[0] ?? blanks[schema._zod.def.type] ?? LOST_TEXT;
}

const mapShape = (shape: Readonly<Record<string, Schema>>, valueOf: (schema: Schema, key: string) => unknown): Fields =>
  Object.fromEntries(
    Object.entries(shape)
      .map(([key, schema]) => [key, valueOf(schema, key)])
      .filter(([, value]) => value !== undefined),
  );
