/** Every run that can be recorded. The order is that of the list which `npm run field` prints. */
import type { RecordedRun } from '#content/figures/record.ts';
import { redisDesigns } from './designs/redis-adapter.ts';
import type { Play, Runs } from './recorder.ts';
import { etcdDesigns } from './designs/etcd-adapter.ts';
import { postgresqlDesigns } from './designs/postgresql-cases.ts';
import { elections } from './runs/etcd-elections.ts';
import { locks } from './runs/etcd-locks.ts';
import { members } from './runs/etcd-members.ts';
import { reads } from './runs/etcd-reads.ts';
import { storage } from './runs/etcd-storage.ts';
import { postgresql } from './runs/postgresql.ts';
import { isolation } from './runs/postgresql-isolation.ts';
import { redis } from './runs/redis.ts';
import { zookeeper } from './runs/zookeeper.ts';

export const allRuns: readonly {
  readonly id: string;
  readonly system: RecordedRun['system'];
  readonly play: Play;
}[] = [
  ...runsOn('etcd', reads, elections, locks, storage, members, etcdDesigns),
  ...runsOn('PostgreSQL', postgresql, isolation, postgresqlDesigns),
  ...runsOn('Redis', redis, redisDesigns),
  ...runsOn('ZooKeeper', zookeeper),
];

function runsOn(system: RecordedRun['system'], ...themes: readonly Runs[]) {
  return themes.flatMap((runs) => Object.entries(runs).map(([id, play]) => ({ id, system, play })));
}
