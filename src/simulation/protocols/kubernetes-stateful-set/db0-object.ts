/** The `db-0` object in the control plane's store, which says where the pod should run. */
import type { NodeId } from '#simulation/simulator/protocol.ts';

/** If `db-0` is deleted and recreated, it gets a new UID. */
export interface Db0 {
  readonly uid: number;
  /** The machine that the pod is bound to, or `null` while no machine is reachable. */
  readonly node: NodeId | null;
  /** Whether the object is marked for deletion. It stays until its kubelet reports that the pod has stopped. */
  readonly isDeleting: boolean;
}
interface Db0Store {
  readonly db0: Db0 | null;
  readonly version: number;
}

/**
 * Returns the store with `db-0` set to this UID and bound to the first reachable machine, or unbound if there's none.
 * This does the work of both the StatefulSet controller and the scheduler.
 */
export const scheduleDb0 = <Store extends Db0Store>(
  store: Store,
  uid: number,
  reachableMachines: readonly NodeId[],
): Store => ({
  ...store,
  db0: { uid, node: reachableMachines[0] ?? null, isDeleting: false },
  version: store.version + 1,
});

/**
 * Marks the object for deletion. If the delete is forced or the pod isn't bound to a machine, there's no confirmation
 * to wait for, so a new object replaces it immediately.
 */
export function deleteDb0<Store extends Db0Store>(
  store: Store,
  isForced: boolean,
  reachableMachines: readonly NodeId[],
): Store {
  const { db0, version } = store;
  if (!db0) return store;
  // A forced delete removes the object even though no kubelet has confirmed that the containers have stopped.
  if (isForced || db0.node === null) return scheduleDb0(store, db0.uid + 1, reachableMachines);
  return db0.isDeleting ? store : { ...store, db0: { ...db0, isDeleting: true }, version: version + 1 };
}
