/**
 * Recovers as much as possible from a value that doesn't match its schema, so that the content check can carry on and
 * find other issues.
 */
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

/** A location where an invalid value couldn't be recovered, so we don't know what the author meant. */
export interface ParseGap {
  readonly path: string;
  /**
   * The kind of value that was lost. `text` is a string, and `parts` is a list, an object or a number. `choice` is a
   * smaller loss: an enum value, a boolean, a list that's too short, or an unknown key with a primitive value.
   */
  readonly lost: 'text' | 'choice' | 'parts';
}

/** The placeholder for a string that couldn't be read. */
export const MISSING_TEXT_PLACEHOLDER = '\uFFFD';

type Fields = Readonly<Record<string, unknown>>;

/**
 * Returns a value with the types that the schema expects, in which every list element keeps its index. Misspelt keys
 * and enum values are corrected, and any other error is recorded as a gap. Invalid text or an invalid required value is
 * replaced with a placeholder, and any other invalid value is treated as omitted.
 */
export function salvageValue<Value>(
  schema: z.ZodType<Value>,
  json: unknown,
): { value: Value; gaps: readonly ParseGap[] } {
  const gaps: ParseGap[] = [];
  const recordGap = (keys: KeyPath, lost: ParseGap['lost']): void =>
    void gaps.push({ path: formatJsonPath(keys), lost });

  function salvage(wrappedSchema: AnySchema, value: unknown, keys: KeyPath): unknown {
    const parsed = z.safeParse(wrappedSchema, value);
    if (parsed.success) return parsed.data;
    const correctedValue =
      correctEnumValue(wrappedSchema, value) ??
      correctDiscriminator(resolveIntendedSchema(wrappedSchema, value), value);
    if (correctedValue !== undefined) return salvage(wrappedSchema, correctedValue, keys);
    const intendedSchema = resolveIntendedSchema(wrappedSchema, value);
    if (intendedSchema instanceof z.ZodObject && isObject(value)) return salvageObject(intendedSchema, value, keys);
    if (intendedSchema instanceof z.ZodArray && Array.isArray(value)) {
      const isTooShort = parsed.error.issues.some(({ code, path }) => code === 'too_small' && path.length === 0);
      if (isTooShort) recordGap(keys, 'choice');
      return value.map((element, index) => salvage(intendedSchema.element, element, [...keys, index]));
    }
    const lost = classifyLoss(intendedSchema);
    recordGap(keys, lost);
    return lost !== 'text' && isOptionalSchema(wrappedSchema)
      ? z.parse(wrappedSchema, undefined)
      : createPlaceholder(intendedSchema);
  }

  function salvageObject({ shape }: z.ZodObject, source: Fields, keys: KeyPath): Fields {
    const fields: Record<string, unknown> = { ...source };
    // Move each unknown key's value to the missing key that it most resembles.
    for (const [key, value] of Object.entries(source).filter(([sourceKey]) => !Object.hasOwn(shape, sourceKey))) {
      const missingKeys = Object.keys(shape).filter((schemaKey) => fields[schemaKey] === undefined);
      const intendedKey = findNearestWord(key, missingKeys);
      if (intendedKey === undefined) recordGap([...keys, key], typeof value === 'object' ? 'parts' : 'choice');
      else fields[intendedKey] = value;
    }
    return mapShape(shape, (fieldSchema, key) => salvage(fieldSchema, fields[key], [...keys, key]));
  }

  return { value: salvage(schema, json, []) as Value, gaps };
}

/** Returns the allowed value that a misspelt one resembles, or `undefined` if there's nothing to correct. */
function correctEnumValue(schema: AnySchema, value: unknown): string | undefined {
  const allowedValues = listAllowedValues(schema).filter((allowedValue) => typeof allowedValue === 'string');
  return typeof value === 'string' && !allowedValues.includes(value)
    ? findNearestWord(value, allowedValues)
    : undefined;
}

/** Returns a copy of the object with its misspelt discriminator (such as `kind`) corrected, or else `undefined`. */
function correctDiscriminator(schema: AnySchema, value: unknown): Fields | undefined {
  if (!(schema instanceof z.ZodDiscriminatedUnion) || !isObject(value)) return undefined;
  const key = schema.def.discriminator;
  const kind = correctEnumValue(getSchemaAtPath(schema, value, [key]), value[key]);
  return kind === undefined ? undefined : { ...value, [key]: kind };
}

function classifyLoss(schema: AnySchema): ParseGap['lost'] {
  if (schema instanceof z.ZodBoolean || listAllowedValues(schema).length > 0) return 'choice';
  return schema._zod.def.type === 'string' ? 'text' : 'parts';
}

/** Returns a dummy value of the schema's type. It doesn't have to satisfy the schema's other rules. */
function createPlaceholder(wrappedSchema: AnySchema): unknown {
  if (isOptionalSchema(wrappedSchema)) return z.parse(wrappedSchema, undefined);
  const schema = unwrapSchema(wrappedSchema);
  if (schema instanceof z.ZodObject) return mapShape(schema.shape, createPlaceholder);
  if (schema instanceof z.ZodUnion) return schema.options.slice(0, 1).map(createPlaceholder)[0];
  if (schema instanceof z.ZodTuple) return schema.def.items.map(createPlaceholder);
  const placeholderByType: Fields = { array: [], record: {}, number: 1, boolean: false };
  return listAllowedValues(schema)[0] ?? placeholderByType[schema._zod.def.type] ?? MISSING_TEXT_PLACEHOLDER;
}

/** Builds an object with a value for each key in `shape`, omitting those that are `undefined`. */
const mapShape = (
  shape: Readonly<Record<string, AnySchema>>,
  getValue: (schema: AnySchema, key: string) => unknown,
): Fields =>
  Object.fromEntries(
    Object.entries(shape)
      .map(([key, schema]) => [key, getValue(schema, key)])
      .filter(([, value]) => value !== undefined),
  );
