/** Every run that can be recorded. The order is that of the list which `npm run field` prints. */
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

export const allFieldRuns: readonly {
  readonly id: string;
  readonly system: RecordedRun['system'];
  readonly play: RunScript;
}[] = [
  ...runsOn('etcd', etcdReadRuns, etcdElectionRuns, etcdLockRuns, etcdStorageRuns, etcdMemberRuns, etcdDesignRuns),
  ...runsOn('PostgreSQL', postgresqlRuns, postgresqlIsolationRuns, postgresqlDesignRuns),
  ...runsOn('Redis', redisRuns, redisDesignRuns),
  ...runsOn('ZooKeeper', zookeeperRuns),
];

function runsOn(system: RecordedRun['system'], ...themes: readonly RunScripts[]) {
  return themes.flatMap((runs) => Object.entries(runs).map(([id, play]) => ({ id, system, play })));
}
