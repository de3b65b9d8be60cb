import type { NodeId } from '#simulation/simulator/protocol.ts';

/** The node that keeps the objects of Kubernetes in an `ObjectStore`. All other nodes read and write them through it. */
export const apiServerNode: NodeId = 0;
