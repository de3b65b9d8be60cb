import { formatList } from '#base/format-list.ts';
import { shuffle, type Random } from '#base/random.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, sampleUntil } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';
import { serverName } from '../server-name.ts';

interface Cluster {
  /** The number of members in each zone. At level 1, the whole cluster is one zone. */
  readonly zones: readonly number[];
  /** The number of members that crash, not counting those in a failed zone. */
  readonly crashes: number;
}

interface Comparison {
  readonly clusters: readonly Cluster[];
  readonly losesZone: boolean;
  /** Whether the question asks for the one cluster that keeps its majority, or the one that loses it. */
  readonly asksForSurvivor: boolean;
}

/** Shows three etcd clusters, and asks which one can (or can't) still accept writes after some failures. */
export const quorumFailures: DrillFamily<Comparison> = {
  id: 'quorum-failures',
  title: 'Which failures does this quorum survive?',

  draw(random, level) {
    const asksForSurvivor = random() < 0.5;
    const losesZone = level > 1;
    const clusters: Cluster[] = [];
    // Draw one cluster that survives and one that doesn't, and then a third as a second wrong option. Each cluster has
    // a different size, and is left with either a bare majority or one member too few.
    for (const shouldSurvive of [true, false, !asksForSurvivor]) {
      const isAcceptable = (cluster: Cluster) => {
        const { memberCount, runningCount, majority } = computeQuorum(cluster, losesZone);
        const isNewSize = clusters.every((otherCluster) => countMembers(otherCluster) !== memberCount);
        return isNewSize && memberCount <= 9 && runningCount === (shouldSurvive ? majority : majority - 1);
      };
      clusters.push(sampleUntil(() => drawCluster(random, level), isAcceptable));
    }
    return { clusters: shuffle(clusters, random), losesZone, asksForSurvivor };
  },

  ask({ clusters, losesZone, asksForSurvivor }) {
    const quorums = clusters.map((cluster) => computeQuorum(cluster, losesZone));
    const extraCrashText = clusters[0]?.crashes ? ' and one more member elsewhere' : '';
    const survivorTexts = quorums.map(
      ({ runningCount, memberCount }, index) => `${serverName(index)} still has ${runningCount} of ${memberCount}`,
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
      options: quorums.map(({ memberCount, runningCount, majority }, index) => ({
        id: `cluster-${index}`,
        text: serverName(index),
        isRight: asksForSurvivor ? runningCount >= majority : runningCount < majority,
        why:
          2 * runningCount === memberCount
            ? `It stops accepting writes, because exactly half isn’t a majority: it needs ${majority} of its ${memberCount} members.`
            : `It ${runningCount < majority ? 'stops' : 'keeps'} accepting writes, because it needs ${majority} of its ${memberCount} members and has ${runningCount} left.`,
      })),
      solution: {
        text: `A cluster needs more than half of all its members, including any that are down. ${losesZone ? `Without the largest zone${extraCrashText}` : 'Here'}, ${formatList(survivorTexts)}.`,
      },
    };
  },
};

/** Level 1 has only crashes, level 2 has three zones and no crashes, and level 3 has four zones and one crash. */
const drawCluster = (random: Random, level: DrillLevel): Cluster =>
  level === 1
    ? { zones: [randomIntBetween(random, 3, 9)], crashes: randomIntBetween(random, 1, 5) }
    : { zones: Array.from({ length: level + 1 }, () => randomIntBetween(random, 1, 6 - level)), crashes: level - 2 };

const countMembers = ({ zones }: Cluster): number => zones.reduce((total, count) => total + count);

/**
 * Returns the cluster's size, its majority and how many members are still running after the failures. With `losesZone`,
 * the largest zone fails.
 */
function computeQuorum(cluster: Cluster, losesZone: boolean) {
  const memberCount = countMembers(cluster);
  const runningCount = memberCount - cluster.crashes - (losesZone ? Math.max(...cluster.zones) : 0);
  return { memberCount, runningCount, majority: Math.floor(memberCount / 2) + 1 };
}
