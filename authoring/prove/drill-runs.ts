/**
 * For every configuration that the design drills can show, searches for a run that causes each harm (such as a lost
 * write), and describes it in a few sentences. The results are stored, so that the drills don't have to search.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { assert } from '#base/assert.ts';
import { createHarmFinder, type HarmFinder } from '#optional/design/rules/harm-finder.ts';
import type { AnyHarmSearch, DesignModel } from '#optional/design/rules/model.ts';
import { cassandraModel } from '#optional/design/rules/models/cassandra/model.ts';
import { lockModel } from '#optional/design/rules/models/lock/model.ts';
import { postgresqlModel } from '#optional/design/rules/models/postgresql/model.ts';
import { retryModel } from '#optional/design/rules/models/retry/model.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import type { StoredRuns } from '#study/drills/designs/stored-run.ts';
import { listSubjectConfigs, type DrillSubject, type SubjectThreat } from '#study/drills/designs/subject.ts';
import { cassandraSubject } from '#study/drills/designs/subjects/cassandra.ts';
import { lockSubject } from '#study/drills/designs/subjects/lock.ts';
import { postgresSubject } from '#study/drills/designs/subjects/postgres.ts';
import { retrySubject } from '#study/drills/designs/subjects/retry.ts';

export const drillRunsPath = 'src/study/drills/designs/stored-runs.json';

/**
 * Matches steps that the question implies or the outcome repeats. They're left out so that the explanation fits on a
 * phone.
 */
const ROUTINE_STEP_PATTERN =
  /^(Customer pays|Customer’s request|Shop responds|The key expires|Client 1 takes|Client 1 wakes|Client . writes|The client (commits|sends|tries))|reaches Customer$/;

/**
 * Rewrites the models' wording to match the course's core lessons, and joins up sentences so that a run reads as a
 * paragraph.
 */
const WORDING_REPLACEMENTS: readonly (readonly [RegExp, string])[] = [
  [/^Shop/, 'The shop'],
  [/Customer/, 'the app'],
  [/The customer has paid twice\. The/, 'The customer pays twice, because the'],
  [/new key, so it looked/, 'new key and looked'],
  [/arrived after the charge, but the key hadn’t been saved/, 'found no saved key for the first charge'],
  [/lease expires\. Client 2/, 'lease expires, so Client 2'],
  [/A crashes\. B crashes/, 'A and B crash'],
  [/(crash(?:es)?)\. Only/, '$1, so only'],
  [/crash\. No/, 'crash, so no'],
  [/, so (writes|reads) of this row fail/, ', and $1 of this row fail'],
  [/leader A crashes\. An/, 'leader A crashes, and an'],
  [/primary/g, 'leader'],
  [/Standby/g, 'Follower'],
  [/(synchronous )?standby/g, 'follower'],
  [/response “charged” to/, '“charged” response to'],
  [/try 1/, 'attempt 1'],
  [/the old value/, 'a stale value'],
];

export const searchDrillRuns = (): Readonly<Record<string, StoredRuns>> => ({
  retry: searchSubjectRuns(retryModel, retrySubject),
  lock: searchSubjectRuns(lockModel, lockSubject),
  postgresql: searchSubjectRuns(postgresqlModel, postgresSubject),
  cassandra: searchSubjectRuns(cassandraModel, cassandraSubject),
});

/** The build calls this, so that a site is never published with drills that disagree with its design models. */
export function assertDrillRunsAreFresh(root: string): void {
  const stored: unknown = JSON.parse(readFileSync(join(root, drillRunsPath), 'utf8'));
  if (!isDeepStrictEqual(stored, searchDrillRuns())) {
    throw new Error(
      `The design models no longer agree with ${drillRunsPath}. If a setting has changed, pin its old value in the ` +
        'drill subject’s "fixed". Only run "npm run content:drills" for a new drill, or if the old answer was wrong.',
    );
  }
}

/** A subject is the system that a drill asks about. It lists the settings that vary, and the threats to search for. */
function searchSubjectRuns(model: DesignModel, subject: DrillSubject): StoredRuns {
  const finders = listSubjectConfigs(subject).map((config) => {
    const requestedSettings = { ...subject.fixed, ...config };
    const settings = completeSettings(model, requestedSettings);
    // `completeSettings` silently replaces a value that the model doesn't offer, so check that it hasn't.
    const isSupported = Object.entries(requestedSettings).every(([id, value]) => (settings[id] ?? value) === value);
    assert(isSupported, `${model.id} offers ${JSON.stringify(requestedSettings)}`);
    return createHarmFinder(model, { model: model.id, settings, ruledOut: [] });
  });
  const descriptions: string[] = [];
  // Each distinct description is stored once and referred to by its index. -1 means that there's no harmful run.
  const internRun = (description: string | null): number => {
    if (description === null) return -1;
    if (!descriptions.includes(description)) descriptions.push(description);
    return descriptions.indexOf(description);
  };
  const runIndexesByThreat = Object.entries(subject.threats).map(
    ([id, threat]) => [id, finders.map((finder) => internRun(findAndDescribeRun(model, finder, threat)))] as const,
  );
  return { texts: descriptions, found: Object.fromEntries(runIndexesByThreat) };
}

/** Describes the harmful run with the fewest faults, or returns `null` if there is none. */
function findAndDescribeRun(
  model: DesignModel,
  finder: HarmFinder,
  { question, faults }: SubjectThreat,
): string | null {
  // `faults` is `[kind, maximum count]`, and is absent if nothing fails.
  const faultKind = model.faults.find((fault) => fault === faults?.[0]);
  assert(faults === undefined || faultKind !== undefined, `${model.id} has the fault ${faults?.[0]}`);
  for (let faultCount = 0; faultCount <= (faults?.[1] ?? 0); faultCount++) {
    // The `servers` scope excludes the loss of a whole zone.
    const moves = finder.find(question, 'servers', faultCount, faultKind);
    if (moves !== null) return describeRun(finder.searches[question] as AnyHarmSearch, moves);
  }
  return null;
}

/** Replays the moves, and joins their sentences and the outcome into a paragraph. Faults are never left out. */
function describeRun({ system, outcome }: AnyHarmSearch, moves: readonly unknown[]): string {
  let state: unknown = system.init();
  const sentences = moves.flatMap((move) => {
    const before = state;
    state = system.apply(before, move);
    const sentence = system.sentence(move, before);
    return system.faultOf(move, before) === null && ROUTINE_STEP_PATTERN.test(sentence) ? [] : [`${sentence}.`];
  });
  return WORDING_REPLACEMENTS.reduce(
    (text, [pattern, replacement]) => text.replace(pattern, replacement),
    [...sentences, outcome(state)].join(' '),
  );
}
