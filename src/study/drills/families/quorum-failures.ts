import { formatList } from '#base/format-list.ts';
import { shuffle, type Random } from '#base/random.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, sampleUntil } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';
import { serverName } from '../server-name.ts';

interface Cluster {
  /** The number of members in each zone. */
  readonly zones: readonly number[];
  /** The number of members that crash, not counting those in a failed zone. */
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
    for (const shouldSurvive of [true, false, !asksForSurvivor]) {
      const isAcceptable = (cluster: Cluster) => {
        const { members, left, majority } = computeQuorum(cluster, losesZone);
        const isNewSize = clusters.every((otherCluster) => countMembers(otherCluster) !== members);
        return isNewSize && members <= 9 && left === (shouldSurvive ? majority : majority - 1);
      };
      clusters.push(sampleUntil(() => drawCluster(random, level), isAcceptable));
    }
    return { clusters: shuffle(clusters, random), losesZone, asksForSurvivor };
  },

  ask({ clusters, losesZone, asksForSurvivor }) {
    const quorums = clusters.map((cluster) => computeQuorum(cluster, losesZone));
    const extraCrashText = clusters[0]?.crashes ? ' and one more member elsewhere' : '';
    const survivorTexts = quorums.map(
      ({ left, members }, index) => `${serverName(index)} still has ${left} of ${members}`,
    );
    return {
      kind: 'single',
      prompt: losesZone
        ? `An etcd cluster must keep accepting writes after losing any one zone${extraCrashText}. Which of these clusters ${asksForSurvivor ? 'meets' : 'does **not** meet'} this requirement?`
        : `Each of these etcd clusters has members down. Which cluster can ${asksForSurvivor ? 'still' : '**no longer**'} accept writes?`,
      grid: {
        caption: losesZone ? 'Members in each zone' : 'Members in each cluster',
        columns: losesZone ? clusters[0]?.zones.map((_, zone) => `Zone ${zone + 1}`) : ['Total', 'Down'],
        rows: clusters.map(({ zones, crashes }, index) => ({
          name: serverName(index),
          cells: toGridCells(losesZone ? zones : [...zones, crashes]),
        })),
      },
      options: quorums.map(({ members, left, majority }, index) => ({
        id: `cluster-${index}`,
        text: serverName(index),
        isRight: asksForSurvivor ? left >= majority : left < majority,
        why:
          2 * left === members
            ? `It stops accepting writes, because exactly half isn’t a majority: it needs ${majority} of its ${members} members.`
            : `It ${left < majority ? 'stops' : 'keeps'} accepting writes, because it needs ${majority} of its ${members} members and has ${left} left.`,
      })),
      solution: {
        text: `A cluster needs more than half of all its members, including any that are down. ${losesZone ? `Without the largest zone${extraCrashText}` : 'Here'}, ${formatList(survivorTexts)}.`,
      },
    };
  },
};

const drawCluster = (random: Random, level: DrillLevel): Cluster =>
  level === 1
    ? { zones: [randomIntBetween(random, 3, 9)], crashes: randomIntBetween(random, 1, 5) }
    : { zones: Array.from({ length: level + 1 }, () => randomIntBetween(random, 1, 6 - level)), crashes: level - 2 };

const countMembers = ({ zones }: Cluster): number => zones.reduce((total, count) => total + count);

/** `left` is the number of members still running after the failures. The zone that fails is the largest. */
function computeQuorum(cluster: Cluster, losesZone: boolean) {
  const members = countMembers(cluster);
  const left = members - cluster.crashes - (losesZone ? Math.max(...cluster.zones) : 0);
  return { members, left, majority: Math.floor(members / 2) + 1 };
}
