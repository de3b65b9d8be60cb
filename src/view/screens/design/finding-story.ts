/** Turns the events that a design model has stated for each step of a run into the story of a timeline. */
import { groupBy } from '#base/group-by.ts';
import type { Finding } from '#simulation/design/answers.ts';
import { mark, type MarkKind, type StepEvent } from '#simulation/design/step-events.ts';
import { isCutBetween } from '#view/figures/board/describe-messages.ts';
import { orderLanes, type Story, type StoryEvent } from '#view/figures/timeline/story.ts';
import type { BoardMessage, BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { stripBackticks } from '#view/ui/text/text-with-code.tsx';

interface Context {
  readonly move: number;
  /** The boards from this step on, as far as the run has been played. */
  readonly boards: readonly BoardState[];
  readonly earlier: readonly StoryEvent[];
}

/** Events share a row if their times are closer than this. */
const APART = 3;

/** The story of the first `until` steps. That of the whole run ends with the name of the `harm`. */
export function buildFindingStory(finding: Finding, until: number, harm: string): Story {
  const { start, steps } = finding;
  const { nodes } = start;
  const played = steps.slice(0, until);
  const boards = [start, ...played.map(({ board }) => board)];
  const opening = nodes.flatMap(({ summary, role }, node) =>
    summary.isInCharge ? mark('crown', node, role ?? '') : [],
  );
  const events: StoryEvent[] = [];
  for (const [move, stated] of [opening, ...played.map((step) => step.events)].entries()) {
    for (const event of stated) {
      const at = events.length * APART;
      events.push(
        ...drawn(event, { move, boards: boards.slice(move), earlier: events }).map((each) => ({ ...each, at })),
      );
    }
  }
  if (until === steps.length) {
    events.push({ kind: 'note', move: until, label: harm.charAt(0).toLowerCase() + harm.slice(1), tone: 'bad' });
  }
  return {
    names: nodes.map(({ name }) => name),
    zones: nodes.map(({ zone }) => zone),
    lanes: lanesOfRun(finding),
    crowned: nodes.map((_, node) => isInCharge(boards.at(-1)?.nodes[node])),
    events,
    moves: played.map(({ sentence }) => stripBackticks(sentence)),
    highlightsLastMove: true,
  };
}

/** Servers on the same side of every partition are neighbours, so that it's drawn as one wall. Within a side, so are those of a zone. */
function lanesOfRun({ start: { nodes }, steps }: Finding): readonly number[] {
  const splits = steps.filter(({ events }) => events.some(({ kind }) => kind === 'network'));
  const cutsOf = (node: number): readonly boolean[] =>
    splits.flatMap(({ board }) => nodes.map((_, other) => other !== node && isCutBetween(board, node, other)));
  const byZone = groupBy(orderLanes(nodes, {}), (node) => nodes[node]?.zone ?? node);
  const bySide = groupBy([...byZone.values()].flat(), (node) =>
    cutsOf(node).includes(true) ? cutsOf(node).join() : node,
  );
  return [...bySide.values()].flat();
}

const isInCharge = (node: BoardNode | undefined): boolean =>
  node?.summary.isInCharge === true && node.status !== 'down';

function drawn(event: StepEvent, context: Context): readonly StoryEvent[] {
  const { move, earlier } = context;
  if (event.kind === 'network') return networkEvents(event, context);
  if ('message' in event) return [flightEvent(event.kind, event.message, context)];
  const { label } = event;
  if (!('nodes' in event)) return [{ kind: 'note', move, label, ...(event.kind === 'alert' && { tone: 'bad' }) }];
  if (!('from' in event)) return event.nodes.map((node) => markEvent(event.kind, node, label, context));
  const kind = event.kind === 'message' ? 'arrival' : 'loss';
  return event.nodes.map((node) => ({
    kind,
    move,
    label,
    node,
    from: event.from,
    sending: `${earlier.length}`,
    route: 'level',
  }));
}

function markEvent(kind: MarkKind, node: number, label: string, { move, boards }: Context): StoryEvent {
  const own = { move, node, label };
  switch (kind) {
    case 'crown': {
      const steps = boards.findIndex(({ nodes }) => !isInCharge(nodes[node]));
      return { ...own, kind: 'fact', hasCrown: true, lasts: 'bar', untilMove: steps < 0 ? Infinity : move + steps };
    }
    case 'fact':
    case 'harm':
      return { ...own, kind: 'fact', hasCrown: false, ...(kind === 'harm' && { tone: 'bad' }) };
    case 'stop':
      return { ...own, kind: 'crash' };
    case 'trouble':
      return { ...own, kind: 'erasure' };
    default:
      return { ...own, kind };
  }
}

function flightEvent(
  kind: 'sending' | 'arrival' | 'loss',
  message: BoardMessage,
  { move, boards, earlier }: Context,
): StoryEvent {
  const { key, from, to, brief: label } = message;
  // A message that is sent again has the same key.
  const id = `${key} ${earlier.filter((event) => 'sending' in event && event.sending.startsWith(`${key} `)).length}`;
  if (kind !== 'sending') return { kind, move, label, node: to, from, sending: id };
  const isInFlight = boards.every(({ messages }) => messages.some((other) => other.key === key));
  return { kind, move, label, node: from, id, waiting: isInFlight ? [message] : [] };
}

function networkEvents({ cuts, label }: StepEvent & { kind: 'network' }, context: Context): readonly StoryEvent[] {
  const links = linkEvents(cuts ?? context.boards[0]?.cuts ?? [], context);
  if (label === undefined) return links;
  // The other side may have no lane, like Kafka's controller.
  if (links.every(({ kind }) => kind !== 'cut')) return [...links, ...drawn({ kind: 'alert', label }, context)];
  return links.map((link) => (link.kind === 'cut' ? { ...link, words: label } : link));
}

/** Heals and cuts links until exactly the `cuts` are left. */
function linkEvents(cuts: NonNullable<BoardState['cuts']>, { move, boards, earlier }: Context): readonly StoryEvent[] {
  const all = boards[0]?.nodes.map((_, node) => node) ?? [];
  const changes = all.flatMap((node) =>
    all.slice(node + 1).flatMap((other): StoryEvent[] => {
      const last = earlier.findLast((event) => 'other' in event && event.node === node && event.other === other);
      const isCut = cuts.some((ends) => ends.includes(node) && ends.includes(other));
      if (isCut === (last?.kind === 'cut')) return [];
      return [{ move, node, other, kind: isCut ? 'cut' : 'heal', label: isCut ? 'link cut' : 'link restored' }];
    }),
  );
  return ['heal', 'cut'].flatMap((kind) => changes.filter((change) => change.kind === kind));
}
