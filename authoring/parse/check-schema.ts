/** Checks what an author has written against a schema, and says which key is wrong, in what, and what is expected there. */
import * as z from 'zod';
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
  joinWithAnd,
  describeExpectedValue,
  describeJsonLocation,
  quoteValue,
  describeKeyPath,
  listAllowedValues,
  describeActualValue,
} from './describe-schema.ts';

export type SchemaError = Omit<ContentIssue, 'file'>;

type Issue = z.core.$ZodIssue;

/** A value in a file, with its keys from the top of that file and the schema that it should fit. */
interface Part {
  readonly keys: KeyPath;
  readonly value: unknown;
  readonly schema: AnySchema;
}

interface Slip {
  readonly keys: KeyPath;
  readonly reason: string;
  /** For a misspelt key, the path of the right one, which is then not also reported as missing. */
  readonly meant?: string;
}

/** This takes the place of every message of zod, so an issue with another message has it from our own schema. */
const NO_MESSAGE = 'no message';

/** `keys` lead from the top of the file's `json` to the value that is checked. */
export function checkSchema<Value>(
  schema: z.ZodType<Value>,
  json: unknown,
  keys: KeyPath = [],
): Result<Value, readonly SchemaError[]> {
  const value = keys.reduce(getMember, json);
  const checked = schema.safeParse(value);
  if (checked.success) return ok(checked.data);
  const slips = slipsIn({ keys, value, schema });
  const errors = slips
    .filter((slip) => !slips.some(({ meant }) => meant === formatJsonPath(slip.keys)))
    .map((slip) => {
      const place = describeJsonLocation(json, slip.keys);
      return { path: formatJsonPath(slip.keys), reason: place === '' ? slip.reason : `in ${place}: ${slip.reason}` };
    });
  return failed([...new Map(errors.map((error) => [`${error.path} ${error.reason}`, error])).values()]);
}

const issuesOf = ({ schema, value }: Part): readonly Issue[] =>
  z.safeParse(schema, value, { error: () => NO_MESSAGE }).error?.issues ?? [];

const partAt = (whole: Part, keys: KeyPath): Part => ({
  keys: [...whole.keys, ...keys],
  value: keys.reduce(getMember, whole.value),
  schema: getSchemaAtPath(whole.schema, whole.value, keys),
});

function slipsIn(whole: Part): readonly Slip[] {
  return issuesOf(whole).flatMap((issue): readonly Slip[] => {
    const part = partAt(whole, issue.path);
    if (issue.code === 'unrecognized_keys') return issue.keys.map((key) => unknownKey(part, key));
    if (issue.code === 'custom' && issue.message !== NO_MESSAGE) return [{ keys: part.keys, reason: issue.message }];
    // A pair that lacks a number is wrong as a whole.
    if (part.value === undefined && typeof part.keys.at(-1) === 'number') {
      return [wrongValue(partAt(whole, issue.path.slice(0, -1)))];
    }
    if (part.value === undefined) return [missingKey(part)];
    if (issue.code === 'invalid_union') return unionSlips(part);
    return [valueSlip(part, issue)];
  });
}

function valueSlip(part: Part, issue: Issue): Slip {
  const { keys, value, schema } = part;
  if (issue.code === 'invalid_key') {
    const rule = issue.issues.find(({ message }) => message !== NO_MESSAGE)?.message ?? 'a key must not be empty';
    return { keys, reason: `${describeKeyPath(keys)} cannot be a key here, because ${rule}` };
  }
  if (issue.message !== NO_MESSAGE) return brokenRule(part, [issue.message]);
  const isAmount = issue.code === 'too_small' || issue.code === 'too_big';
  if (!isAmount || resolveIntendedSchema(schema, value) instanceof z.ZodTuple) return wrongValue(part);
  // Zod also measures a text that stands where a list belongs.
  if (issuesOf(part).some(({ code, path }) => code === 'invalid_type' && path.length === 0)) return wrongValue(part);
  return { keys, reason: `${describeKeyPath(keys)} ${amountWords(issue, value)}` };
}

const missingKey = ({ keys, schema }: Part): Slip => ({
  keys,
  reason: `${describeKeyPath(keys)} is missing. It must be ${describeExpectedValue(schema)}.${meaningOf(schema)}`,
});

function wrongValue({ keys, value, schema }: Part): Slip {
  const values = listAllowedValues(schema);
  const nearest = typeof value === 'string' ? findNearestWord(value, values.map(String)) : undefined;
  const advice =
    nearest === undefined || nearest === value ? meaningOf(schema) : ` Did you mean ${quoteValue(nearest)}?`;
  const expected =
    values.length === 1 && isOptionalSchema(schema)
      ? `${describeExpectedValue(schema)} or left out`
      : describeExpectedValue(schema);
  return {
    keys,
    reason: `${describeKeyPath(keys)} must be ${expected}, but it is ${describeActualValue(value)}.${advice}`,
  };
}

const brokenRule = ({ keys, value }: Part, rules: readonly string[]): Slip => ({
  keys,
  reason: `${describeKeyPath(keys)} is ${describeActualValue(value)}, but ${rules.join(', or ')}`,
});

function meaningOf(schema: AnySchema): string {
  const description = getSchemaDescription(schema);
  return description === undefined ? '' : ` What it is for: ${description}`;
}

function unknownKey({ keys, value, schema }: Part, key: string): Slip {
  const object = resolveIntendedSchema(schema, value);
  const known = object instanceof z.ZodObject ? Object.keys(object.shape) : [];
  const nearest = findNearestWord(
    key,
    known.filter((each) => getMember(value, each) === undefined),
  );
  const unknown = `there is no key ${quoteValue(key)} here.`;
  if (nearest === undefined) {
    return { keys: [...keys, key], reason: `${unknown} The keys are ${joinWithAnd(known.map(quoteValue))}.` };
  }
  return {
    keys: [...keys, key],
    reason: `${unknown} Did you mean ${quoteValue(nearest)}?`,
    meant: formatJsonPath([...keys, nearest]),
  };
}

/** Only what is wrong for the member that the author meant. If that is not evident, all that would be right. */
function unionSlips(part: Part): readonly Slip[] {
  const union = unwrapSchema(part.schema);
  if (!(union instanceof z.ZodUnion) || listAllowedValues(union).length > 0) return [wrongValue(part)];
  const members = findClosestUnionMembers(union, part.value).map((schema) => ({ ...part, schema }));
  const [only, other] = members;
  if (only && !other) return slipsIn(only);
  const rules = members.flatMap(issuesOf).map(({ message }) => message);
  if (isObject(part.value) || rules.length === 0 || rules.includes(NO_MESSAGE)) return [wrongValue(part)];
  return [brokenRule(part, rules)];
}

function amountWords(issue: z.core.$ZodIssueTooSmall | z.core.$ZodIssueTooBig, value: unknown): string {
  const isSmall = issue.code === 'too_small';
  const limit = Number(isSmall ? issue.minimum : issue.maximum);
  const [including, excluding] = isSmall ? ['at least', 'more than'] : ['at most', 'less than'];
  const bound = issue.inclusive === false ? excluding : including;
  if (typeof value !== 'string' && !Array.isArray(value)) {
    return `must be ${bound} ${limit}, but it is ${String(value)}`;
  }
  if (value.length === 0 && limit === 1) return 'must not be empty';
  const amount = Array.isArray(value)
    ? formatCount(limit, 'entry', 'entries')
    : formatCount(limit, 'character', 'characters');
  return `must have ${issue.exact ? 'exactly' : bound} ${amount}, but it has ${value.length}`;
}
