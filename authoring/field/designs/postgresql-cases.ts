import { withNewerServers } from '../newer-servers.ts';
import type { RunScripts } from '../recorder.ts';
import { createDesignRuns } from './design-runs.ts';
import { postgresqlAdapter } from './postgresql-adapter.ts';

const plain = {
  standbys: '1',
  zones: '1+1',
  failover: 'hand',
  fencing: 'none',
  names: 'none',
  commit: 'on',
  reads: 'primary',
};
const waiting = { names: 'first-1-B', cancelled: 'saved' };
const pair = { ...plain, ...waiting };
const three = { standbys: '2', zones: '1+1+1' };
const patroni = {
  ...three,
  failover: 'patroni',
  mode: 'off',
  dcs: 'apart',
  watchdog: 'none',
  commit: 'on',
  reads: 'primary',
};

const onDebian = createDesignRuns(postgresqlAdapter, {
  'pg-default-failover': { question: 'lostWrite', settings: plain, change: waiting },
  'pg-commit-off': {
    question: 'lostWrite',
    settings: { standbys: '0', zones: '1', commit: 'off' },
    ruledOut: ['lostDisk'],
    change: { commit: 'local' },
  },
  'pg-wrong-standby': {
    question: 'lostWrite',
    settings: { ...pair, ...three, names: 'any-1-BC' },
    change: { failover: 'furthest' },
  },
  'pg-cancelled-wait': {
    question: 'lostWrite',
    settings: pair,
    ruledOut: ['lostDisk'],
    change: { cancelled: 'unknown' },
  },
  'pg-old-primary': { question: 'staleRead', settings: plain, change: { fencing: 'fenced' } },
  'pg-unreplayed-read': {
    question: 'staleRead',
    settings: { ...pair, reads: 'standby' },
    change: { commit: 'remote_apply' },
  },
  'pg-restarted-standby': {
    question: 'staleRead',
    settings: { ...pair, commit: 'remote_apply', cancelled: 'unknown', reads: 'standby' },
    change: { reads: 'primary' },
  },
  'pg-one-named-standby': {
    question: 'writesStop',
    settings: { ...pair, ...three, failover: 'furthest' },
    change: { names: 'first-1-BC' },
  },
  'patroni-default-failover': {
    question: 'lostWrite',
    settings: patroni,
    change: { mode: 'on', strict: 'false', count: '1', cancelled: 'saved' },
  },
  'patroni-strict-pair': {
    question: 'writesStop',
    settings: { ...patroni, standbys: '1', zones: '1+1', mode: 'on', strict: 'true', cancelled: 'saved' },
    change: { strict: 'false' },
  },
  'patroni-lagging-standbys': {
    question: 'writesStop',
    settings: patroni,
    change: { mode: 'on', strict: 'true', count: '1', maxLag: 'raised', cancelled: 'saved' },
    changeInWords: 'strict synchronous mode and a `maximum_lag_on_failover` of 1 TB',
  },
  'patroni-lagging-sync-standby': {
    question: 'writesStop',
    settings: { ...patroni, mode: 'on', strict: 'false', count: '1', cancelled: 'saved' },
    change: { maxLag: 'raised' },
    changeInWords: 'a `maximum_lag_on_failover` of 1 TB',
  },
});

const onNewest = createDesignRuns(postgresqlAdapter, {
  'pg-empty-volume': {
    question: 'lostWrite',
    settings: pair,
    change: { emptyVolume: 'refuses' },
    changeInWords: 'a start command that never runs `initdb`',
  },
});

export const postgresqlDesignRuns: RunScripts = { ...onDebian, ...withNewerServers('postgresql', onNewest) };
