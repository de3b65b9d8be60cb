/** Every run that `npm run field` can record on real servers, in the order in which it runs them. */
import type { RecordedRun } from '#content/figures/record.ts';
import { redisDesignRuns } from './designs/redis-adapter.ts';
import type { RunScript, RunScripts } from './recorder.ts';
import { etcdDesignRuns } from './designs/etcd-adapter.ts';
import { postgresqlDesignRuns } from './designs/postgresql-cases.ts';
import { etcdElectionRuns } from './runs/etcd-elections.ts';
import { etcdLockRuns } from './runs/etcd-locks.ts';
import { etcdMemberRuns } from './runs/etcd-members.ts';
import { etcdReadRuns } from './runs/etcd-reads.ts';
import { etcdStorageRuns } from './runs/etcd-storage.ts';
import { postgresqlRuns } from './runs/postgresql.ts';
import { postgresqlIsolationRuns } from './runs/postgresql-isolation.ts';
import { redisRuns } from './runs/redis.ts';
import { zookeeperRuns } from './runs/zookeeper.ts';

export const allRealServerRuns: readonly {
  readonly id: string;
  readonly system: RecordedRun['system'];
  readonly play: RunScript;
}[] = [
  ...listSystemRuns(
    'etcd',
    etcdReadRuns,
    etcdElectionRuns,
    etcdLockRuns,
    etcdStorageRuns,
    etcdMemberRuns,
    etcdDesignRuns,
  ),
  ...listSystemRuns('PostgreSQL', postgresqlRuns, postgresqlIsolationRuns, postgresqlDesignRuns),
  ...listSystemRuns('Redis', redisRuns, redisDesignRuns),
  ...listSystemRuns('ZooKeeper', zookeeperRuns),
];

function listSystemRuns(system: RecordedRun['system'], ...runGroups: readonly RunScripts[]) {
  return runGroups.flatMap((runs) => Object.entries(runs).map(([id, play]) => ({ id, system, play })));
}
