/**
 * The Redis model's counterexamples that are replayed on real servers, keyed by record ID. Each case should show its
 * harm with `settings`, and no longer show it after `change`. The keys and values are those of the design form.
 */
import { redisModel } from '#optional/design/rules/models/redis/model.ts';
import type { Move } from '#optional/design/rules/models/redis/moves.ts';
import { toRedisConfig, type Config } from '#optional/design/rules/models/redis/settings.ts';
import { withNewerServers } from '../newer-servers.ts';
import type { RunScripts } from '../recorder.ts';
import type { DesignAdapter } from './adapter.ts';
import { createDesignRuns } from './design-runs.ts';
import { openMachineNetwork } from './machine-network.ts';
import { LiveRedis } from './redis-cluster.ts';
import { getRealisticRedisTimers, shortRedisTimers, startRedisServers, type RedisTimers } from './redis-servers.ts';

const createAdapter = (getTimers: (config: Config) => RedisTimers): DesignAdapter<Move> => ({
  model: redisModel,
  start: async (recorder, settings) => {
    const config = toRedisConfig(settings);
    const network = await openMachineNetwork(recorder);
    return new LiveRedis(recorder, config, network, await startRedisServers(recorder, config, getTimers(config)));
  },
});

const threeServers = {
  replicas: '2',
  zones: '1+1+1',
  persistence: 'rdb',
  wait: 'none',
  'min-replicas': '0',
  failover: 'sentinel',
  sentinels: 'beside',
  restart: 'automatic',
  reads: 'master',
};
const twoServers = { ...threeServers, replicas: '1', zones: '1+1' };

/** These runs use Debian's version of Redis, while `newerServerRuns` use conda-forge's. */
const debianRuns = createDesignRuns(
  createAdapter(() => shortRedisTimers),
  {
    'sentinel-loses-write': {
      question: 'lostWrite',
      settings: threeServers,
      change: { wait: 'wait-2', count: 'checked', restart: 'held' },
    },
    'sentinel-two-masters': { question: 'twoMasters', settings: threeServers, change: { 'min-replicas': '1' } },
    'sentinel-pair': { question: 'writesStop', settings: twoServers, change: { sentinels: 'witness' } },
    'empty-master': {
      question: 'lostData',
      settings: { ...threeServers, persistence: 'none' },
      change: { restart: 'held' },
    },
    'redis-replica-read': {
      question: 'staleRead',
      settings: { ...threeServers, reads: 'replica' },
      change: { reads: 'master' },
    },
    'wait-count-ignored': {
      question: 'lostWrite',
      settings: { ...twoServers, persistence: 'always', wait: 'wait-1', count: 'ignored', sentinels: 'witness' },
      change: { count: 'checked' },
    },
  },
);

const newerServerRuns = createDesignRuns(createAdapter(getRealisticRedisTimers), {
  'redis-empty-volume': {
    question: 'lostData',
    settings: { ...threeServers, persistence: 'always' },
    change: { restart: 'held' },
  },
  'sentinel-quick-failover': {
    question: 'twoMasters',
    settings: { ...threeServers, 'min-replicas': '1', 'down-after': 'shorter' },
    change: { 'down-after': 'longer' },
    changeDescription: '`down-after-milliseconds 15000` instead of 5000',
  },
});

export const redisDesignRuns: RunScripts = { ...debianRuns, ...withNewerServers('redis-server', newerServerRuns) };
