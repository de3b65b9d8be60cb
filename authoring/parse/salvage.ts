/** Makes the best of a value that does not fit its schema, so that the check can go on and find the other faults. */
import * as z from 'zod';
import { formatJsonPath } from '../json-path.ts';
import { findNearestWord } from './nearest-word.ts';
import {
  unwrapSchema,
  isObject,
  isOptionalSchema,
  resolveIntendedSchema,
  getSchemaAtPath,
  type KeyPath,
  type AnySchema,
} from './inspect-schema.ts';
import { listAllowedValues } from './describe-schema.ts';

/** A place at which we do not know what the author meant. */
export interface ParseGap {
  readonly path: string;
  /** A `choice` is one of a few words, or yes or no. `parts` are lists, objects and numbers. */
  readonly lost: 'text' | 'choice' | 'parts';
}

/** Stands where a text is needed and none could be read. */
export const MISSING_TEXT_PLACEHOLDER = '\uFFFD';

type Fields = Readonly<Record<string, unknown>>;

/**
 * The value has the types of the schema, and every entry of a list keeps its index. A misspelt key or word is corrected,
 * and whatever else is wrong leaves a gap, which is empty if the schema allows that and holds a placeholder otherwise.
 */
export function salvageValue<Value>(
  schema: z.ZodType<Value>,
  json: unknown,
): { value: Value; gaps: readonly ParseGap[] } {
  const gaps: ParseGap[] = [];
  const leaveGap = (keys: KeyPath, lost: ParseGap['lost']): void =>
    void gaps.push({ path: formatJsonPath(keys), lost });

  function salvaged(wrapped: AnySchema, value: unknown, keys: KeyPath): unknown {
    const checked = z.safeParse(wrapped, value);
    if (checked.success) return checked.data;
    const corrected = correctedWord(wrapped, value) ?? withCorrectedKind(resolveIntendedSchema(wrapped, value), value);
    if (corrected !== undefined) return salvaged(wrapped, corrected, keys);
    const meant = resolveIntendedSchema(wrapped, value);
    if (meant instanceof z.ZodObject && isObject(value)) return salvagedObject(meant, value, keys);
    if (meant instanceof z.ZodArray && Array.isArray(value)) {
      const isShort = checked.error.issues.some(({ code, path }) => code === 'too_small' && path.length === 0);
      if (isShort) leaveGap(keys, 'choice');
      return value.map((each, index) => salvaged(meant.element, each, [...keys, index]));
    }
    const lost = lossOf(meant);
    leaveGap(keys, lost);
    return lost !== 'text' && isOptionalSchema(wrapped) ? z.parse(wrapped, undefined) : placeholder(meant);
  }

  function salvagedObject({ shape }: z.ZodObject, written: Fields, keys: KeyPath): Fields {
    const fields: Record<string, unknown> = { ...written };
    for (const [key, value] of Object.entries(written).filter(([each]) => !Object.hasOwn(shape, each))) {
      const absent = Object.keys(shape).filter((each) => fields[each] === undefined);
      const meant = findNearestWord(key, absent);
      if (meant === undefined) leaveGap([...keys, key], typeof value === 'object' ? 'parts' : 'choice');
      else fields[meant] = value;
    }
    return mapShape(shape, (inner, key) => salvaged(inner, fields[key], [...keys, key]));
  }

  return { value: salvaged(schema, json, []) as Value, gaps };
}

function correctedWord(schema: AnySchema, value: unknown): string | undefined {
  const words = listAllowedValues(schema).filter((each) => typeof each === 'string');
  return typeof value === 'string' && !words.includes(value) ? findNearestWord(value, words) : undefined;
}

function withCorrectedKind(schema: AnySchema, value: unknown): Fields | undefined {
  if (!(schema instanceof z.ZodDiscriminatedUnion) || !isObject(value)) return undefined;
  const key = schema.def.discriminator;
  const kind = correctedWord(getSchemaAtPath(schema, value, [key]), value[key]);
  return kind === undefined ? undefined : { ...value, [key]: kind };
}

function lossOf(schema: AnySchema): ParseGap['lost'] {
  if (schema instanceof z.ZodBoolean || listAllowedValues(schema).length > 0) return 'choice';
  return schema._zod.def.type === 'string' ? 'text' : 'parts';
}

function placeholder(wrapped: AnySchema): unknown {
  if (isOptionalSchema(wrapped)) return z.parse(wrapped, undefined);
  const schema = unwrapSchema(wrapped);
  if (schema instanceof z.ZodObject) return mapShape(schema.shape, placeholder);
  if (schema instanceof z.ZodUnion) return schema.options.slice(0, 1).map(placeholder)[0];
  if (schema instanceof z.ZodTuple) return schema.def.items.map(placeholder);
  const blanks: Fields = { array: [], record: {}, number: 1, boolean: false };
  return listAllowedValues(schema)[0] ?? blanks[schema._zod.def.type] ?? MISSING_TEXT_PLACEHOLDER;
}

const mapShape = (
  shape: Readonly<Record<string, AnySchema>>,
  valueOf: (schema: AnySchema, key: string) => unknown,
): Fields =>
  Object.fromEntries(
    Object.entries(shape)
      .map(([key, schema]) => [key, valueOf(schema, key)])
      .filter(([, value]) => value !== undefined),
  );
