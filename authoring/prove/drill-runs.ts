/** Searches every set-up that the drills about designs can show, and tells each run in a few sentences. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { assert } from '#base/assert.ts';
import { createHarmFinder, type HarmFinder } from '#simulation/design/harm-finder.ts';
import type { AnyHarmSearch, DesignModel } from '#simulation/design/model.ts';
import { cassandraModel } from '#simulation/design/models/cassandra/model.ts';
import { lockModel } from '#simulation/design/models/lock/model.ts';
import { postgresqlModel } from '#simulation/design/models/postgresql/model.ts';
import { retryModel } from '#simulation/design/models/retry/model.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import type { StoredRuns } from '#study/drills/designs/stored-run.ts';
import { listSubjectConfigs, type DrillSubject, type SubjectThreat } from '#study/drills/designs/subject.ts';
import { cassandraSubject, lockSubject, postgresSubject, retrySubject } from '#study/drills/designs/subjects.ts';

export const drillRunsPath = 'src/study/drills/designs/stored-runs.json';

/** Steps that the question implies or the outcome repeats. An explanation on a phone has no room for them. */
const routineStep =
  /^(Customer pays|Customer’s request|Shop responds|The key expires|Client 1 takes|Client 1 wakes|Client . writes|The client (commits|sends|tries))|reaches Customer$/;

/** The words of the models, and what the course's core says in their place when it tells a run in one go. */
const courseWords: readonly (readonly [RegExp, string])[] = [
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
  retry: runsOf(retryModel, retrySubject),
  lock: runsOf(lockModel, lockSubject),
  postgresql: runsOf(postgresqlModel, postgresSubject),
  cassandra: runsOf(cassandraModel, cassandraSubject),
});

/** The build calls this, so that a site never goes out with drills that disagree with its models. */
export function assertDrillRunsAreFresh(root: string): void {
  const stored: unknown = JSON.parse(readFileSync(join(root, drillRunsPath), 'utf8'));
  if (!isDeepStrictEqual(stored, searchDrillRuns())) {
    throw new Error(`The design models no longer agree with ${drillRunsPath}. Run "npm run content:drills".`);
  }
}

function runsOf(model: DesignModel, subject: DrillSubject): StoredRuns {
  const finders = listSubjectConfigs(subject).map((setUp) => {
    const wanted = { ...subject.fixed, ...setUp };
    const settings = completeSettings(model, wanted);
    const isOffered = Object.entries(wanted).every(([id, value]) => (settings[id] ?? value) === value);
    assert(isOffered, `${model.id} offers ${JSON.stringify(wanted)}`);
    return createHarmFinder(model, { model: model.id, settings, ruledOut: [] });
  });
  const texts: string[] = [];
  const indexOf = (run: string | null): number => {
    if (run === null) return -1;
    if (!texts.includes(run)) texts.push(run);
    return texts.indexOf(run);
  };
  const found = Object.entries(subject.threats).map(
    ([id, threat]) => [id, finders.map((finder) => indexOf(toldRun(model, finder, threat)))] as const,
  );
  return { texts, found: Object.fromEntries(found) };
}

/** The run with the fewest faults. */
function toldRun(model: DesignModel, finder: HarmFinder, { question, faults }: SubjectThreat): string | null {
  const kind = model.faults.find((one) => one === faults?.[0]);
  assert(faults === undefined || kind !== undefined, `${model.id} has the fault ${faults?.[0]}`);
  for (let count = 0; count <= (faults?.[1] ?? 0); count++) {
    const moves = finder.find(question, 'servers', count, kind);
    if (moves !== null) return told(finder.searches[question] as AnyHarmSearch, moves);
  }
  return null;
}

function told({ system, outcome }: AnyHarmSearch, moves: readonly unknown[]): string {
  let state: unknown = system.init();
  const steps = moves.flatMap((move) => {
    const before = state;
    state = system.apply(before, move);
    const sentence = system.sentence(move, before);
    return system.faultOf(move, before) === null && routineStep.test(sentence) ? [] : [`${sentence}.`];
  });
  return courseWords.reduce((text, [word, said]) => text.replace(word, said), [...steps, outcome(state)].join(' '));
}
