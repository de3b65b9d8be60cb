import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { matchesStateDigest } from '#simulation/protocols/legacy-digests.ts';
import { shortDigest } from '#simulation/simulator/digest.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { createLabRun, type LabRun, emptyRunPath } from './lab-run.ts';
import { buildLabConfig, type LabConfig } from './lab-config.ts';
import type { LabSettings, RunLocation } from './lab-settings.ts';

export interface StartedRun {
  readonly setUp: LabConfig;
  readonly run: LabRun;
}

export interface LabStartResult {
  /** The settings without those that only said where the run should stand. */
  readonly settings: LabSettings;
  /** `null` if the settings make no cluster. */
  readonly started: StartedRun | null;
  /** Why the settings make no cluster, or why a link does not lead where it did, in a sentence. */
  readonly error: string | null;
}

/** Starts a run from the settings, and stops it where they say. */
export function startLabRun(entries: readonly CatalogEntry[], wanted: LabSettings): LabStartResult {
  const {
    position: _position,
    script: _script,
    time: _time,
    told,
    change: _change,
    changed: _changed,
    ...settings
  } = wanted;
  const entry = entries.find(({ id }) => id === wanted.protocol);
  if (entry === undefined) return { settings, started: null, error: `There is no protocol “${wanted.protocol}”.` };
  const made = buildLabConfig(entry, wanted);
  if (!made.ok) return { settings, started: null, error: made.error };

  const setUp = made.value;
  const { run, error } = restoreLabRun(setUp, wanted);
  return { settings: told ? { ...settings, faults: setUp.faults } : settings, started: { setUp, run }, error };
}

/** The run at the place that a link names. If it cannot get there, the error says why. */
export function restoreLabRun(
  setUp: LabConfig,
  { position, script, time }: RunLocation & Pick<LabSettings, 'script'>,
): { readonly run: LabRun; readonly error: string | null } {
  let run = createLabRun(setUp, position);
  let error: string | null = null;
  if (position && !matchesStateDigest(systemOf(setUp.config), run.world(), position.end)) {
    const cause =
      position.end === ''
        ? 'The moves in this link are invalid or incomplete'
        : 'The lab has changed since this link was made';
    error = `${cause}, so the run starts from the beginning.`;
    run = createLabRun(setUp);
  }
  if (script && !playScript(setUp, run, script)) {
    error = 'The lab has changed since this link was made, so some of its moves couldn’t be replayed.';
  }
  if (time !== undefined && !(position && error)) advanceRunTo(run, time);
  return { run, error };
}

/** What a link needs to lead to a kept happening, or with `null` to the latest moment. */
export function getRunLocation({ setUp, run }: StartedRun, index: number | null): RunLocation {
  const world = index === null ? run.world() : (run.history()[index]?.world ?? run.worldBeforeHistory());
  const past = (index === null ? run.currentPath() : run.history()[index]?.past) ?? emptyRunPath;
  const position = { ...past, end: shortDigest(systemOf(setUp.config), world) };
  // A run that was paused between two moves shows a later time than its last move has.
  const hasWaited = run.hasWaited() && (index === null || index === run.history().length - 1);
  return { position, ...(hasWaited && { time: Math.floor(run.now() * 100) / 100 }) };
}

/** Takes the run to a time. It stops once on the way if a rule is broken, and then goes on. */
export function advanceRunTo(run: LabRun, time: number): void {
  if (!run.advance(time, () => true)) run.advance(time, () => true);
}

/** Makes the moves of a script, and returns whether all of them were possible. */
function playScript({ config }: LabConfig, run: LabRun, script: readonly string[]): boolean {
  return script.every((line) => {
    const move = listPossibleMoves(config, run.world()).find(
      (possible) => formatScriptLine(config, run.world(), possible) === line,
    );
    if (move) run.makeMove(move);
    return move !== undefined;
  });
}
