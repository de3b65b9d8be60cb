/** Helpers that inspect zod schemas, to find the part of a schema that an author's value was meant to match. */
import * as z from 'zod';
import { findNearestWord } from './nearest-word.ts';

export type AnySchema = z.core.$ZodType;
export type KeyPath = readonly PropertyKey[];

export const isObject = (value: unknown): value is Readonly<Record<PropertyKey, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const getMember = (value: unknown, key: PropertyKey): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;

/** Returns the schema for the value at the given key path. `value` is used to choose between the members of a union. */
export function getSchemaAtPath(schema: AnySchema, value: unknown, [key, ...rest]: KeyPath): AnySchema {
  if (key === undefined) return schema;
  return getSchemaAtPath(getPropertySchema(resolveIntendedSchema(schema, value), key), getMember(value, key), rest);
}

/** Returns the schema of the value at `key`, or `z.unknown()` if the schema doesn't describe one. */
function getPropertySchema(schema: AnySchema, key: PropertyKey): AnySchema {
  if (schema instanceof z.ZodObject) return (schema.shape[String(key)] as AnySchema | undefined) ?? z.unknown();
  if (schema instanceof z.ZodArray) return schema.element;
  if (schema instanceof z.ZodTuple) return schema.def.items[Number(key)] ?? schema.def.rest ?? z.unknown();
  if (schema instanceof z.ZodRecord) return schema.valueType;
  if (schema instanceof z.ZodDiscriminatedUnion) {
    return z.union(schema.options.map((option) => getPropertySchema(unwrapSchema(option), key)));
  }
  return z.unknown();
}

function getInnerSchema(schema: AnySchema): AnySchema | undefined {
  // A pipe that starts with a transform is a `z.preprocess`, whose real schema is its output.
  if (schema instanceof z.ZodPipe) return schema.in instanceof z.ZodTransform ? schema.out : schema.in;
  if (schema instanceof z.ZodLazy) return schema.unwrap();
  return getMember(getMember(schema, 'def'), 'innerType') as AnySchema | undefined;
}

/** Removes wrappers such as `optional`, `default`, `pipe` and `lazy`. */
export function unwrapSchema(schema: AnySchema): AnySchema {
  const innerSchema = getInnerSchema(schema);
  return innerSchema ? unwrapSchema(innerSchema) : schema;
}

export function getSchemaDescription(schema: AnySchema): string | undefined {
  const innerSchema = getInnerSchema(schema);
  return z.globalRegistry.get(schema)?.description ?? (innerSchema && getSchemaDescription(innerSchema));
}

export const isOptionalSchema = (schema: AnySchema): boolean => z.safeParse(schema, undefined).success;

/** Unwraps the schema. If it's a union and the value is clearly meant for one member, returns that member. */
export function resolveIntendedSchema(schema: AnySchema, value: unknown): AnySchema {
  const unwrappedSchema = unwrapSchema(schema);
  if (!(unwrappedSchema instanceof z.ZodUnion)) return unwrappedSchema;
  const [closestMember, tiedMember] = findClosestUnionMembers(unwrappedSchema, value);
  return closestMember && !tiedMember ? resolveIntendedSchema(closestMember, value) : unwrappedSchema;
}

/**
 * Returns the members that best match the value. A discriminated union is matched by its discriminator, and any other
 * union by type and then by the number of matching keys.
 */
export function findClosestUnionMembers(union: z.ZodUnion, value: unknown): readonly AnySchema[] {
  const members = union.options.map(unwrapSchema);
  if (union instanceof z.ZodDiscriminatedUnion) {
    const key = union.def.discriminator;
    return members.filter((member) => z.safeParse(getPropertySchema(member, key), getMember(value, key)).success);
  }
  const sameTypeMembers = members.filter((member) => matchesType(member, value));
  const bestScore = Math.max(...sameTypeMembers.map((member) => scoreMatchingKeys(member, value)));
  return sameTypeMembers.filter((member) => scoreMatchingKeys(member, value) === bestScore);
}

const matchesType = (schema: AnySchema, value: unknown): boolean =>
  !z.safeParse(schema, value).error?.issues.some(({ code, path }) => code === 'invalid_type' && path.length === 0);

/** A correctly spelt key scores 2, because it passes both filters, and a misspelt key scores 1. */
function scoreMatchingKeys(schema: AnySchema, value: unknown): number {
  if (!(schema instanceof z.ZodObject) || !isObject(value)) return 0;
  const schemaKeys = Object.keys(schema.shape);
  const valueKeys = Object.keys(value);
  return (
    valueKeys.filter((key) => schemaKeys.includes(key)).length +
    valueKeys.filter((key) => findNearestWord(key, schemaKeys)).length
  );
}
