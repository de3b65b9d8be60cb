/** Says in plain words what a schema expects, what an author has written, and where. */
import * as z from 'zod';
import { formatCount } from '#base/plural.ts';
import { unwrapSchema, isObject, isOptionalSchema, getMember, type KeyPath, type AnySchema } from './inspect-schema.ts';

const LONGEST_QUOTE = 40;

export const quoteValue = (word: unknown): string => (typeof word === 'string' ? `“${word}”` : String(word));
export const joinWithAnd = (words: readonly string[]): string => new Intl.ListFormat('en-GB').format(words);
export const joinWithOr = (words: readonly string[]): string =>
  new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(new Set(words));

/** It continues “must be”. */
export function describeExpectedValue(wrapped: AnySchema): string {
  const schema = unwrapSchema(wrapped);
  const values = listAllowedValues(schema);
  if (values.length > 0) return joinWithOr(values.map(quoteValue));
  if (schema instanceof z.ZodDiscriminatedUnion) {
    return `an object in { } with the key ${quoteValue(schema.def.discriminator)}`;
  }
  if (schema instanceof z.ZodUnion) return expectedByAny(schema.options.map(unwrapSchema));
  if (schema instanceof z.ZodTuple) return expectedByTuple(schema);
  if (schema instanceof z.ZodArray) return `a list in [ ]${membersOf(unwrapSchema(schema.element))}`;
  if (schema instanceof z.ZodObject) return `an object in { }${withKeys(schema)}`;
  if (schema instanceof z.ZodRecord) return 'an object in { }';
  if (schema instanceof z.ZodNumber) return schema.format === 'safeint' ? 'a whole number' : 'a number';
  if (schema instanceof z.ZodBoolean) return 'true or false';
  if (schema instanceof z.ZodURL) return 'a whole address, such as https://example.org/page';
  if (schema instanceof z.ZodISODate) return 'a date, such as 2024-03-31';
  return schema instanceof z.ZodString ? 'a text in quotes' : 'another kind of value';
}

/** The few values that a schema allows, or none if it allows many. */
export function listAllowedValues(wrapped: AnySchema): readonly unknown[] {
  const schema = unwrapSchema(wrapped);
  if (schema instanceof z.ZodEnum) return schema.options;
  if (schema instanceof z.ZodLiteral) return [...schema.values];
  if (!(schema instanceof z.ZodUnion)) return [];
  const values = schema.options.map(listAllowedValues);
  return values.every((each) => each.length > 0) ? values.flat() : [];
}

function expectedByAny(members: readonly AnySchema[]): string {
  if (!members.every((member) => member instanceof z.ZodObject)) {
    return members
      .map(describeExpectedValue)
      .filter((words, index, all) => all.indexOf(words) === index)
      .join(', or ');
  }
  return `an object in { }${members.map(withKeys).join(', or')}`;
}

function expectedByTuple({ def }: z.ZodTuple): string {
  const items = def.items.map(unwrapSchema);
  if (def.rest) {
    return `a list in [ ]${membersOf(unwrapSchema(def.rest))} with at least ${formatCount(items.length, 'entry', 'entries')}`;
  }
  if (items.length !== 2) return `a list in [ ] of ${items.length} values`;
  if (items.every((item) => item instanceof z.ZodNumber)) return 'a pair of numbers, written like [1, 2]';
  return items.every((item) => item instanceof z.ZodString)
    ? 'a pair of texts, written like ["a", "b"]'
    : 'a pair in [ ]';
}

function membersOf(element: AnySchema): string {
  if (element instanceof z.ZodString) return ' of texts';
  if (element instanceof z.ZodNumber) return ' of numbers';
  return element instanceof z.ZodObject || element instanceof z.ZodDiscriminatedUnion ? ' of objects' : '';
}

function withKeys({ shape }: z.ZodObject): string {
  const required = Object.keys(shape).filter((key) => !isOptionalSchema(shape[key] as AnySchema));
  // The build makes the nodes of a run from the lanes that its author writes.
  const written = required.map((key) => (key === 'nodes' && 'simulation' in shape ? 'lanes' : key));
  return written.length === 0 ? '' : ` with ${joinWithAnd(written.map(quoteValue))}`;
}

/** It continues “but it is”. */
export function describeActualValue(value: unknown): string {
  if (typeof value === 'string') {
    return `the text ${quoteValue(value.length > LONGEST_QUOTE ? `${value.slice(0, LONGEST_QUOTE)}…` : value).replaceAll(/\s/g, ' ')}`;
  }
  if (typeof value === 'number') return `the number ${value}`;
  if (Array.isArray(value)) {
    return value.length === 0 ? 'an empty list' : `a list of ${formatCount(value.length, 'entry', 'entries')}`;
  }
  if (!isObject(value)) return String(value);
  const keys = Object.keys(value);
  return keys.length === 0 ? 'an empty object' : `an object with ${joinWithAnd(keys.map(quoteValue))}`;
}

/** Such as “at”, or entry 2 of “hints”. */
export function describeKeyPath(keys: KeyPath): string {
  const last = keys.at(-1);
  if (last === undefined) return 'the file';
  return typeof last === 'number' ? `entry ${last + 1} of ${describeKeyPath(keys.slice(0, -1))}` : quoteValue(last);
}

/** Names everything with an id on the way to these keys, as in: step “two-prices”, option “one-day”. */
export function describeJsonLocation(json: unknown, keys: KeyPath): string {
  const names: string[] = [];
  let value = json;
  for (const [index, key] of keys.entries()) {
    value = getMember(value, key);
    const id = getMember(value, 'id');
    const noun = typeof key === 'number' ? singularOf(String(keys[index - 1])) : String(key);
    if (typeof id === 'string' && id !== '') names.push(`${noun} ${quoteValue(id)}`);
  }
  return names.join(', ');
}

function singularOf(key: string): string {
  if (!key.endsWith('s')) return 'entry';
  if (key === 'series') return key;
  const words = key.replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return words.replace(/ies$/, 'y').replace(/(?<=ch|x)es$|s$/, '');
}
