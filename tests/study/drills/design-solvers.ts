/**
 * Solves the design drills using only the rules that the course teaches, without the design models or their stored
 * runs.
 */
import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import type { Item } from '#content/questions/item.ts';
import type { DrillConfig } from '#study/drills/designs/subject.ts';
import type { ChangeCase } from '#study/drills/designs/which-change.ts';
import type { FaultCase } from '#study/drills/designs/which-fault.ts';

/** Maps each threat's ID to whether it can happen with this configuration. */
type HarmRules = (setUp: DrillConfig) => Readonly<Record<string, boolean>>;

export const retryHarms: HarmRules = ({ key, saved, lifetime, lastRetry }) => {
  const isKeyUnrecognised = key !== 'same' || Number(lastRetry) > Number(lifetime);
  return {
    'lost-answer': isKeyUnrecognised,
    overlap: isKeyUnrecognised || saved === 'after',
    'crash-repeats': isKeyUnrecognised || saved === 'after' || saved === 'memory',
    'crash-skips': key === 'same' && saved === 'before',
  };
};

export const lockHarms: HarmRules = ({ work, lease, renewal, fencing }) => {
  const canOutlastLease = Number(work) >= Number(lease);
  const isUnfenced = fencing === 'none';
  return {
    'slow-overlap': canOutlastLease && renewal === 'never',
    'slow-overwrite': canOutlastLease && renewal === 'never' && isUnfenced,
    'cut-overlap': canOutlastLease && renewal !== 'stops',
    'cut-overwrite': canOutlastLease && renewal !== 'stops' && isUnfenced,
    'paused-overwrite': isUnfenced,
    'paused-overlap': true,
  };
};

export const postgresHarms: HarmRules = ({ names = '', commit, failover }) => {
  // The number of standbys that a commit waits for. `names` is the `synchronous_standby_names` setting.
  const syncStandbyCount = commit === 'off' || commit === 'local' ? 0 : Number(/\d/.exec(names)?.[0] ?? 0);
  return {
    'crash-loses': syncStandbyCount < (failover === 'hand' ? 2 : 1),
    'disks-lose': syncStandbyCount < 2,
    'stale-read': syncStandbyCount < 2 || commit !== 'remote_apply',
    'crash-stops': failover === 'hand' || syncStandbyCount === 2,
  };
};

export const cassandraHarms: HarmRules = (setUp) => {
  const replicas = Number(setUp['replicas']);
  const getQuorumSize = (level?: string) =>
    level === 'ONE' ? 1 : level === 'ALL' ? replicas : Math.floor(replicas / 2) + 1;
  const writeQuorum = getQuorumSize(setUp['write']);
  const readQuorum = getQuorumSize(setUp['read']);
  return {
    'stale-read': readQuorum + writeQuorum <= replicas,
    'one-stops-writes': writeQuorum > replicas - 1,
    'two-stop-writes': writeQuorum > replicas - 2,
    'one-stops-reads': readQuorum > replicas - 1,
    'two-stop-reads': readQuorum > replicas - 2,
    'one-disk': writeQuorum <= 1,
    'two-disks': writeQuorum <= 2,
    'three-stop-writes': writeQuorum > replicas - 3,
  };
};

/** Creates a solver for the drills that ask which change to a design would rule out all the listed threats. */
export const createChangeSolver =
  (harms: HarmRules) =>
  ({ setUp, demand, changes }: ChangeCase): readonly string[] => {
    const meetsDemand = (config: DrillConfig) => demand.threats.every((threat) => harms(config)[threat] === false);
    return meetsDemand(setUp)
      ? ['Neither of these is needed']
      : changes.filter(({ after }) => meetsDemand(after)).map((change) => change.proposal);
  };

/** Creates a solver for the drills that ask what can go wrong with a design. Each option's ID is the ID of a threat. */
export const createFaultSolver =
  (harms: HarmRules) =>
  ({ setUp }: FaultCase, _optionTexts: readonly string[], drill: Item): readonly string[] => {
    const { parts } = arrangeItemChoices(drill, 0);
    const possibleThreats = parts.filter(({ id }) => harms(setUp)[id]);
    const correctOptions =
      possibleThreats.length > 0 ? possibleThreats : parts.filter(({ id }) => id === 'already-safe');
    return correctOptions.map(({ text }) => text);
  };
