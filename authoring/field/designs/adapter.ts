/** What a product needs so that the counterexamples of its design model can be played on real servers. */
import type { FaultScope } from '#simulation/design/harm-finder.ts';
import type { FaultKind } from '#simulation/design/faults.ts';
import type { DesignModel, SettingValues } from '#simulation/design/model.ts';
import type { Recorder } from '../recorder.ts';

export interface DesignAdapter<Move> {
  readonly model: DesignModel;
  /** Starts real servers with these settings. They end with the pass, through `recorder.start` or `atTheEnd`. */
  readonly start: (recorder: Recorder, settings: SettingValues) => Promise<LiveCluster<Move>>;
}

export interface LiveCluster<Move> {
  /**
   * Does to the servers what the move says, and records it. If a fault is only imitated, the recorded event says how.
   * The same moves are played again after the change, so a move is an attempt: a write may have to wait, and
   * the settings may send a read elsewhere or promote another server. Throws if it cannot play this kind of move.
   */
  readonly play: (move: Move) => Promise<void>;
  /** Judges by what the servers have answered, and never by the model or by which pass it is. */
  readonly observe: (question: string) => Promise<HarmObservation>;
}

export interface HarmObservation {
  readonly isHarmed: boolean;
  /** What was seen, as a whole sentence that is the same in every recording. */
  readonly text: string;
}

/** Which answer to play. The moves come from the search. */
export interface DesignCase {
  readonly question: string;
  /** All of them, apart from added settings that have their default. */
  readonly settings: SettingValues;
  readonly ruledOut?: readonly FaultKind[];
  readonly scope?: FaultScope;
  /** The settings that differ in the second pass, including those that only apply then. */
  readonly change: SettingValues;
  /** How the record names the change, if not with today's labels of the form. */
  readonly changeInWords?: string;
}
