/**
 * The interface that each product implements so that its design model's counterexamples can be replayed on real
 * servers. A counterexample is a list of moves that ends in a *harm*, such as a lost write. A *question* is the ID of
 * the harm to look for, such as `lostWrite`.
 */
import type { FaultScope } from '#optional/design/rules/harm-finder.ts';
import type { FaultKind } from '#optional/design/rules/faults.ts';
import type { DesignModel, SettingValues } from '#optional/design/rules/model.ts';
import type { Recorder } from '../recorder.ts';

export interface DesignAdapter<Move> {
  readonly model: DesignModel;
  /**
   * Starts real servers with these settings. Use `recorder.start` or `recorder.addCleanUp`, so that they're stopped
   * when the pass ends. Each case has two passes: one before its change, and one after.
   */
  readonly start: (recorder: Recorder, settings: SettingValues) => Promise<LiveCluster<Move>>;
}

export interface LiveCluster<Move> {
  /**
   * Performs the move on the servers and records it. If a fault is only imitated, the recorded event says how. Throws
   * if this kind of move isn't supported.
   *
   * The same moves are replayed after the change, so a move is only an attempt: a write may have to wait, and the
   * settings may route a read elsewhere or promote a different server.
   */
  readonly play: (move: Move) => Promise<void>;
  /**
   * Decides whether the harm occurred, based only on the servers' responses, never on the model or the current pass.
   */
  readonly observe: (question: string) => Promise<HarmObservation>;
}

export interface HarmObservation {
  readonly isHarmed: boolean;
  /** Describes what was observed, in a full sentence that's identical in every recording. */
  readonly text: string;
}

/** Specifies which of the model's answers to replay. The moves come from the model's search. */
export interface DesignCase {
  readonly question: string;
  /** Must list every setting, except that one added to the model later (`isAdded`) can be left at its default. */
  readonly settings: SettingValues;
  /** The kinds of fault that the search mustn't use. */
  readonly ruledOut?: readonly FaultKind[];
  /** Whether to replay the answer for failing servers (the default) or for a lost zone. */
  readonly scope?: FaultScope;
  /** The settings that differ in the second pass, including any that only apply in that pass. */
  readonly change: SettingValues;
  /** Describes the change in the record. By default, the description is built from the design form's current labels. */
  readonly changeDescription?: string;
}
