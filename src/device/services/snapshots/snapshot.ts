/** Why the app made a copy of the log without being asked. */
export type SnapshotReason = 'restore' | 'upgrade' | 'deletion' | 'week';

/** What is known about a copy without opening it. The copy itself is the text of a backup. */
export interface Snapshot {
  /** UTC ms. */
  readonly at: number;
  readonly reason: SnapshotReason;
  /** The device id that belonged to the log. After everything is deleted, the device gets a new one. */
  readonly device: string;
  readonly events: number;
  /** Two copies with the same digest hold the same events. */
  readonly digest: string;
}

const MOST_SNAPSHOTS = 5;

/**
 * The copies to delete, so that at most five stay. The latest copy of each log and the latest one from before a restore
 * are the last to go, because nothing else can take a learner back to that point.
 */
export function selectSnapshotsToDelete(snapshots: readonly Snapshot[]): readonly Snapshot[] {
  const latestFirst = snapshots.toSorted((one, other) => other.at - one.at);
  const distinct = latestFirst.filter(
    ({ digest }, index) => latestFirst.findIndex((other) => other.digest === digest) === index,
  );
  const isIrreplaceable = (snapshot: Snapshot): boolean =>
    snapshot === distinct.find(({ device }) => device === snapshot.device) ||
    snapshot === distinct.find(({ reason }) => reason === 'restore');
  const staying = new Set(
    [...distinct.filter(isIrreplaceable), ...distinct.filter((snapshot) => !isIrreplaceable(snapshot))].slice(
      0,
      MOST_SNAPSHOTS,
    ),
  );
  return snapshots.filter((snapshot) => !staying.has(snapshot));
}
