/** Compares a new recording with the record that is kept, and keeps what people have written about it. */
import type { RecordedRun, RecordedStep } from '#content/figures/record.ts';
import type { Recording } from './recorder.ts';

export interface NewRecording extends Recording {
  readonly id: string;
  readonly system: RecordedRun['system'];
  readonly version: string;
  readonly recorded: string;
}

/** One line for each fact that has changed. */
export function describeFactChanges(kept: Pick<RecordedRun, 'facts'>, recorded: Pick<RecordedRun, 'facts'>): string[] {
  const textIn = ({ facts }: Pick<RecordedRun, 'facts'>, id: string) => facts.find((fact) => fact.id === id)?.text;
  const ids = new Set([...kept.facts, ...recorded.facts].map(({ id }) => id));
  return [...ids].flatMap((id) => {
    const before = textIn(kept, id);
    const now = textIn(recorded, id);
    return before === now ? [] : [`${id}: was “${before ?? 'not there'}”, is “${now ?? 'not there'}”`];
  });
}

/**
 * The record with its new facts, steps and messages. Times become the range over all passes, as long as the system has the
 * same version. What people have written stays. If a step that they wrote about is gone, its text is in `homeless`.
 */
export function mergeRecording(
  kept: RecordedRun | null,
  recorded: NewRecording,
): { readonly record: RecordedRun; readonly homeless: readonly string[] } {
  const { id, system, version, recorded: date, facts, steps, messages, logsBefore, design } = recorded;
  const written = new Map(kept?.steps.map((step, index, all) => [stepKey(step, index, all), step]));
  const renewed = steps.map((step, index) => {
    const key = stepKey(step, index, steps);
    const { says, marked } = written.get(key) ?? {};
    written.delete(key);
    const stillThere = marked?.filter((line) => line < (step.output?.length ?? 0));
    return { ...step, ...(stillThere?.length && { marked: stillThere }), ...(says !== undefined && { says }) };
  });
  const record: RecordedRun = {
    ...(kept ?? unwritten),
    id,
    system,
    version,
    recorded: date,
    facts,
    times: kept?.version === version ? widenedTimes(kept.times, recorded.times) : recorded.times,
    steps: renewed,
    messages,
    logsBefore,
    design,
    ...(design && { tryIt: [`npm run field ${id}`] }),
  };
  return { record, homeless: [...written.values()].flatMap(({ says }) => says ?? []) };
}

/** The content check reports these until somebody has written them. */
const unwritten = { $schema: '../../schemas/record.schema.json', title: '', summary: '', canDestroy: '', tryIt: [] };

/** The same command of the same client is the same step, however often it was typed before. */
function stepKey(step: RecordedStep, index: number, all: readonly RecordedStep[]): string {
  const words = ({ who, at, command, event }: RecordedStep) => JSON.stringify([who, at, command, event]);
  const earlier = all.slice(0, index).filter((other) => words(other) === words(step));
  return `${words(step)} ${earlier.length}`;
}

function widenedTimes(kept: RecordedRun['times'], recorded: RecordedRun['times']): RecordedRun['times'] {
  return recorded.map((time) => {
    const before = kept.find(({ id }) => id === time.id) ?? time;
    return {
      ...time,
      leastMs: Math.min(before.leastMs, time.leastMs),
      mostMs: Math.max(before.mostMs, time.mostMs),
    };
  });
}
