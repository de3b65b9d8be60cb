/** Reads one file of the course as far as it can be read. */
import type * as z from 'zod';
import type { RecordedRun } from '#content/figures/record.ts';
import { findReliableIssues, tryDespiteParseGaps, type FileParseGap } from '../parse-gaps.ts';
import type { ContentIssue, Located } from '../issue.ts';
import { isWithinPath } from '../json-path.ts';
import { interpolateQueueResults, type QueueResults } from '../queue/quotations.ts';
import { checkSchema } from './check-schema.ts';
import { checkDuplicateKeys } from './ignored-content.ts';
import { parseJson, type ContentFile } from './parse-json.ts';
import { interpolateRecordFacts } from './quoted-facts.ts';
import { salvageValue } from './salvage.ts';
import { expandValidRuns, type RunSimulation } from './expand-runs.ts';

/** What a file can draw on from outside itself. */
export interface ParseContext {
  readonly runSimulation: RunSimulation;
  readonly records: readonly RecordedRun[];
  /** Absent while `queues.json` has faults of its own. */
  readonly queues: QueueResults | undefined;
}

export interface ContentFileFormat<Value, Entry> {
  readonly schema: z.ZodType<Value> | ((json: unknown) => z.ZodType<Value>);
  /** What the file adds to the course, such as its cards. */
  readonly entriesOf: (file: Located<Value>, surroundings: ParseContext) => FileEntries<Entry>;
}

export interface FileEntries<Entry> {
  readonly entries: readonly Located<Entry>[];
  readonly issues?: readonly ContentIssue[];
}

export interface FileParseResult<Entry> extends Required<FileEntries<Entry>> {
  /** The JSON as it is written. */
  readonly json: unknown;
  readonly ignored: readonly ContentIssue[];
  readonly gaps: readonly FileParseGap[];
}

export function parseContentFile<Value, Entry>(
  file: ContentFile,
  { schema, entriesOf }: ContentFileFormat<Value, Entry>,
  surroundings: ParseContext,
): FileParseResult<Entry> {
  const inFile = <Part>(part: Part) => ({ file: file.path, ...part });
  const unread = { entries: [], gaps: [inFile({ path: '', lost: 'parts' } as const)] };
  const json = parseJson(file);
  if (!json.ok) return { ...unread, json: undefined, ignored: [], issues: [json.error] };
  const ignored = checkDuplicateKeys(file);
  const { value, errors, gaps } = valueOf(file.text, json.value, schema, surroundings);
  const read = () => entriesOf({ value, file: file.path, path: '' }, surroundings);
  const found = errors.length + gaps.length === 0 ? read() : tryDespiteParseGaps(read);
  if (!found) return { ...unread, json: json.value, ignored, issues: errors.map(inFile) };
  const issues = findReliableIssues(() => found.issues ?? [], 'entry', gaps.map(inFile));
  return {
    json: json.value,
    ignored,
    entries: found.entries,
    issues: [...errors.map(inFile), ...issues],
    gaps: [...gaps, ...issues.map(({ path }) => ({ path, lost: 'choice' }) as const)].map(inFile),
  };
}

/** Fills in the quotations and the runs, and then applies the schema. */
function valueOf<Value>(
  text: string,
  json: unknown,
  schema: ContentFileFormat<Value, unknown>['schema'],
  { runSimulation, records, queues }: ParseContext,
) {
  const asItIs = (value: unknown) => ({ value, errors: [], unfilled: [] });
  const quoted = text.includes('{queue:') ? interpolateQueueResults(json, queues ?? new Map()) : asItIs(json);
  const withFacts = text.includes('{record:') ? interpolateRecordFacts(quoted.value, records) : quoted.value;
  const whole = /"(simulation|lanes|events)"/.test(text)
    ? expandValidRuns(withFacts, runSimulation)
    : asItIs(withFacts);
  const unfilled = [...quoted.errors.map(({ path }) => path), ...whole.unfilled];
  const fitting = typeof schema === 'function' ? schema(whole.value) : schema;
  const checked = checkSchema(fitting, whole.value);
  const { value, gaps } = checked.ok ? { value: checked.value, gaps: [] } : salvageValue(fitting, whole.value);
  const misfits = checked.ok
    ? []
    : checked.error.filter(({ path }) => !unfilled.some((each) => isWithinPath(path, each)));
  return {
    value,
    errors: [...(queues ? quoted.errors : []), ...whole.errors, ...misfits],
    gaps: [...gaps, ...unfilled.map((path) => ({ path, lost: 'parts' }) as const)],
  };
}
