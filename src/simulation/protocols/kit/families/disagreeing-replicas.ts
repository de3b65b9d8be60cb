/**
 * How many of `replicas` know the same as an earlier replica, but show something else. Exchanging more messages would
 * not make them agree.
 */
export function countDisagreeingReplicas<Replica>(
  replicas: readonly Replica[],
  knows: (replica: Replica) => string,
  shows: (replica: Replica) => string,
): number {
  return replicas.filter((replica, index) =>
    replicas.slice(0, index).some((other) => knows(other) === knows(replica) && shows(other) !== shows(replica)),
  ).length;
}
