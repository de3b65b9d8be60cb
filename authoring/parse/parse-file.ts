/** Reads one file of the course as far as it can be read. */
import type * as z from 'zod';
import type { RecordedRun } from '#content/figures/record.ts';
import { certainIssues, despiteGaps, type FileGap } from '../parse-gaps.ts';
import type { ContentIssue, Located } from '../issue.ts';
import { isWithin } from '../json-path.ts';
import { withQuotedQueues, type QueueResults } from '../queue/quotations.ts';
import { checkSchema } from './check-schema.ts';
import { repeatedKeyIssues } from './ignored-content.ts';
import { parseJson, type ContentFile } from './parse-json.ts';
import { withQuotedFacts } from './quoted-facts.ts';
import { salvage } from './salvage.ts';
import { withPossibleRuns, type RunSimulation } from './expand-runs.ts';

/** What a file can draw on from outside itself. */
export interface Surroundings {
  readonly runSimulation: RunSimulation;
  readonly records: readonly RecordedRun[];
  /** Absent while `queues.json` has faults of its own. */
  readonly queues: QueueResults | undefined;
}

export interface FileFormat<Value, Entry> {
  readonly schema: z.ZodType<Value> | ((json: unknown) => z.ZodType<Value>);
  /** What the file adds to the course, such as its cards. */
  readonly entriesOf: (file: Located<Value>, surroundings: Surroundings) => Entries<Entry>;
}

export interface Entries<Entry> {
  readonly entries: readonly Located<Entry>[];
  readonly issues?: readonly ContentIssue[];
}

export interface Reading<Entry> extends Required<Entries<Entry>> {
  /** The JSON as it is written. */
  readonly json: unknown;
  readonly ignored: readonly ContentIssue[];
  readonly gaps: readonly FileGap[];
}

export function readFile<Value, Entry>(
  file: ContentFile,
  { schema, entriesOf }: FileFormat<Value, Entry>,
  surroundings: Surroundings,
): Reading<Entry> {
  const inFile = <Part>(part: Part) => ({ file: file.path, ...part });
  const unread = { entries: [], gaps: [inFile({ path: '', lost: 'parts' } as const)] };
  const json = parseJson(file);
  if (!json.ok) return { ...unread, json: undefined, ignored: [], issues: [json.error] };
  const ignored = repeatedKeyIssues(file);
  const { value, errors, gaps } = valueOf(file.text, json.value, schema, surroundings);
  const read = () => entriesOf({ value, file: file.path, path: '' }, surroundings);
  const found = errors.length + gaps.length === 0 ? read() : despiteGaps(read);
  if (!found) return { ...unread, json: json.value, ignored, issues: errors.map(inFile) };
  const issues = certainIssues(() => found.issues ?? [], 'entry', gaps.map(inFile));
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
  schema: FileFormat<Value, unknown>['schema'],
  { runSimulation, records, queues }: Surroundings,
) {
  const asItIs = (value: unknown) => ({ value, errors: [], unfilled: [] });
  const quoted = text.includes('{queue:') ? withQuotedQueues(json, queues ?? new Map()) : asItIs(json);
  const withFacts = text.includes('{record:') ? withQuotedFacts(quoted.value, records) : quoted.value;
  const whole = /"(simulation|lanes|events)"/.test(text)
    ? withPossibleRuns(withFacts, runSimulation)
    : asItIs(withFacts);
  const unfilled = [...quoted.errors.map(({ path }) => path), ...whole.unfilled];
  const fitting = typeof schema === 'function' ? schema(whole.value) : schema;
  const checked = checkSchema(fitting, whole.value);
  const { value, gaps } = checked.ok ? { value: checked.value, gaps: [] } : salvage(fitting, whole.value);
  const misfits = checked.ok ? [] : checked.error.filter(({ path }) => !unfilled.some((each) => isWithin(path, each)));
  return {
    value,
    errors: [...(queues ? quoted.errors : []), ...whole.errors, ...misfits],
    gaps: [...gaps, ...unfilled.map((path) => ({ path, lost: 'parts' }) as const)],
  };
}
