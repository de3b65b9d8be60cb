/** Finds the part of a schema that an author's value was written for. */
import * as z from 'zod';
import { findNearestWord } from './nearest-word.ts';

export type AnySchema = z.core.$ZodType;
export type KeyPath = readonly PropertyKey[];

export const isObject = (value: unknown): value is Readonly<Record<PropertyKey, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const getMember = (value: unknown, key: PropertyKey): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;

/** The schema for what stands at these keys of the value. */
export function getSchemaAtPath(schema: AnySchema, value: unknown, [key, ...rest]: KeyPath): AnySchema {
  if (key === undefined) return schema;
  return getSchemaAtPath(schemaOfMember(resolveIntendedSchema(schema, value), key), getMember(value, key), rest);
}

function schemaOfMember(schema: AnySchema, key: PropertyKey): AnySchema {
  if (schema instanceof z.ZodObject) return (schema.shape[String(key)] as AnySchema | undefined) ?? z.unknown();
  if (schema instanceof z.ZodArray) return schema.element;
  if (schema instanceof z.ZodTuple) return schema.def.items[Number(key)] ?? schema.def.rest ?? z.unknown();
  if (schema instanceof z.ZodRecord) return schema.valueType;
  if (schema instanceof z.ZodDiscriminatedUnion) {
    return z.union(schema.options.map((option) => schemaOfMember(unwrapSchema(option), key)));
  }
  return z.unknown();
}

function innerOf(schema: AnySchema): AnySchema | undefined {
  if (schema instanceof z.ZodPipe) return schema.in instanceof z.ZodTransform ? schema.out : schema.in;
  if (schema instanceof z.ZodLazy) return schema.unwrap();
  return getMember(getMember(schema, 'def'), 'innerType') as AnySchema | undefined;
}

/** Without the wrappers that make it optional, give it a default, and so on. */
export function unwrapSchema(schema: AnySchema): AnySchema {
  const inner = innerOf(schema);
  return inner ? unwrapSchema(inner) : schema;
}

export function getSchemaDescription(schema: AnySchema): string | undefined {
  const inner = innerOf(schema);
  return z.globalRegistry.get(schema)?.description ?? (inner && getSchemaDescription(inner));
}

export const isOptionalSchema = (schema: AnySchema): boolean => z.safeParse(schema, undefined).success;

/** The bare schema, and of a union the member that the value is evidently meant for, if there is one. */
export function resolveIntendedSchema(schema: AnySchema, value: unknown): AnySchema {
  const whole = unwrapSchema(schema);
  if (!(whole instanceof z.ZodUnion)) return whole;
  const [only, other] = findClosestUnionMembers(whole, value);
  return only && !other ? resolveIntendedSchema(only, value) : whole;
}

/** The members that have the value's kind, or else its type and the most of its keys. */
export function findClosestUnionMembers(union: z.ZodUnion, value: unknown): readonly AnySchema[] {
  const members = union.options.map(unwrapSchema);
  if (union instanceof z.ZodDiscriminatedUnion) {
    const key = union.def.discriminator;
    return members.filter((member) => z.safeParse(schemaOfMember(member, key), getMember(value, key)).success);
  }
  const fitting = members.filter((member) => hasTypeOf(member, value));
  const most = Math.max(...fitting.map((member) => sharedKeys(member, value)));
  return fitting.filter((member) => sharedKeys(member, value) === most);
}

const hasTypeOf = (schema: AnySchema, value: unknown): boolean =>
  !z.safeParse(schema, value).error?.issues.some(({ code, path }) => code === 'invalid_type' && path.length === 0);

/** A misspelt key counts for less than a right one. */
function sharedKeys(schema: AnySchema, value: unknown): number {
  if (!(schema instanceof z.ZodObject) || !isObject(value)) return 0;
  const known = Object.keys(schema.shape);
  const written = Object.keys(value);
  return (
    written.filter((key) => known.includes(key)).length + written.filter((key) => findNearestWord(key, known)).length
  );
}
