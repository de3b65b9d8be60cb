/** Follows a run move by move, and narrates the significant moves and why they happened. */
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { TimedMove } from '#simulation/simulator/schedule.ts';
import { createMoveNarrator, type Narrator } from '#simulation/narration/narrate.ts';
import { markRecurring, type NarrationSentence } from '#simulation/narration/move-narration.ts';
import type { World } from '#simulation/simulator/world.ts';
import type { LabConfig } from '../lab-config.ts';
import { classifyMessage, getNodeSummary } from '#optional/lab/rules/guides/guide.ts';
import { narrateFault, isFaultMove, narrateMessageLoss, type FaultMove } from './fault-events.ts';
import type { LabEvent } from './lab-event.ts';

/** A topic can be narrated again after this many other events. */
const TOPIC_COOLDOWN_EVENTS = 8;

export interface NarrationResult {
  readonly event: LabEvent | null;
  /**
   * Whether this replaces the previous move's event. Cutting off a server cuts several links, but is a single event.
   */
  readonly replacesLast: boolean;
}

type RunNarrator = (
  before: World<AnyProtocol>,
  timedMove: TimedMove<AnyProtocol>,
  isManual: boolean,
) => NarrationResult;

/** Returns a narrator that remembers earlier moves, so it must be called for a single run's moves, in order. */
export function createLabNarrator(labConfig: LabConfig): RunNarrator {
  const narrator = createMoveNarrator(labConfig.config, labConfig.settings);
  let recentTopics: readonly (string | undefined)[] = [];
  /** The latest consecutive fault moves of one kind at one time, which are narrated together. */
  let faultGroup: { readonly at: number; readonly before: World<AnyProtocol>; readonly moves: FaultMove[] } | null =
    null;
  return (before, { at, move, world: after }, isManual) => {
    if (isFaultMove(move)) {
      if (faultGroup?.at !== at || faultGroup.moves[0]?.kind !== move.kind) faultGroup = { at, before, moves: [] };
      faultGroup.moves.push(move);
      recentTopics = [];
      return {
        event: narrateFault(labConfig, narrator, faultGroup.moves, faultGroup.before, after),
        replacesLast: faultGroup.moves.length > 1,
      };
    }
    faultGroup = null;
    const candidateEvent = narrateMove(labConfig, narrator, move, before, after, isManual);
    const isRepeated = candidateEvent?.topic !== undefined && recentTopics.includes(candidateEvent.topic);
    let event = isRepeated ? null : candidateEvent;
    // Manual and scripted moves are always narrated, even if they're routine or repeated.
    if (isManual) event = candidateEvent ?? { kind: 'change', text: `${narrator.describeMove(before, move)}.` };
    if (event) recentTopics = [...recentTopics.slice(1 - TOPIC_COOLDOWN_EVENTS), event.topic];
    return { event, replacesLast: false };
  };
}

/**
 * Narrates a move that isn't a fault. Returns `null` for a tick or a routine loss, and for any other routine move
 * unless it's manual or changes whether the node is in charge.
 */
function narrateMove(
  labConfig: LabConfig,
  narrator: Narrator,
  move: Move<AnyProtocol>,
  before: World<AnyProtocol>,
  after: World<AnyProtocol>,
  isManual: boolean,
): LabEvent | null {
  if (move.kind === 'drop') return narrateMessageLoss(labConfig, narrator, move.packet, before);
  if ('between' in move || move.kind === 'tick') return null;
  const self = 'packet' in move ? move.packet.to : move.node;
  const summaryBefore = getNodeSummary(labConfig.config, before, self);
  const summaryAfter = getNodeSummary(labConfig.config, after, self);
  const isLeadershipUnchanged = Boolean(summaryBefore.isInCharge) === Boolean(summaryAfter.isInCharge);
  const narration =
    narrator.explainDecision(before, move) ?? narrateWithDefaultSentence(labConfig, narrator, move, before, after);
  if (narration.isRoutine && isLeadershipUnchanged && !isManual) return null;
  if (!isLeadershipUnchanged) {
    return { kind: summaryAfter.isInCharge ? 'takesCharge' : 'losesCharge', text: `${narration.text}.` };
  }
  return {
    kind: 'change',
    text: `${narration.text}.`,
    ...(narration.topic !== undefined && { topic: narration.topic }),
  };
}

/**
 * The fallback for a move that the narrator has no explanation for. A timer counts as routine unless it makes the node
 * send a message that's neither routine nor a `sync` message.
 */
function narrateWithDefaultSentence(
  labConfig: LabConfig,
  narrator: Narrator,
  move: Move<AnyProtocol>,
  before: World<AnyProtocol>,
  after: World<AnyProtocol>,
): NarrationSentence {
  const text = narrator.describeMove(before, move);
  if (move.kind !== 'fire') return { text };
  const isSignificant = after.network.some(
    (packet) =>
      !before.network.includes(packet) &&
      labConfig.guide.kinds?.[String(packet.message.kind)] !== 'sync' &&
      classifyMessage(labConfig, after, packet) !== 'routine',
  );
  return { ...markRecurring(text), isRoutine: !isSignificant };
}
