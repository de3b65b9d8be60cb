/**
 * The ways to lose data that come with an answer about how a team or its clients act, and that the model cannot see. They stand
 * apart from the models and the course, because a saved review and a course for an earlier release have to name them too.
 * Wherever a careful answer has an entry, each riskier answer has one as well, so that it never looks calmer.
 */
import { holds, type SettingCondition } from './condition.ts';
import type { SettingValues } from './model.ts';

interface UnseenLoss {
  /** The link in a saved review leaves out the default of an added setting, so list an empty text beside that default. */
  readonly when: SettingCondition;
  /** Backticks mark code. */
  readonly text: string;
}

const lossesByModel: Readonly<Record<string, readonly UnseenLoss[]>> = {
  postgresql: [
    {
      when: { standbys: ['0'] },
      text: 'The model follows one write, but without a standby, a lost disk takes the whole database, back to its last backup.',
    },
    {
      when: { fencing: ['none'] },
      text: 'An old primary that is left alone goes on as a primary, even after a restart. Two primaries can then take writes for as long as nobody notices, and those of one are lost. Its disk may also hold the only copy of its last commits, which rewinding or rebuilding it erases.',
    },
    {
      when: { standbys: ['2', '3', '4'], failover: ['hand'] },
      text: 'Whoever promotes just any standby can pick one that is hours behind, and every commit since then is lost, although another standby has it. That is why a commit that waits for only some of the standbys is not protected here either.',
    },
    {
      when: { standbys: ['2', '3', '4'], failover: ['compared', 'furthest'] },
      text: 'The model always knows which standby is furthest ahead, but a real one can report less than it has. After a restart, its received position (`pg_last_wal_receive_lsn`) falls back to the start of a log segment, and its replayed position lags whenever it replays slowly. Promoting the other standby then loses confirmed commits.',
    },
    {
      when: { fencing: ['fenced'] },
      text: 'In the model, an old primary that is switched off stays off. If a real one starts again, two primaries take writes, and those of one are lost. Its disk may also hold the only copy of its last commits, which rewinding or rebuilding it erases.',
    },
    {
      when: { failover: ['hand', 'compared', 'furthest', 'nobody', ''], emptyVolume: ['initdb', ''] },
      text: 'A primary that creates a new database on an empty volume, as the Docker image does, takes writes in place of the real one. A volume that was not mounted has the same effect as a lost disk.',
    },
    {
      when: { emptyVolume: ['refuses'] },
      text: 'A container still creates a new database on an empty volume if the image’s entry script runs, which it does even with your own `command:` in Compose or `args:` in Kubernetes. That database then takes writes in place of the real one.',
    },
    {
      when: { standbys: ['1', '2', '3', '4'], cancelled: [''] },
      text: 'Commits wait for no standby, so a promotion loses all that the standby has not received, however much that is. If the primary is still taking writes, this happens without any fault.',
    },
    {
      when: { cancelled: ['saved'] },
      text: 'The model counts a cancelled wait as a fault of its own. But if your driver or pooler cancels after a timeout, a cut causes that by itself, so one cut and its failover lose commits that counted as saved.',
    },
  ],
  redis: [
    {
      when: { replicas: ['0'] },
      text: 'This server has the only copy. The model needs a fault to lose it, but a container that is replaced without its volume starts empty too.',
    },
    {
      when: { restart: ['automatic'] },
      text: 'A master that restarts automatically can be back before Sentinel notices, with an old snapshot or with nothing. Its replicas then copy it and delete what they had. The model needs a fault for that, but a container that is replaced without its volume does the same.',
    },
    {
      when: { failover: ['none', 'manual'], 'empty-start': ['automatic', ''] },
      text: 'A master that starts without its data wipes its replicas, and one with an old snapshot takes them back to it. The model needs a fault for that, but a container that is replaced without its volume does the same.',
    },
    {
      when: { replicas: ['1', '2'], wait: ['none', 'waitaof-0'] },
      text: 'The client waits for no replica, so a promotion loses all that the replica has not received, however much that is. Even a planned one can do so.',
    },
    {
      when: { count: ['ignored'] },
      text: 'In the model, `WAIT` only times out if replicas are gone, but it also does so if they merely lag. A client that carries on is then as exposed as without `WAIT`, so one crash or a lost zone loses its write.',
    },
    {
      when: { restart: ['held'] },
      text: 'A master that is held back may have the only good copy. If a replica has just restarted on an empty volume, Sentinel can promote it, and the master then overwrites its own data with nothing. Holding it back only when its append-only file is missing does not prevent that with snapshots, because that file is then always missing.',
    },
    {
      when: { failover: ['sentinel'] },
      text: 'A planned shutdown can lose writes without any fault. If the replicas stop before the master, Sentinel can later promote one that lacks everything written since.',
    },
    {
      when: { 'empty-start': ['refused'] },
      text: 'Whoever starts the empty master by hand still wipes its replicas. So does a master that starts with an old snapshot, or with `appendonly yes` and only a snapshot, which Redis then ignores.',
    },
    {
      when: { failover: ['manual'] },
      text: 'The model’s operator only acts once the master is dead, and always picks the replica that is furthest ahead. Promoting another one, or promoting while the master still serves clients, loses confirmed writes.',
    },
  ],
  etcd: [
    {
      when: { repair: ['rejoin'] },
      text: 'A member that restarts empty has forgotten the writes that it confirmed and the votes that it gave. It can then help to elect a leader that lacks confirmed writes.',
    },
    {
      when: { repair: ['snapshot', 'rejoin'] },
      text: 'The model follows one write, but a cluster that has lost its majority and is restored loses every write since its last snapshot, even those that a surviving member still has.',
    },
    {
      when: { repair: ['force'] },
      text: 'The model’s operator always forces the survivor that is furthest ahead, and the other members never return. Forcing another one loses more writes, and old members that do return can form a second cluster with different data.',
    },
  ],
};

export const UNSEEN_LOSSES = 'Losses that the model does not see';

export const unseenLossesOf = (model: string, settings: SettingValues): readonly string[] =>
  Object.hasOwn(lossesByModel, model)
    ? (lossesByModel[model] ?? []).filter(({ when }) => holds(when, settings)).map(({ text }) => text)
    : [];
