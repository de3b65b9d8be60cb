import { formatList } from '#base/format-list.ts';
import type { Random } from '#base/random.ts';
import {
  sampleWithMistakes,
  buildAnswerOptions,
  type CandidateAnswers,
  type WithMistakes,
} from '../candidate-answers.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';
import { serverName } from '../server-name.ts';

interface Server {
  readonly name: string;
  readonly state: 'crashed' | 'paused' | 'cut off' | 'running';
  /** The seconds at which its heartbeats arrived. */
  readonly heardAt: readonly number[];
}
interface Cluster {
  readonly question: keyof typeof questions;
  readonly timeout: number;
  readonly now: number;
  readonly servers: readonly Server[];
}

const questions = {
  now: 'does it suspect now',
  wrongly: 'does it *wrongly* suspect now',
  ever: 'has it *wrongly* suspected at any point',
};
const questionAt = { 1: 'now', 2: 'wrongly', 3: 'ever' } as const;

export const suspectAServer: DrillFamily<WithMistakes<Cluster>> = {
  id: 'suspect-a-server',
  title: 'Which servers will be marked as down?',

  draw: (random, level) =>
    sampleWithMistakes(
      random,
      () =>
        sampleUntil(
          () => drawCluster(random, level),
          (cluster) => suspects(cluster).length > 0,
        ),
      answersOf,
    ),

  ask(cluster) {
    const { question, timeout, now, mistakes } = cluster;
    const found = suspects(cluster);
    const silences = found.map((server) => `from ${server.name} for ${longestSilence(cluster, server)} seconds`);
    return {
      kind: 'single',
      prompt: `A failure detector uses a timeout of ${timeout} seconds to spot crashes. It’s now t = ${now} s. Which servers ${questions[question]}?`,
      grid: gridOf(cluster, []),
      options: buildAnswerOptions(answersOf(cluster), mistakes),
      solution: {
        text: `The detector heard nothing ${formatList(silences)}, which is longer than its timeout. ${question === 'now' ? 'It can’t tell why a server is silent.' : `But ${namesOf(found)} hadn’t crashed.`}`,
        grid: gridOf(cluster, found),
      },
    };
  },
};

function drawCluster(random: Random, level: DrillLevel): Cluster {
  const timeout = randomIntBetween(random, 4, 8);
  const now = randomIntBetween(random, 40, 59);
  // No silence is exactly as long as the timeout, because either answer could then be defended.
  const silence = (longShare: number) => timeout + randomIntBetween(random, 1, 3) * (random() < longShare ? 1 : -1);
  const servers = Array.from({ length: 4 }, (_, server): Server => {
    const state = pickRandom(random, ['crashed', 'crashed', 'paused', 'cut off', 'running'] as const);
    const last = now - silence(level === 3 ? 0.3 : 0.55);
    const earlier = last - silence(state === 'crashed' ? 0 : 0.5);
    return { name: serverName(server), state, heardAt: level === 3 ? [earlier - silence(0), earlier, last] : [last] };
  });
  return { question: questionAt[level], timeout, now, servers };
}

const namesOf = (servers: readonly Server[]) => formatList(servers.map(({ name }) => name));
const isAlive = ({ state }: Server) => state !== 'crashed';
const longestSilence = ({ now }: Cluster, { heardAt }: Server) =>
  Math.max(...heardAt.map((second, at) => (heardAt[at + 1] ?? now) - second));
const timedOut = (cluster: Cluster) =>
  cluster.servers.filter((server) => longestSilence(cluster, server) > cluster.timeout);
const suspects = (cluster: Cluster) =>
  timedOut(cluster).filter((server) => cluster.question === 'now' || isAlive(server));

function answersOf(cluster: Cluster): CandidateAnswers {
  const { question, servers, now, timeout } = cluster;
  const found = suspects(cluster);
  const crashed = servers.filter((server) => !isAlive(server));
  const troubled = servers.filter(({ state }) => state !== 'running');
  const seesFaults =
    'This is based on each server’s actual state, but the detector only measures silence. It notices faults late, and even a running server’s heartbeats can be delayed.';
  if (question === 'now') {
    return [
      [
        'silent',
        namesOf(found),
        'The detector suspects every server that has been silent for too long, whatever the reason.',
      ],
      [
        'sees-crashes',
        namesOf(crashed),
        'This lists the servers that actually crashed, but the detector only knows how long each server has been silent.',
      ],
      [
        'never-wrong',
        namesOf(found.filter((server) => !isAlive(server))),
        `This leaves out ${namesOf(found.filter(isAlive))}, but a silent server looks the same whether it’s alive or not.`,
      ],
      ['sees-faults', namesOf(troubled), seesFaults],
    ];
  }
  return [
    [
      'silent-but-alive',
      namesOf(found),
      'A suspicion is wrong if the server is silent for too long but hasn’t crashed.',
    ],
    [
      'only-now',
      namesOf(found.filter(({ heardAt }) => now - Math.max(...heardAt) > timeout)),
      'This misses a long gap between two heartbeats. The suspicion was withdrawn later, but it was still wrong.',
    ],
    [
      'every-suspicion',
      namesOf(timedOut(cluster)),
      `This counts every suspicion, but ${namesOf(timedOut(cluster).filter((server) => !isAlive(server)))} really did crash.`,
    ],
    ['sees-faults', namesOf(troubled.filter(isAlive)), seesFaults],
    [
      'fault-is-crash',
      namesOf(found.filter(({ state }) => state === 'running')),
      'A server that’s paused or cut off hasn’t crashed either, and it might keep working after it’s been replaced.',
    ],
    [
      'missed-crash',
      namesOf(crashed.filter((server) => !timedOut(cluster).includes(server))),
      'This is the opposite mistake: a crash that the detector hasn’t noticed yet.',
    ],
  ];
}

const gridOf = ({ question, servers }: Cluster, highlighted: readonly Server[]) => ({
  caption: question === 'ever' ? 'All heartbeats since each server joined' : 'The last heartbeat from each server',
  columns: ['Arrived at', 'Real state'],
  rows: servers.map((server) => ({
    name: server.name,
    cells: toGridCells([server.heardAt.join(', '), server.state], highlighted.includes(server)),
  })),
});
