/**
 * Compares a new recording with the saved record, and merges the two without losing the text that authors have added.
 */
import type { RecordedRun, RecordedStep } from '#content/figures/record.ts';
import type { Recording } from './recorder.ts';

export interface NewRecording extends Recording {
  readonly id: string;
  readonly system: RecordedRun['system'];
  readonly version: string;
  /** The date of the recording, as YYYY-MM-DD. */
  readonly recorded: string;
}

/** Returns one line for each fact that was added, removed or changed. */
export function describeFactChanges(
  savedRecord: Pick<RecordedRun, 'facts'>,
  recording: Pick<RecordedRun, 'facts'>,
): string[] {
  const findFactText = ({ facts }: Pick<RecordedRun, 'facts'>, id: string) =>
    facts.find((fact) => fact.id === id)?.text;
  const ids = new Set([...savedRecord.facts, ...recording.facts].map(({ id }) => id));
  return [...ids].flatMap((id) => {
    const oldText = findFactText(savedRecord, id);
    const newText = findFactText(recording, id);
    return oldText === newText ? [] : [`${id}: was “${oldText ?? 'not there'}”, is “${newText ?? 'not there'}”`];
  });
}

/**
 * Returns the record with its new facts, steps and messages. Each measured duration becomes a range across all
 * recordings, as long as the system's version is the same. The authors' text is preserved. If a step that they
 * commented on no longer exists, its comment is returned in `orphanedComments`.
 */
export function mergeRecording(
  savedRecord: RecordedRun | null,
  recording: NewRecording,
): { readonly record: RecordedRun; readonly orphanedComments: readonly string[] } {
  const { id, system, version, recorded: date, facts, steps, messages, logsBefore, design } = recording;
  const savedStepsByKey = new Map(
    savedRecord?.steps.map((step, index, savedSteps) => [buildStepKey(step, index, savedSteps), step]),
  );
  const mergedSteps = steps.map((step, index) => {
    const key = buildStepKey(step, index, steps);
    // Authors can comment on a step (`says`), and highlight lines of its output by index (`marked`).
    const { says: comment, marked: markedLines } = savedStepsByKey.get(key) ?? {};
    // Whatever remains in the map afterwards is a saved step that no longer exists.
    savedStepsByKey.delete(key);
    const validMarks = markedLines?.filter((line) => line < (step.output?.length ?? 0));
    return {
      ...step,
      ...(validMarks?.length && { marked: validMarks }),
      ...(comment !== undefined && { says: comment }),
    };
  });
  const record: RecordedRun = {
    ...(savedRecord ?? blankAuthorFields),
    id,
    system,
    version,
    recorded: date,
    facts,
    times: savedRecord?.version === version ? widenTimeRanges(savedRecord.times, recording.times) : recording.times,
    steps: mergedSteps,
    messages,
    logsBefore,
    design,
    ...(design && { tryIt: [`npm run field ${id}`] }),
  };
  return { record, orphanedComments: [...savedStepsByKey.values()].flatMap(({ says }) => says ?? []) };
}

/** The fields that an author has to fill in for a new record. The content check reports them while they're empty. */
const blankAuthorFields = {
  $schema: '../../schemas/record.schema.json',
  title: '',
  summary: '',
  canDestroy: '',
  tryIt: [],
};

/**
 * Identifies a step across recordings by its client, server, and command or event. Identical steps are told apart by
 * their occurrence number.
 */
function buildStepKey(step: RecordedStep, index: number, steps: readonly RecordedStep[]): string {
  const serialise = ({ who, at, command, event }: RecordedStep) => JSON.stringify([who, at, command, event]);
  const earlierDuplicates = steps.slice(0, index).filter((candidate) => serialise(candidate) === serialise(step));
  return `${serialise(step)} ${earlierDuplicates.length}`;
}

/** Widens each new duration's range to include the saved range with the same ID. */
function widenTimeRanges(savedTimes: RecordedRun['times'], newTimes: RecordedRun['times']): RecordedRun['times'] {
  return newTimes.map((time) => {
    const savedTime = savedTimes.find(({ id }) => id === time.id) ?? time;
    return {
      ...time,
      leastMs: Math.min(savedTime.leastMs, time.leastMs),
      mostMs: Math.max(savedTime.mostMs, time.mostMs),
    };
  });
}
