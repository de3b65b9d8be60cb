/**
 * Helpers for error messages, which describe in plain English what a schema expects, what the author wrote, and where.
 */
import * as z from 'zod';
import { formatList } from '#base/format-list.ts';
import { formatCount } from '#base/plural.ts';
import { unwrapSchema, isObject, isOptionalSchema, getMember, type KeyPath, type AnySchema } from './inspect-schema.ts';

const MAX_QUOTE_LENGTH = 40;

export const quoteValue = (value: unknown): string => (typeof value === 'string' ? `“${value}”` : String(value));
export const joinWithOr = (words: readonly string[]): string => formatList([...new Set(words)], 'or');

/** Returns a phrase that completes “must be …”. */
export function describeExpectedValue(wrappedSchema: AnySchema): string {
  const schema = unwrapSchema(wrappedSchema);
  const allowedValues = listAllowedValues(schema);
  if (allowedValues.length > 0) return joinWithOr(allowedValues.map(quoteValue));
  if (schema instanceof z.ZodDiscriminatedUnion) {
    return `an object in { } with the key ${quoteValue(schema.def.discriminator)}`;
  }
  if (schema instanceof z.ZodUnion) return describeUnion(schema.options.map(unwrapSchema));
  if (schema instanceof z.ZodTuple) return describeTuple(schema);
  if (schema instanceof z.ZodArray) return `a list in [ ]${describeElements(unwrapSchema(schema.element))}`;
  if (schema instanceof z.ZodObject) return `an object in { }${describeRequiredKeys(schema)}`;
  if (schema instanceof z.ZodRecord) return 'an object in { }';
  if (schema instanceof z.ZodNumber) return schema.format === 'safeint' ? 'a whole number' : 'a number';
  if (schema instanceof z.ZodBoolean) return 'true or false';
  if (schema instanceof z.ZodURL) return 'a whole address, such as https://example.org/page';
  if (schema instanceof z.ZodISODate) return 'a date, such as 2024-03-31';
  return schema instanceof z.ZodString ? 'a text in quotes' : 'another kind of value';
}

/** Returns the allowed values of an enum, a literal or a union of those, and an empty list for any other schema. */
export function listAllowedValues(wrappedSchema: AnySchema): readonly unknown[] {
  const schema = unwrapSchema(wrappedSchema);
  if (schema instanceof z.ZodEnum) return schema.options;
  if (schema instanceof z.ZodLiteral) return [...schema.values];
  if (!(schema instanceof z.ZodUnion)) return [];
  const valuesByMember = schema.options.map(listAllowedValues);
  return valuesByMember.every((memberValues) => memberValues.length > 0) ? valuesByMember.flat() : [];
}

function describeUnion(members: readonly AnySchema[]): string {
  if (!members.every((member) => member instanceof z.ZodObject)) {
    return members
      .map(describeExpectedValue)
      .filter((description, index, descriptions) => descriptions.indexOf(description) === index)
      .join(', or ');
  }
  return `an object in { }${members.map(describeRequiredKeys).join(', or')}`;
}

function describeTuple({ def }: z.ZodTuple): string {
  const items = def.items.map(unwrapSchema);
  if (def.rest) {
    return `a list in [ ]${describeElements(unwrapSchema(def.rest))} with at least ${formatCount(items.length, 'entry', 'entries')}`;
  }
  if (items.length !== 2) return `a list in [ ] of ${items.length} values`;
  if (items.every((item) => item instanceof z.ZodNumber)) return 'a pair of numbers, written like [1, 2]';
  return items.every((item) => item instanceof z.ZodString)
    ? 'a pair of texts, written like ["a", "b"]'
    : 'a pair in [ ]';
}

function describeElements(element: AnySchema): string {
  if (element instanceof z.ZodString) return ' of texts';
  if (element instanceof z.ZodNumber) return ' of numbers';
  return element instanceof z.ZodObject || element instanceof z.ZodDiscriminatedUnion ? ' of objects' : '';
}

function describeRequiredKeys({ shape }: z.ZodObject): string {
  const requiredKeys = Object.keys(shape).filter((key) => !isOptionalSchema(shape[key] as AnySchema));
  // The author writes a run's `lanes`, which the build converts to `nodes`.
  const authoredKeys = requiredKeys.map((key) => (key === 'nodes' && 'simulation' in shape ? 'lanes' : key));
  return authoredKeys.length === 0 ? '' : ` with ${formatList(authoredKeys.map(quoteValue))}`;
}

/** Returns a phrase that completes “but it is …”. */
export function describeActualValue(value: unknown): string {
  if (typeof value === 'string') {
    return `the text ${quoteValue(value.length > MAX_QUOTE_LENGTH ? `${value.slice(0, MAX_QUOTE_LENGTH)}…` : value).replaceAll(/\s/g, ' ')}`;
  }
  if (typeof value === 'number') return `the number ${value}`;
  if (Array.isArray(value)) {
    return value.length === 0 ? 'an empty list' : `a list of ${formatCount(value.length, 'entry', 'entries')}`;
  }
  if (!isObject(value)) return String(value);
  const keys = Object.keys(value);
  return keys.length === 0 ? 'an empty object' : `an object with ${formatList(keys.map(quoteValue))}`;
}

/** Names the last key in the path for a message, as in `“at”` or `entry 2 of “hints”`. */
export function describeKeyPath(keys: KeyPath): string {
  const lastKey = keys.at(-1);
  if (lastKey === undefined) return 'the file';
  return typeof lastKey === 'number'
    ? `entry ${lastKey + 1} of ${describeKeyPath(keys.slice(0, -1))}`
    : quoteValue(lastKey);
}

/** Names every object along the path that has an ID, as in: step “two-prices”, option “one-day”. */
export function describeJsonLocation(json: unknown, keys: KeyPath): string {
  const labels: string[] = [];
  let value = json;
  for (const [index, key] of keys.entries()) {
    value = getMember(value, key);
    const id = getMember(value, 'id');
    const noun = typeof key === 'number' ? singularise(String(keys[index - 1])) : String(key);
    if (typeof id === 'string' && id !== '') labels.push(`${noun} ${quoteValue(id)}`);
  }
  return labels.join(', ');
}

/** Turns a list's key into the noun for one of its entries, so `workedExamples` becomes "worked example". */
function singularise(key: string): string {
  if (!key.endsWith('s')) return 'entry';
  if (key === 'series') return key;
  const words = key.replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return words.replace(/ies$/, 'y').replace(/(?<=ch|x)es$|s$/, '');
}
