import { formatList } from '#base/format-list.ts';
import { shuffle, type Random } from '#base/random.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, sampleUntil } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';
import { serverName } from '../server-name.ts';

interface Cluster {
  /** How many members run in each zone. */
  readonly zones: readonly number[];
  /** How many members crash, besides those in a zone that fails. */
  readonly crashes: number;
}

interface Comparison {
  readonly clusters: readonly Cluster[];
  readonly losesZone: boolean;
  readonly asksForSurvivor: boolean;
}

export const quorumFailures: DrillFamily<Comparison> = {
  id: 'quorum-failures',
  title: 'Which failures does this quorum survive?',

  draw(random, level) {
    const asksForSurvivor = random() < 0.5;
    const losesZone = level > 1;
    const clusters: Cluster[] = [];
    for (const shallSurvive of [true, false, !asksForSurvivor]) {
      const fits = (cluster: Cluster) => {
        const { members, left, majority } = countsOf(cluster, losesZone);
        const isNewSize = clusters.every((other) => membersOf(other) !== members);
        return isNewSize && members <= 9 && left === (shallSurvive ? majority : majority - 1);
      };
      clusters.push(sampleUntil(() => drawCluster(random, level), fits));
    }
    return { clusters: shuffle(clusters, random), losesZone, asksForSurvivor };
  },

  ask({ clusters, losesZone, asksForSurvivor }) {
    const counts = clusters.map((cluster) => countsOf(cluster, losesZone));
    const extra = clusters[0]?.crashes ? ' and one more member elsewhere' : '';
    const kept = counts.map(({ left, members }, at) => `${serverName(at)} still has ${left} of ${members}`);
    return {
      kind: 'single',
      prompt: losesZone
        ? `An etcd cluster must keep accepting writes after losing any one zone${extra}. Which of these clusters ${asksForSurvivor ? 'meets' : 'does **not** meet'} this requirement?`
        : `Each of these etcd clusters has members down. Which cluster can ${asksForSurvivor ? 'still' : '**no longer**'} accept writes?`,
      grid: {
        caption: losesZone ? 'Members in each zone' : 'Members in each cluster',
        columns: losesZone ? clusters[0]?.zones.map((_, zone) => `Zone ${zone + 1}`) : ['Total', 'Down'],
        rows: clusters.map(({ zones, crashes }, at) => ({
          name: serverName(at),
          cells: toGridCells(losesZone ? zones : [...zones, crashes]),
        })),
      },
      options: counts.map(({ members, left, majority }, at) => ({
        id: `cluster-${at}`,
        text: serverName(at),
        isRight: asksForSurvivor ? left >= majority : left < majority,
        why:
          2 * left === members
            ? `It stops accepting writes, because exactly half isn’t a majority: it needs ${majority} of its ${members} members.`
            : `It ${left < majority ? 'stops' : 'keeps'} accepting writes, because it needs ${majority} of its ${members} members and has ${left} left.`,
      })),
      solution: {
        text: `A cluster needs more than half of all its members, including any that are down. ${losesZone ? `Without the largest zone${extra}` : 'Here'}, ${formatList(kept)}.`,
      },
    };
  },
};

const drawCluster = (random: Random, level: DrillLevel): Cluster =>
  level === 1
    ? { zones: [randomIntBetween(random, 3, 9)], crashes: randomIntBetween(random, 1, 5) }
    : { zones: Array.from({ length: level + 1 }, () => randomIntBetween(random, 1, 6 - level)), crashes: level - 2 };

const membersOf = ({ zones }: Cluster): number => zones.reduce((total, count) => total + count);

function countsOf(cluster: Cluster, losesZone: boolean) {
  const members = membersOf(cluster);
  const left = members - cluster.crashes - (losesZone ? Math.max(...cluster.zones) : 0);
  return { members, left, majority: Math.floor(members / 2) + 1 };
}
