/** The etcd model's counterexamples that are replayed on real servers. */
import { etcdModel } from '#optional/design/rules/models/etcd/model.ts';
import type { Move } from '#optional/design/rules/models/etcd/moves.ts';
import { toEtcdConfig } from '#optional/design/rules/models/etcd/settings.ts';
import { startEtcd } from '../etcd.ts';
import type { DesignAdapter } from './adapter.ts';
import { createDesignRuns } from './design-runs.ts';
import { LiveEtcd } from './etcd-cluster.ts';

const adapter: DesignAdapter<Move> = {
  model: etcdModel,
  start: async (recorder, settings) => {
    const config = toEtcdConfig(settings);
    // `zones` has one entry per member, so any members beyond the voters are learners.
    if (config.zones.length > config.voterCount || !config.hasFsync) {
      throw new Error('Learners and --unsafe-no-fsync are not played on etcd.');
    }
    // Pre-Vote is the default since etcd 3.5.
    const etcd = await startEtcd(recorder, { size: config.voterCount, flags: ['--pre-vote'] });
    await recorder.runAndRecord('client', 'etcdctl put x 1', { at: etcd.A });
    for (const member of etcd.members) await etcd.waitUntilReady(member);
    const backup = await recorder.run('etcdctl snapshot save backup.db', { at: etcd.A });
    if (!backup.ok) throw new Error(backup.output);
    recorder.event('operator', 'saves a snapshot as backup.db');
    return new LiveEtcd(recorder, config, etcd);
  },
};

const threeMembers = {
  members: '3',
  zones: '1+1+1',
  learners: '0',
  consistency: 'linearizable',
  'no-fsync': 'false',
  repair: 'snapshot',
  retry: 'none',
};
const changeToFiveMembers = {
  change: { members: '5', zones: '2+2+1' },
  changeDescription: 'five voting members in three zones (2 + 2 + 1)',
};

export const etcdDesignRuns = createDesignRuns(adapter, {
  'etcd-two-disks': { question: 'lostWrite', settings: threeMembers, ...changeToFiveMembers },
  'etcd-empty-member': {
    question: 'lostWrite',
    settings: { ...threeMembers, repair: 'rejoin' },
    ...changeToFiveMembers,
  },
  'etcd-old-leader-read': {
    question: 'staleRead',
    settings: { ...threeMembers, consistency: 'serializable', reads: 'leader' },
    change: { consistency: 'linearizable' },
  },
  'etcd-repeated-change': {
    question: 'doneTwice',
    settings: { ...threeMembers, retry: 'plain' },
    change: { retry: 'guarded' },
  },
  'etcd-two-zones': {
    question: 'writesStop',
    settings: { ...threeMembers, zones: '2+1' },
    scope: 'zone',
    change: { zones: '1+1+1' },
    changeDescription: 'one member in each of three zones',
  },
});
