/** Follows a run, move by move, and says which moves mattered and why. */
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { TimedMove } from '#simulation/simulator/schedule.ts';
import { createMoveNarrator, type Narrator } from '#simulation/narration/narrate.ts';
import { markRecurring, type NarrationSentence as Decision } from '#simulation/narration/move-narration.ts';
import type { World } from '#simulation/simulator/world.ts';
import type { LabConfig } from '../lab-config.ts';
import { classifyMessage, getNodeSummary } from '#simulation/lab/guides/guide.ts';
import { narrateFault, isFaultMove, narrateMessageLoss, type FaultMove } from './fault-events.ts';
import type { LabEvent } from './lab-event.ts';

/** A topic is told again once this many other events have come in between. */
const REMEMBERED = 8;

export interface NarrationResult {
  readonly event: LabEvent | null;
  /** Whether it replaces the event of the move before. Whoever cuts off a server cuts several links, which is one event. */
  readonly replacesLast: boolean;
}

type RunNarrator = (
  before: World<AnyProtocol>,
  happening: TimedMove<AnyProtocol>,
  isByHand: boolean,
) => NarrationResult;

export function createLabNarrator(setUp: LabConfig): RunNarrator {
  const narrator = createMoveNarrator(setUp.config, setUp.settings);
  let topics: readonly (string | undefined)[] = [];
  let faults: { readonly at: number; readonly before: World<AnyProtocol>; readonly moves: FaultMove[] } | null = null;
  return (before, { at, move, world: after }, isByHand) => {
    if (isFaultMove(move)) {
      if (faults?.at !== at || faults.moves[0]?.kind !== move.kind) faults = { at, before, moves: [] };
      faults.moves.push(move);
      topics = [];
      return {
        event: narrateFault(setUp, narrator, faults.moves, faults.before, after),
        replacesLast: faults.moves.length > 1,
      };
    }
    faults = null;
    const found = eventOf(setUp, narrator, move, before, after, isByHand);
    const isRepeated = found?.topic !== undefined && topics.includes(found.topic);
    let event = isRepeated ? null : found;
    // Whoever makes a move by hand, or follows a script, wants to hear about every move.
    if (isByHand) event = found ?? { kind: 'change', text: `${narrator.sentence(before, move)}.` };
    if (event) topics = [...topics.slice(1 - REMEMBERED), event.topic];
    return { event, replacesLast: false };
  };
}

function eventOf(
  setUp: LabConfig,
  narrator: Narrator,
  move: Move<AnyProtocol>,
  before: World<AnyProtocol>,
  after: World<AnyProtocol>,
  isByHand: boolean,
): LabEvent | null {
  if (move.kind === 'drop') return narrateMessageLoss(setUp, narrator, move.packet, before);
  if ('between' in move || move.kind === 'tick') return null;
  const self = 'packet' in move ? move.packet.to : move.node;
  const was = getNodeSummary(setUp.config, before, self);
  const is = getNodeSummary(setUp.config, after, self);
  const isChargeKept = Boolean(was.isInCharge) === Boolean(is.isInCharge);
  const told = narrator.decision(before, move) ?? plainNews(setUp, narrator, move, before, after);
  if (told.isRoutine && isChargeKept && !isByHand) return null;
  if (!isChargeKept) return { kind: is.isInCharge ? 'takesCharge' : 'losesCharge', text: `${told.text}.` };
  return { kind: 'change', text: `${told.text}.`, ...(told.topic !== undefined && { topic: told.topic }) };
}

/** A move that has only its own sentence. A timer is news only if it makes the node send more than routine messages. */
function plainNews(
  setUp: LabConfig,
  narrator: Narrator,
  move: Move<AnyProtocol>,
  before: World<AnyProtocol>,
  after: World<AnyProtocol>,
): Decision {
  const text = narrator.sentence(before, move);
  if (move.kind !== 'fire') return { text };
  const isNews = after.network.some(
    (packet) =>
      !before.network.includes(packet) &&
      setUp.guide.kinds?.[String(packet.message.kind)] !== 'sync' &&
      classifyMessage(setUp, after, packet) !== 'routine',
  );
  return { ...markRecurring(text), isRoutine: !isNews };
}
