import type { NodeId } from './protocol.ts';

/** Returns a node's default name: A, B, C and so on. */
export const nodeLetter = (node: NodeId): string => String.fromCharCode(65 + node);
