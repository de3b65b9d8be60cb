import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { shortDigest } from '#simulation/simulator/digest.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';
import { systemOf } from '#simulation/simulator/system.ts';
import { createLabRun, type LabRun } from './lab-run.ts';
import { buildLabConfig, type LabConfig } from './lab-config.ts';
import { labLimits, type LabSettings, type RunLocation } from './lab-settings.ts';
import { matchesStateDigest } from './old-links.ts';

export interface StartedRun {
  readonly setUp: LabConfig;
  readonly run: LabRun;
}

export interface LabStartResult {
  /**
   * The settings without the fields that say where to open the run or what to compare it with. Scripted faults (`told`)
   * are replaced by their parsed form, `faults`.
   */
  readonly settings: LabSettings;
  /** `null` if the settings don't produce a valid cluster. */
  readonly started: StartedRun | null;
  /** A sentence that explains why the settings are invalid, or why a link no longer leads to the same position. */
  readonly error: string | null;
}

/** The error for a replay that was given up on. */
export const SLOW_REPLAY_MESSAGE = 'This link takes too long to replay, so the lab stopped.';

/** Starts a run from the settings, and advances it to the position that they specify, as `restoreLabRun` does. */
export function startLabRun(
  entries: readonly CatalogEntry[],
  requestedSettings: LabSettings,
  hasTime?: () => boolean,
): LabStartResult {
  const {
    position: _position,
    script: _script,
    time: _time,
    told,
    change: _change,
    changed: _changed,
    viewed: _viewed,
    guess: _guess,
    ...settings
  } = requestedSettings;
  const entry = entries.find(({ id }) => id === requestedSettings.protocol);
  if (entry === undefined) {
    return { settings, started: null, error: `There is no protocol “${requestedSettings.protocol}”.` };
  }
  const configResult = buildLabConfig(entry, requestedSettings);
  if (!configResult.ok) return { settings, started: null, error: configResult.error };

  const setUp = configResult.value;
  const { run, error } = restoreLabRun(setUp, requestedSettings, hasTime);
  return { settings: told ? { ...settings, faults: setUp.faults } : settings, started: { setUp, run }, error };
}

/**
 * Replays a run up to the location in a link. If it can't get there, `error` explains why. It gives up once `hasTime`
 * returns false, because a short link can ask for any amount of work.
 */
export function restoreLabRun(
  labConfig: LabConfig,
  { position, script, time }: RunLocation & Pick<LabSettings, 'script'>,
  hasTime = (): boolean => true,
): { readonly run: LabRun; readonly error: string | null } {
  const giveUp = () => ({ run: createLabRun(labConfig), error: SLOW_REPLAY_MESSAGE });
  let run = createLabRun(labConfig, position, undefined, hasTime);
  if (position && !hasTime()) return giveUp();
  let error: string | null = null;
  if (position && !matchesStateDigest(systemOf(labConfig.config), run.world(), position.end)) {
    // A link that was cut off in its list of moves can still be parsed, so a wrong digest has two possible causes.
    const cause =
      position.end === ''
        ? 'The moves in this link are invalid or incomplete'
        : 'This link is incomplete, or the lab has changed since it was made';
    error = `${cause}, so the run starts from the beginning.`;
    run = createLabRun(labConfig);
  }
  if (script && !playScript(labConfig, run, script, hasTime)) {
    error = 'The lab has changed since this link was made, so some of its moves couldn’t be replayed.';
  }
  // After a failed replay of a position, its time no longer applies.
  if (time !== undefined && !(position && error)) {
    // A position can be at any time, but playing on from there is limited.
    advanceRunTo(run, Math.min(time, run.now() + labLimits.at[1]), hasTime);
  }
  return (script ?? time) === undefined || hasTime() ? { run, error } : giveUp();
}

/**
 * Returns the location to put in a link, for the history entry at `index`, or for the latest moment if that's `null`.
 */
export function getRunLocation({ setUp, run }: StartedRun, index: number | null): RunLocation {
  const { world, path } = index === null ? { world: run.world(), path: run.currentPath() } : run.getStateAt(index);
  const position = { ...path, end: shortDigest(systemOf(setUp.config), world) };
  // Playback can stop between two moves, and the link then needs the time too, rounded down to two decimals.
  const hasWaited = run.hasWaited() && (index === null || index === run.history().length - 1);
  return { position, ...(hasWaited && { time: Math.floor(run.now() * 100) / 100 }) };
}

/** Advances the run to `time`. `advance` stops at the first violation, so a second call may be needed. */
export function advanceRunTo(run: LabRun, time: number, hasTime = (): boolean => true): void {
  if (!run.advance(time, hasTime)) run.advance(time, hasTime);
}

/** Plays a script's moves, and returns whether it made them all. */
function playScript({ config }: LabConfig, run: LabRun, script: readonly string[], hasTime: () => boolean): boolean {
  return script.every((line) => {
    const move = listPossibleMoves(config, run.world()).find(
      (candidate) => formatScriptLine(config, run.world(), candidate) === line,
    );
    if (move) run.makeMove(move);
    return move !== undefined && hasTime();
  });
}
