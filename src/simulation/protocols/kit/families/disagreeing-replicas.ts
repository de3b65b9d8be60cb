/**
 * Counts the replicas that have seen the same updates as a replica earlier in the list, but show a different value.
 * Exchanging more messages wouldn't make them agree.
 */
export function countDisagreeingReplicas<Replica>(
  replicas: readonly Replica[],
  getSeenUpdates: (replica: Replica) => string,
  getValue: (replica: Replica) => string,
): number {
  return replicas.filter((replica, index) =>
    replicas
      .slice(0, index)
      .some(
        (previous) => getSeenUpdates(previous) === getSeenUpdates(replica) && getValue(previous) !== getValue(replica),
      ),
  ).length;
}
