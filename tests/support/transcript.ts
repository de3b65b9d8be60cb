/**
 * Formats a run as a transcript, with one line for each move and its effects indented below it. Setting a timer isn't
 * included.
 */
import { initialWorld, computeTransition, type WorldTransition } from '#simulation/simulator/apply.ts';
import type { Move } from '#simulation/simulator/move.ts';
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';
import type { NodeState, RunConfig, World } from '#simulation/simulator/world.ts';

/**
 * Applies the moves starting from the initial world. Each move must be possible at its point in the run. The text ends
 * with a newline.
 */
export function formatTranscript<P extends AnyProtocol>(
  config: RunConfig<P>,
  moves: Iterable<{ readonly at?: number; readonly move: Move<P> }>,
): string {
  let world = initialWorld(config);
  const lines = ['At the start', ...describeInitialWorld(config, world).map(indent)];
  for (const { at, move } of moves) {
    const transition = computeTransition(config, world, move);
    lines.push(`${at === undefined ? '' : `${at.toFixed(1)}  `}${formatScriptLine(config, world, move)}`);
    lines.push(...describeTransition(config, transition).map(indent));
    world = transition.after;
  }
  return `${lines.join('\n')}\n`;
}

const indent = (line: string): string => `    ${line}`;

function describeInitialWorld<P extends AnyProtocol>(config: RunConfig<P>, { nodes, network }: World<P>): string[] {
  const roles = nodes.flatMap((node, nodeId) => {
    const role = getRole(config, node, nodeId);
    return role === null ? [] : [`${nodeName(config, nodeId)}: ${role}`];
  });
  return [
    ...roles,
    ...network.map(({ from, to, message }) => describeSend(config, from, to, config.protocol.labels.message(message))),
  ];
}

function describeTransition<P extends AnyProtocol>(
  config: RunConfig<P>,
  { before, after, node, effects }: WorldTransition<P>,
): string[] {
  const { labels } = config.protocol;
  const lines: string[] = [];
  after.nodes.forEach((stateAfter, nodeId) => {
    const stateBefore = before.nodes[nodeId];
    if (stateBefore === undefined || stateBefore === stateAfter) return;
    const change =
      stateBefore.volatile === null || stateAfter.volatile === null ? null : labels.change?.(stateBefore, stateAfter);
    if (change) lines.push(`${nodeName(config, nodeId)}: ${change}`);
    const previousRole = getRole(config, stateBefore, nodeId);
    const role = getRole(config, stateAfter, nodeId);
    if (role === previousRole || stateAfter.status === 'down') return;
    lines.push(`${nodeName(config, nodeId)} is ${role === null ? `no longer: ${previousRole}` : `now: ${role}`}`);
  });
  for (const effect of effects) {
    if (effect.kind === 'send') lines.push(describeSend(config, node ?? 0, effect.to, labels.message(effect.message)));
  }
  for (const event of after.history.slice(before.history.length)) {
    if (event.kind === 'returned') {
      lines.push(`${nodeName(config, event.node)} has its answer: ${labels.response(event.response)}`);
    }
  }
  return lines;
}

const describeSend = <P extends AnyProtocol>(config: RunConfig<P>, from: NodeId, to: NodeId, message: string): string =>
  `${nodeName(config, from)} sends ${message} to ${from === to ? 'itself' : nodeName(config, to)}`;

function getRole<P extends AnyProtocol>(
  { protocol }: RunConfig<P>,
  { durable, volatile }: NodeState<P>,
  nodeId: NodeId,
): string | null {
  return volatile === null ? null : protocol.labels.role(durable, volatile, nodeId);
}
