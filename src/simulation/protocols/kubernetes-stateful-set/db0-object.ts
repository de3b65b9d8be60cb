/** The object `db-0` in the store of the control plane, which says where the pod should run. */
import type { NodeId } from '#simulation/simulator/protocol.ts';

/** If `db-0` is deleted and created again, it gets a new uid. */
export interface Db0 {
  readonly uid: number;
  /** The machine that the pod is bound to, or `null` while no machine can be reached. */
  readonly node: NodeId | null;
  /** Whether the object is marked for deletion. It stays until its kubelet reports that the pod has stopped. */
  readonly isDeleting: boolean;
}
interface Db0Store {
  readonly db0: Db0 | null;
  readonly version: number;
}

/**
 * Binds the object with this uid to the first reachable machine, and creates the object if it does not exist yet. So it
 * does the work of both the StatefulSet controller and the scheduler.
 */
export const scheduleDb0 = <Store extends Db0Store>(
  store: Store,
  uid: number,
  reachable: readonly NodeId[],
): Store => ({
  ...store,
  db0: { uid, node: reachable[0] ?? null, isDeleting: false },
  version: store.version + 1,
});

/** Marks the object for deletion. If nobody has to confirm that the pod has stopped, a new object replaces it at once. */
export function deleteDb0<Store extends Db0Store>(
  store: Store,
  isForced: boolean,
  reachable: readonly NodeId[],
): Store {
  const { db0, version } = store;
  if (!db0) return store;
  // A forced delete removes the object at once, although no kubelet has confirmed that the containers have stopped.
  if (isForced || db0.node === null) return scheduleDb0(store, db0.uid + 1, reachable);
  return db0.isDeleting ? store : { ...store, db0: { ...db0, isDeleting: true }, version: version + 1 };
}
