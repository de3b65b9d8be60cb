/**
 * The PostgreSQL model's counterexamples that are replayed on real servers, keyed by record ID. Each case should show
 * its harm with `settings`, and no longer show it after `change`. The keys and values are those of the design form.
 */
import { withNewerServers } from '../newer-servers.ts';
import type { RunScripts } from '../recorder.ts';
import { createDesignRuns } from './design-runs.ts';
import { postgresqlAdapter } from './postgresql-adapter.ts';

const asyncPair = {
  standbys: '1',
  zones: '1+1',
  failover: 'hand',
  fencing: 'none',
  names: 'none',
  commit: 'on',
  reads: 'primary',
};
const waitForStandby = { names: 'first-1-B', cancelled: 'saved' };
const syncPair = { ...asyncPair, ...waitForStandby };
const threeServers = { standbys: '2', zones: '1+1+1' };
const patroniDefaults = {
  ...threeServers,
  failover: 'patroni',
  mode: 'off',
  dcs: 'apart',
  watchdog: 'none',
  commit: 'on',
  reads: 'primary',
};

/** These runs use Debian's version of PostgreSQL, while `newerServerRuns` use conda-forge's. */
const debianRuns = createDesignRuns(postgresqlAdapter, {
  'pg-default-failover': { question: 'lostWrite', settings: asyncPair, change: waitForStandby },
  'pg-commit-off': {
    question: 'lostWrite',
    settings: { standbys: '0', zones: '1', commit: 'off' },
    ruledOut: ['lostDisk'],
    change: { commit: 'local' },
  },
  'pg-wrong-standby': {
    question: 'lostWrite',
    settings: { ...syncPair, ...threeServers, names: 'any-1-BC' },
    change: { failover: 'furthest' },
  },
  'pg-cancelled-wait': {
    question: 'lostWrite',
    settings: syncPair,
    ruledOut: ['lostDisk'],
    change: { cancelled: 'unknown' },
  },
  'pg-old-primary': { question: 'staleRead', settings: asyncPair, change: { fencing: 'fenced' } },
  'pg-unreplayed-read': {
    question: 'staleRead',
    settings: { ...syncPair, reads: 'standby' },
    change: { commit: 'remote_apply' },
  },
  'pg-restarted-standby': {
    question: 'staleRead',
    settings: { ...syncPair, commit: 'remote_apply', cancelled: 'unknown', reads: 'standby' },
    change: { reads: 'primary' },
  },
  'pg-one-named-standby': {
    question: 'writesStop',
    settings: { ...syncPair, ...threeServers, failover: 'furthest' },
    change: { names: 'first-1-BC' },
  },
  'patroni-default-failover': {
    question: 'lostWrite',
    settings: patroniDefaults,
    change: { mode: 'on', strict: 'false', count: '1', cancelled: 'saved' },
  },
  'patroni-strict-pair': {
    question: 'writesStop',
    settings: { ...patroniDefaults, standbys: '1', zones: '1+1', mode: 'on', strict: 'true', cancelled: 'saved' },
    change: { strict: 'false' },
  },
  'patroni-lagging-standbys': {
    question: 'writesStop',
    settings: patroniDefaults,
    change: { mode: 'on', strict: 'true', count: '1', maxLag: 'raised', cancelled: 'saved' },
    changeDescription: 'strict synchronous mode and a `maximum_lag_on_failover` of 1 TB',
  },
  'patroni-lagging-sync-standby': {
    question: 'writesStop',
    settings: { ...patroniDefaults, mode: 'on', strict: 'false', count: '1', cancelled: 'saved' },
    change: { maxLag: 'raised' },
    changeDescription: 'a `maximum_lag_on_failover` of 1 TB',
  },
});

const newerServerRuns = createDesignRuns(postgresqlAdapter, {
  'pg-empty-volume': {
    question: 'lostWrite',
    settings: syncPair,
    change: { emptyVolume: 'refuses' },
    changeDescription: 'a start command that never runs `initdb`',
  },
});

export const postgresqlDesignRuns: RunScripts = { ...debianRuns, ...withNewerServers('postgresql', newerServerRuns) };
