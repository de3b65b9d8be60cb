import { randomIntBetween, sampleUntil } from '#study/drills/sampling.ts';
import type { DrillFamily } from '#study/drills/family.ts';

interface Cluster {
  readonly name: string;
  readonly members: number;
  readonly up: number;
}

const getMajoritySize = ({ members }: Cluster) => Math.floor(members / 2) + 1;
const hasMajority = (cluster: Cluster) => cluster.up >= getMajoritySize(cluster);

export const spotTheMajority: DrillFamily<readonly Cluster[]> = {
  id: 'spot-the-majority',
  title: 'Which cluster still has a majority?',

  draw(random, level) {
    const drawCluster = (name: string) => {
      const members = randomIntBetween(random, 3, 3 + 2 * level);
      return { name, members, up: randomIntBetween(random, 1, members - 1) };
    };
    return sampleUntil(
      () => ['Oslo', 'Lima', 'Pune'].map(drawCluster),
      (clusters) => clusters.filter(hasMajority).length === 1,
    );
  },

  ask: (clusters) => ({
    kind: 'single',
    prompt: 'Which of these Raft clusters can still commit a write?',
    grid: {
      caption: 'Members that are up',
      rows: clusters.map(({ name, members, up }) => ({ name, cells: [{ text: `${up} of ${members}` }] })),
    },
    options: clusters.map((cluster) => ({
      id: cluster.name.toLowerCase(),
      text: cluster.name,
      isRight: hasMajority(cluster),
      why: `It needs ${getMajoritySize(cluster)} of its ${cluster.members} members, and has ${cluster.up}.`,
    })),
    solution: { text: 'A majority is more than half of all members, including those that are down.' },
  }),
};
