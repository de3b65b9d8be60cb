/** Solves the drills about designs from the rules that the course teaches, without a model and without the stored runs. */
import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import type { Item } from '#content/questions/item.ts';
import type { DrillConfig } from '#study/drills/designs/subject.ts';
import type { ChangeCase } from '#study/drills/designs/which-change.ts';
import type { FaultCase } from '#study/drills/designs/which-fault.ts';

/** Whether each threat can come true. */
type Harms = (setUp: DrillConfig) => Readonly<Record<string, boolean>>;

export const retryHarms: Harms = ({ key, saved, lifetime, lastRetry }) => {
  const isForgotten = key !== 'same' || Number(lastRetry) > Number(lifetime);
  return {
    'lost-answer': isForgotten,
    overlap: isForgotten || saved === 'after',
    'crash-repeats': isForgotten || saved === 'after' || saved === 'memory',
    'crash-skips': key === 'same' && saved === 'before',
  };
};

export const lockHarms: Harms = ({ work, lease, renewal, fencing }) => {
  const isLong = Number(work) >= Number(lease);
  const isOpen = fencing === 'none';
  return {
    'slow-overlap': isLong && renewal === 'never',
    'slow-overwrite': isLong && renewal === 'never' && isOpen,
    'cut-overlap': isLong && renewal !== 'stops',
    'cut-overwrite': isLong && renewal !== 'stops' && isOpen,
    'paused-overwrite': isOpen,
  };
};

export const postgresHarms: Harms = ({ names = '', commit, failover }) => {
  const waitsFor = commit === 'off' || commit === 'local' ? 0 : Number(/\d/.exec(names)?.[0] ?? 0);
  return {
    'crash-loses': waitsFor < (failover === 'hand' ? 2 : 1),
    'disks-lose': waitsFor < 2,
    'stale-read': waitsFor < 2 || commit !== 'remote_apply',
    'crash-stops': failover === 'hand' || waitsFor === 2,
  };
};

export const cassandraHarms: Harms = (setUp) => {
  const replicas = Number(setUp['replicas']);
  const sizeOf = (level?: string) => (level === 'ONE' ? 1 : level === 'ALL' ? replicas : Math.floor(replicas / 2) + 1);
  const write = sizeOf(setUp['write']);
  const read = sizeOf(setUp['read']);
  return {
    'stale-read': read + write <= replicas,
    'one-stops-writes': write > replicas - 1,
    'two-stop-writes': write > replicas - 2,
    'one-stops-reads': read > replicas - 1,
    'two-stop-reads': read > replicas - 2,
    'one-disk': write <= 1,
    'two-disks': write <= 2,
  };
};

export const changeSolver =
  (harms: Harms) =>
  ({ setUp, demand, changes }: ChangeCase): readonly string[] => {
    const isMet = (one: DrillConfig) => demand.threats.every((threat) => harms(one)[threat] === false);
    return isMet(setUp) ? ['None is needed'] : changes.filter(({ after }) => isMet(after)).map((one) => one.proposal);
  };

/** An option has the ID of its threat. */
export const faultSolver =
  (harms: Harms) =>
  ({ setUp }: FaultCase, _offered: readonly string[], drill: Item): readonly string[] => {
    const { parts } = arrangeItemChoices(drill, 0);
    const possible = parts.filter(({ id }) => harms(setUp)[id]);
    const right = possible.length > 0 ? possible : parts.filter(({ id }) => id === 'already-safe');
    return right.map(({ text }) => text);
  };
