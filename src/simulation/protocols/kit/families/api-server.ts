import type { NodeId } from '#simulation/simulator/protocol.ts';

/**
 * The node that holds the Kubernetes objects in an `ObjectStore`. Other nodes read and write the objects through it.
 */
export const apiServerNode: NodeId = 0;
