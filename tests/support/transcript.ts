/**
 * Tells a run as a story, with a line for each move and its consequences indented below. Setting a timer is not
 * mentioned.
 */
import { initialWorld, computeTransition, type WorldTransition } from '#simulation/simulator/apply.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';
import type { NodeState, RunConfig, World } from '#simulation/simulator/world.ts';

/**
 * Takes the moves from the initial world on, each of which must be possible at its turn. The text ends with a newline.
 */
export function formatTranscript<P extends AnyProtocol>(
  config: RunConfig<P>,
  moves: Iterable<{ readonly at?: number; readonly move: Move<P> }>,
): string {
  let world = initialWorld(config);
  const lines = ['At the start', ...startLines(config, world).map(indented)];
  for (const { at, move } of moves) {
    const made = computeTransition(config, world, move);
    lines.push(`${at === undefined ? '' : `${at.toFixed(1)}  `}${formatScriptLine(config, world, move)}`);
    lines.push(...changeLines(config, made).map(indented));
    world = made.after;
  }
  return `${lines.join('\n')}\n`;
}

const indented = (line: string): string => `    ${line}`;

function startLines<P extends AnyProtocol>(config: RunConfig<P>, { nodes, network }: World<P>): string[] {
  const roles = nodes.flatMap((node, self) => {
    const role = roleOf(config, node, self);
    return role === null ? [] : [`${nodeName(config, self)}: ${role}`];
  });
  return [
    ...roles,
    ...network.map(({ from, to, message }) => sends(config, from, to, config.protocol.labels.message(message))),
  ];
}

function changeLines<P extends AnyProtocol>(
  config: RunConfig<P>,
  { before, after, node, effects }: WorldTransition<P>,
): string[] {
  const { labels } = config.protocol;
  const lines: string[] = [];
  after.nodes.forEach((is, self) => {
    const was = before.nodes[self];
    if (was === undefined || was === is) return;
    const change = was.volatile === null || is.volatile === null ? null : labels.change?.(was, is);
    if (change) lines.push(`${nodeName(config, self)}: ${change}`);
    const had = roleOf(config, was, self);
    const role = roleOf(config, is, self);
    if (role === had || is.status === 'down') return;
    lines.push(`${nodeName(config, self)} is ${role === null ? `no longer: ${had}` : `now: ${role}`}`);
  });
  for (const effect of effects) {
    if (effect.kind === 'send') lines.push(sends(config, node ?? 0, effect.to, labels.message(effect.message)));
  }
  for (const event of after.history.slice(before.history.length)) {
    if (event.kind === 'returned') {
      lines.push(`${nodeName(config, event.node)} has its answer: ${labels.response(event.response)}`);
    }
  }
  return lines;
}

const sends = <P extends AnyProtocol>(config: RunConfig<P>, from: NodeId, to: NodeId, message: string): string =>
  `${nodeName(config, from)} sends ${message} to ${from === to ? 'itself' : nodeName(config, to)}`;

function roleOf<P extends AnyProtocol>(
  { protocol }: RunConfig<P>,
  { durable, volatile }: NodeState<P>,
  self: NodeId,
): string | null {
  return volatile === null ? null : protocol.labels.role(durable, volatile, self);
}
