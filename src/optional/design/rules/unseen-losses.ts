/**
 * Ways to lose data that a model can't simulate, because they depend on how a team or its clients behave. They're kept
 * separate from the models and the course, because saved reviews and every other course have to show them too.
 *
 * If a cautious setting value has an entry, every riskier value must have one too, so that it never looks safer.
 */
import { matchesCondition, type SettingCondition } from './condition.ts';
import type { SettingValues } from './model.ts';

interface UnseenLoss {
  /**
   * The settings under which this loss can happen. `{}` matches every configuration.
   *
   * A saved review's link omits a setting that was added after the model's release while it has its default value. To
   * match such a default, also list `''`.
   */
  readonly when: SettingCondition;
  /** Backticks mark code. */
  readonly text: string;
}

/** The choices for how long an idempotency key is kept, in seconds, from shortest to longest. */
const KEY_LIFETIMES = ['10', '600', '3600', '86400', '259200', '604800'];

const lossesByModel: Readonly<Record<string, readonly UnseenLoss[]>> = {
  postgresql: [
    {
      when: { standbys: ['0'] },
      text: 'The model tracks a single write, but without a standby, a lost disk destroys the whole database, and you lose everything since the last backup.',
    },
    {
      when: { fencing: ['none'] },
      text: 'An old primary that isn’t fenced keeps acting as a primary, even after a restart. Two primaries can then accept writes until someone notices, and one side’s writes are lost. The old primary’s disk may also hold the only copy of its last commits, and rewinding or rebuilding it erases them.',
    },
    {
      when: { standbys: ['2', '3', '4'], failover: ['hand'] },
      text: 'If you promote an arbitrary standby, you might pick one that’s hours behind and lose those hours of commits, even though another standby has them. So a commit that waits for only some of the standbys isn’t protected here either.',
    },
    {
      when: { standbys: ['2', '3', '4'], failover: ['compared', 'furthest'] },
      text: 'The model always knows which standby is furthest ahead, but a real standby can report less WAL than it has. Its received position (`pg_last_wal_receive_lsn`) falls back to the start of a WAL segment after a restart, and its replayed position lags whenever replay is slow. If that leads you to promote the wrong standby, you lose acknowledged commits.',
    },
    {
      when: { fencing: ['fenced'] },
      text: 'In the model, an old primary that’s been shut down stays down. If a real one restarts, two primaries accept writes, and one side’s writes are lost. The old primary’s disk may also hold the only copy of its last commits, and rewinding or rebuilding it erases them.',
    },
    {
      when: { failover: ['hand', 'compared', 'furthest', 'nobody', ''], emptyVolume: ['initdb', ''] },
      text: 'If the primary creates a new database on an empty volume, as the Docker image does, your writes go to that database instead of the real one. A volume that isn’t mounted has the same effect as a lost disk.',
    },
    {
      when: { emptyVolume: ['refuses'] },
      text: 'A container still creates a new database on an empty volume if the image’s entrypoint script runs, and it runs even with your own `command:` in Compose or `args:` in Kubernetes. Your writes then go to that database instead of the real one.',
    },
    {
      when: { standbys: ['1', '2', '3', '4'], cancelled: [''] },
      text: 'Commits don’t wait for any standby, so a promotion loses everything the standby hasn’t received, however much that is. If the primary is still accepting writes when you promote, you can lose data without any fault.',
    },
    {
      when: { cancelled: ['saved'] },
      text: 'The model counts a cancelled wait for a standby as a separate fault. But if your driver or pooler cancels after a timeout, a network partition triggers the cancellation too. One partition and the resulting failover then lose commits that your application treated as successful.',
    },
  ],
  redis: [
    {
      when: { replicas: ['0'] },
      text: 'This server has the only copy of your data. In the model it takes a fault to lose that copy, but replacing the container without its volume loses it too.',
    },
    {
      when: { restart: ['automatic'] },
      text: 'A master that restarts automatically can come back with an old snapshot or no data before Sentinel notices. Its replicas then resync from it and discard their own data. In the model that takes a fault, but replacing the container without its volume has the same effect.',
    },
    {
      when: { failover: ['none', 'manual'], 'empty-start': ['automatic', ''] },
      text: 'A master that starts without its data wipes its replicas, and one that starts from an old snapshot rolls them back to that snapshot. In the model that takes a fault, but replacing the container without its volume has the same effect.',
    },
    {
      when: { replicas: ['1', '2'], wait: ['none', 'waitaof-0'] },
      text: 'The client doesn’t wait for any replica, so a promotion loses everything the replica hasn’t received, however much that is. Even a planned promotion can lose writes.',
    },
    {
      when: { count: ['ignored'] },
      text: 'In the model, `WAIT` only times out if replicas are unavailable, but in production it also times out if they’re just lagging. A client that carries on is then no safer than without `WAIT`, so one crash or a lost zone loses its write.',
    },
    {
      when: { restart: ['held'] },
      text: 'A master that’s kept down until the failover may have the only good copy of your data. Sentinel can promote a replica that has just restarted on an empty volume, and the old master then resyncs from it and wipes its own data. If you use snapshots, keeping the master down only when its append-only file is missing doesn’t prevent this, because that file is always missing.',
    },
    {
      when: { failover: ['sentinel'] },
      text: 'A planned shutdown can lose writes without any fault. If the replicas stop before the master, Sentinel can later promote a replica that’s missing everything written after it stopped.',
    },
    {
      when: { 'empty-start': ['refused'] },
      text: 'Starting the empty master manually still wipes its replicas. They also lose data if the master starts from an old snapshot, or if it starts with `appendonly yes` and has only a snapshot, because Redis then ignores the snapshot.',
    },
    {
      when: { failover: ['manual'] },
      text: 'In the model, the operator only acts once the master is dead, and always picks the replica that’s furthest ahead. Promoting a different replica, or promoting while the master is still serving clients, can lose acknowledged writes.',
    },
  ],
  etcd: [
    {
      when: { repair: ['rejoin'] },
      text: 'A member that restarts empty has forgotten the writes it acknowledged and the votes it cast, so it can help elect a leader that’s missing acknowledged writes.',
    },
    {
      when: { repair: ['snapshot', 'rejoin'] },
      text: 'The model tracks a single write, but restoring a cluster that has lost its majority loses every write since the last snapshot, even writes that a surviving member still has.',
    },
    {
      when: { repair: ['force'] },
      text: 'In the model, the operator always forces a new cluster from the survivor that’s furthest ahead, and the other members never return. Using a different survivor loses more writes, and old members that do return can form a second cluster with different data.',
    },
  ],
  kafka: [
    {
      when: { replicas: ['2', '3', '4', '5'], minInSync: ['1'] },
      text: 'With `min.insync.replicas=1`, even `acks=all` can mean the leader alone. In the model that takes a fault, but followers also drop out of sync under load or during a restart. Records are then acknowledged with a single copy, whereas a higher minimum would reject them.',
    },
    {
      when: {},
      text: '`send()` returns before the record is acknowledged, while it’s still in the producer’s buffer. If your code doesn’t check the result, callback or delivery report, a failed send or a producer that exits loses the record unnoticed.',
    },
  ],
  retry: [
    {
      when: { key: ['none', 'each'] },
      text: 'The model tracks a single request, but a slow service makes many callers time out and retry at once, so duplicates come in bulk.',
    },
    // For each lifetime, match every `lastRetry` that's at least as long.
    ...KEY_LIFETIMES.map((lifetime, index) => ({
      when: { lifetime: [lifetime], lastRetry: KEY_LIFETIMES.slice(index) },
      text: 'Your keys don’t outlive your retries, so you have no margin. A retry that’s delayed in a queue or in the network can find its key expired, and repeat the work.',
    })),
  ],
  lock: [
    {
      when: {},
      text: 'In the model, a lock holder only writes. If yours reads a value and writes back a changed one, a former holder’s write can land in between and be overwritten. A fencing token only prevents that if the store records it on reads too.',
    },
  ],
};

export const UNSEEN_LOSSES_HEADING = 'Data loss outside the model';

/** Returns the ID of the question that the model's unseen losses belong to. */
export const getUnseenLossQuestionId = (model: string): string => (model === 'retry' ? 'doneTwice' : 'lostWrite');

/** Returns the text of each unseen loss that applies to these settings. */
export const listUnseenLosses = (model: string, settings: SettingValues): readonly string[] =>
  Object.hasOwn(lossesByModel, model)
    ? (lossesByModel[model] ?? []).filter(({ when }) => matchesCondition(when, settings)).map(({ text }) => text)
    : [];
