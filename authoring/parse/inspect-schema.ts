/** Finds the part of a schema that an author's value was written for. */
import * as z from 'zod';
import { nearestWord } from './nearest-word.ts';

export type Schema = z.core.$ZodType;
export type Keys = readonly PropertyKey[];

export const isObject = (value: unknown): value is Readonly<Record<PropertyKey, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const memberOf = (value: unknown, key: PropertyKey): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;

/** The schema for what stands at these keys of the value. */
export function schemaAt(schema: Schema, value: unknown, [key, ...rest]: Keys): Schema {
  if (key === undefined) return schema;
  return schemaAt(schemaOfMember(meantBy(schema, value), key), memberOf(value, key), rest);
}

function schemaOfMember(schema: Schema, key: PropertyKey): Schema {
  if (schema instanceof z.ZodObject) return (schema.shape[String(key)] as Schema | undefined) ?? z.unknown();
  if (schema instanceof z.ZodArray) return schema.element;
  if (schema instanceof z.ZodTuple) return schema.def.items[Number(key)] ?? schema.def.rest ?? z.unknown();
  if (schema instanceof z.ZodRecord) return schema.valueType;
  if (schema instanceof z.ZodDiscriminatedUnion) {
    return z.union(schema.options.map((option) => schemaOfMember(bare(option), key)));
  }
  return z.unknown();
}

function innerOf(schema: Schema): Schema | undefined {
  if (schema instanceof z.ZodPipe) return schema.in instanceof z.ZodTransform ? schema.out : schema.in;
  if (schema instanceof z.ZodLazy) return schema.unwrap();
  return memberOf(memberOf(schema, 'def'), 'innerType') as Schema | undefined;
}

/** Without the wrappers that make it optional, give it a default, and so on. */
export function bare(schema: Schema): Schema {
  const inner = innerOf(schema);
  return inner ? bare(inner) : schema;
}

export function descriptionOf(schema: Schema): string | undefined {
  const inner = innerOf(schema);
  return z.globalRegistry.get(schema)?.description ?? (inner && descriptionOf(inner));
}

export const isOptional = (schema: Schema): boolean => z.safeParse(schema, undefined).success;

/** The bare schema, and of a union the member that the value is evidently meant for, if there is one. */
export function meantBy(schema: Schema, value: unknown): Schema {
  const whole = bare(schema);
  if (!(whole instanceof z.ZodUnion)) return whole;
  const [only, other] = closestMembers(whole, value);
  return only && !other ? meantBy(only, value) : whole;
}

/** The members that have the value's kind, or else its type and the most of its keys. */
export function closestMembers(union: z.ZodUnion, value: unknown): readonly Schema[] {
  const members = union.options.map(bare);
  if (union instanceof z.ZodDiscriminatedUnion) {
    const key = union.def.discriminator;
    return members.filter((member) => z.safeParse(schemaOfMember(member, key), memberOf(value, key)).success);
  }
  const fitting = members.filter((member) => hasTypeOf(member, value));
  const most = Math.max(...fitting.map((member) => sharedKeys(member, value)));
  return fitting.filter((member) => sharedKeys(member, value) === most);
}

const hasTypeOf = (schema: Schema, value: unknown): boolean =>
  !z.safeParse(schema, value).error?.issues.some(({ code, path }) => code === 'invalid_type' && path.length === 0);

/** A misspelt key counts for less than a right one. */
function sharedKeys(schema: Schema, value: unknown): number {
  if (!(schema instanceof z.ZodObject) || !isObject(value)) return 0;
  const known = Object.keys(schema.shape);
  const written = Object.keys(value);
  return written.filter((key) => known.includes(key)).length + written.filter((key) => nearestWord(key, known)).length;
}
