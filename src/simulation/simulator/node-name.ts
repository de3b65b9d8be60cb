import { nodeLetter } from './node-letter.ts';
import type { AnyProtocol, NodeId } from './protocol.ts';
import type { RunConfig } from './world.ts';

/** Returns the protocol's name for the node, falling back to A, B, C and so on. */
export function nodeName<P extends AnyProtocol>(
  { protocol, size }: Pick<RunConfig<P>, 'protocol' | 'size'>,
  node: NodeId,
): string {
  return protocol.labels.node?.(node, size) ?? nodeLetter(node);
}
