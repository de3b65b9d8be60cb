/**
 * Validates an author's JSON against a zod schema. Each error says which key is wrong, which entry it's in, and what
 * was expected.
 */
import * as z from 'zod';
import { formatList } from '#base/format-list.ts';
import { formatCount } from '#base/plural.ts';
import { failed, ok, type Result } from '#base/result.ts';
import type { ContentIssue } from '../issue.ts';
import { formatJsonPath } from '../json-path.ts';
import { findNearestWord } from './nearest-word.ts';
import {
  unwrapSchema,
  findClosestUnionMembers,
  getSchemaDescription,
  isObject,
  isOptionalSchema,
  resolveIntendedSchema,
  getMember,
  getSchemaAtPath,
  type KeyPath,
  type AnySchema,
} from './inspect-schema.ts';
import {
  describeExpectedValue,
  describeJsonLocation,
  quoteValue,
  describeKeyPath,
  listAllowedValues,
  describeActualValue,
} from './describe-schema.ts';

export type SchemaError = Omit<ContentIssue, 'file'>;

type ZodIssue = z.core.$ZodIssue;

/** A value in a file, with its key path from the file's root and the schema that it should match. */
interface JsonNode {
  readonly keys: KeyPath;
  readonly value: unknown;
  readonly schema: AnySchema;
}

/** One way in which a value doesn't match its schema. */
interface Mismatch {
  readonly keys: KeyPath;
  readonly reason: string;
  /** For a misspelt key, the path of the intended key, so that it isn't also reported as missing. */
  readonly intendedPath?: string;
}

/** Replaces all of zod's default messages, so any other message on an issue must be a custom one from our schemas. */
const NO_MESSAGE = 'no message';

/**
 * Validates the value at `keys` in `json`, or the whole of `json` by default. Error paths start at the root of `json`.
 */
export function checkSchema<Value>(
  schema: z.ZodType<Value>,
  json: unknown,
  keys: KeyPath = [],
): Result<Value, readonly SchemaError[]> {
  const value = keys.reduce(getMember, json);
  const parsed = schema.safeParse(value);
  if (parsed.success) return ok(parsed.data);
  const mismatches = findMismatches({ keys, value, schema });
  const errors = mismatches
    // Don't report a key as missing if it's already reported as misspelt.
    .filter((mismatch) => !mismatches.some(({ intendedPath }) => intendedPath === formatJsonPath(mismatch.keys)))
    .map((mismatch) => {
      const location = describeJsonLocation(json, mismatch.keys);
      return {
        path: formatJsonPath(mismatch.keys),
        reason: location === '' ? mismatch.reason : `in ${location}: ${mismatch.reason}`,
      };
    });
  // Remove duplicate errors.
  return failed([...new Map(errors.map((error) => [`${error.path} ${error.reason}`, error])).values()]);
}

const getZodIssues = ({ schema, value }: JsonNode): readonly ZodIssue[] =>
  z.safeParse(schema, value, { error: () => NO_MESSAGE }).error?.issues ?? [];

const getDescendant = (root: JsonNode, keys: KeyPath): JsonNode => ({
  keys: [...root.keys, ...keys],
  value: keys.reduce(getMember, root.value),
  schema: getSchemaAtPath(root.schema, root.value, keys),
});

/** Validates the node with zod, and rewrites each of zod's issues in plain English. */
function findMismatches(root: JsonNode): readonly Mismatch[] {
  return getZodIssues(root).flatMap((issue): readonly Mismatch[] => {
    const node = getDescendant(root, issue.path);
    if (issue.code === 'unrecognized_keys') return issue.keys.map((key) => reportUnknownKey(node, key));
    if (issue.code === 'custom' && issue.message !== NO_MESSAGE) return [{ keys: node.keys, reason: issue.message }];
    // If a tuple is missing an element, report the whole tuple.
    if (node.value === undefined && typeof node.keys.at(-1) === 'number') {
      return [reportWrongValue(getDescendant(root, issue.path.slice(0, -1)))];
    }
    if (node.value === undefined) return [reportMissingKey(node)];
    if (issue.code === 'invalid_union') return findUnionMismatches(node);
    return [reportValueIssue(node, issue)];
  });
}

/**
 * Describes an issue with a value that's present: an invalid record key, a custom rule, a size limit or a wrong value.
 */
function reportValueIssue(node: JsonNode, issue: ZodIssue): Mismatch {
  const { keys, value, schema } = node;
  if (issue.code === 'invalid_key') {
    const rule = issue.issues.find(({ message }) => message !== NO_MESSAGE)?.message ?? 'a key must not be empty';
    return { keys, reason: `${describeKeyPath(keys)} cannot be a key here, because ${rule}` };
  }
  if (issue.message !== NO_MESSAGE) return reportBrokenRules(node, [issue.message]);
  const isSizeIssue = issue.code === 'too_small' || issue.code === 'too_big';
  if (!isSizeIssue || resolveIntendedSchema(schema, value) instanceof z.ZodTuple) return reportWrongValue(node);
  // zod also reports the length of a string that was written instead of a list, but the real problem is its type.
  if (getZodIssues(node).some(({ code, path }) => code === 'invalid_type' && path.length === 0)) {
    return reportWrongValue(node);
  }
  return { keys, reason: `${describeKeyPath(keys)} ${describeSizeLimit(issue, value)}` };
}

const reportMissingKey = ({ keys, schema }: JsonNode): Mismatch => ({
  keys,
  reason: `${describeKeyPath(keys)} is missing. It must be ${describeExpectedValue(schema)}.${describePurpose(schema)}`,
});

function reportWrongValue({ keys, value, schema }: JsonNode): Mismatch {
  const allowedValues = listAllowedValues(schema);
  const nearest = typeof value === 'string' ? findNearestWord(value, allowedValues.map(String)) : undefined;
  const adviceSuffix =
    nearest === undefined || nearest === value ? describePurpose(schema) : ` Did you mean ${quoteValue(nearest)}?`;
  const expected =
    allowedValues.length === 1 && isOptionalSchema(schema)
      ? `${describeExpectedValue(schema)} or left out`
      : describeExpectedValue(schema);
  return {
    keys,
    reason: `${describeKeyPath(keys)} must be ${expected}, but it is ${describeActualValue(value)}.${adviceSuffix}`,
  };
}

/** `rules` are custom messages from our schemas, such as "a trap limits moves or states". */
const reportBrokenRules = ({ keys, value }: JsonNode, rules: readonly string[]): Mismatch => ({
  keys,
  reason: `${describeKeyPath(keys)} is ${describeActualValue(value)}, but ${rules.join(', or ')}`,
});

function describePurpose(schema: AnySchema): string {
  const description = getSchemaDescription(schema);
  return description === undefined ? '' : ` What it is for: ${description}`;
}

function reportUnknownKey({ keys, value, schema }: JsonNode, key: string): Mismatch {
  const objectSchema = resolveIntendedSchema(schema, value);
  const validKeys = objectSchema instanceof z.ZodObject ? Object.keys(objectSchema.shape) : [];
  const nearest = findNearestWord(
    key,
    validKeys.filter((validKey) => getMember(value, validKey) === undefined),
  );
  const message = `there is no key ${quoteValue(key)} here.`;
  if (nearest === undefined) {
    const advice = 'If an earlier release had this key, CHANGELOG.md has the upgrade step.';
    return {
      keys: [...keys, key],
      reason: `${message} The keys are ${formatList(validKeys.map(quoteValue))}. ${advice}`,
    };
  }
  return {
    keys: [...keys, key],
    reason: `${message} Did you mean ${quoteValue(nearest)}?`,
    intendedPath: formatJsonPath([...keys, nearest]),
  };
}

/**
 * Reports errors against the union member that the author meant. If it's unclear which one that is, describes
 * everything that would be valid.
 */
function findUnionMismatches(node: JsonNode): readonly Mismatch[] {
  const union = unwrapSchema(node.schema);
  if (!(union instanceof z.ZodUnion) || listAllowedValues(union).length > 0) return [reportWrongValue(node)];
  const members = findClosestUnionMembers(union, node.value).map((schema) => ({ ...node, schema }));
  const [closestMember, tiedMember] = members;
  if (closestMember && !tiedMember) return findMismatches(closestMember);
  // Several members fit equally well. If the value isn't an object and only broke their custom rules, list those rules.
  const messages = members.flatMap(getZodIssues).map(({ message }) => message);
  if (isObject(node.value) || messages.length === 0 || messages.includes(NO_MESSAGE)) return [reportWrongValue(node)];
  return [reportBrokenRules(node, messages)];
}

function describeSizeLimit(issue: z.core.$ZodIssueTooSmall | z.core.$ZodIssueTooBig, value: unknown): string {
  const isTooSmall = issue.code === 'too_small';
  const limit = Number(isTooSmall ? issue.minimum : issue.maximum);
  const [inclusiveWording, exclusiveWording] = isTooSmall ? ['at least', 'more than'] : ['at most', 'less than'];
  const comparison = issue.inclusive === false ? exclusiveWording : inclusiveWording;
  if (typeof value !== 'string' && !Array.isArray(value)) {
    return `must be ${comparison} ${limit}, but it is ${String(value)}`;
  }
  if (value.length === 0 && limit === 1) return 'must not be empty';
  const amount = Array.isArray(value)
    ? formatCount(limit, 'entry', 'entries')
    : formatCount(limit, 'character', 'characters');
  return `must have ${issue.exact ? 'exactly' : comparison} ${amount}, but it has ${value.length}`;
}
