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
  /** The times at which the server's heartbeats arrived, in seconds. */
  readonly heardAt: readonly number[];
}
interface Cluster {
  /**
   * Whether to ask who is suspected now (`now`), wrongly suspected now (`wrongly`) or was ever wrongly suspected
   * (`ever`).
   */
  readonly question: keyof typeof questions;
  /** In seconds. */
  readonly timeout: number;
  /** The current time, in seconds. */
  readonly now: number;
  readonly servers: readonly Server[];
}

const questions = {
  now: 'does it suspect now',
  wrongly: 'does it *wrongly* suspect now',
  ever: 'has it *wrongly* suspected at any point',
};
const questionByLevel = { 1: 'now', 2: 'wrongly', 3: 'ever' } as const;

/** Asks which servers a timeout-based failure detector suspects or, from level 2, which it suspects wrongly. */
export const suspectAServer: DrillFamily<WithMistakes<Cluster>> = {
  id: 'suspect-a-server',
  title: 'Which servers will be marked as down?',

  draw: (random, level) =>
    sampleWithMistakes(
      random,
      () =>
        sampleUntil(
          () => drawCluster(random, level),
          (cluster) => findSuspects(cluster).length > 0,
        ),
      listAnswers,
    ),

  ask(cluster) {
    const { question, timeout, now, mistakes } = cluster;
    const suspects = findSuspects(cluster);
    const silences = suspects.map((server) => `from ${server.name} for ${getLongestSilence(cluster, server)} seconds`);
    return {
      kind: 'single',
      prompt: `A failure detector uses a timeout of ${timeout} seconds to spot crashes. It’s now t = ${now} s. Which servers ${questions[question]}?`,
      grid: buildGrid(cluster, []),
      options: buildAnswerOptions(listAnswers(cluster), mistakes),
      solution: {
        text: `The detector heard nothing ${formatList(silences)}, which is longer than its timeout. ${question === 'now' ? 'It can’t tell why a server is silent.' : `But ${formatNames(suspects)} hadn’t crashed.`}`,
        grid: buildGrid(cluster, suspects),
      },
    };
  },
};

function drawCluster(random: Random, level: DrillLevel): Cluster {
  const timeout = randomIntBetween(random, 4, 8);
  const now = randomIntBetween(random, 40, 59);
  // Returns a silence that's longer than the timeout with this probability, and otherwise shorter. It's never exactly
  // as long, because either answer would then be defensible.
  const drawSilence = (timeoutProbability: number) =>
    timeout + randomIntBetween(random, 1, 3) * (random() < timeoutProbability ? 1 : -1);
  const servers = Array.from({ length: 4 }, (_, serverIndex): Server => {
    const state = pickRandom(random, ['crashed', 'crashed', 'paused', 'cut off', 'running'] as const);
    const lastHeartbeat = now - drawSilence(level === 3 ? 0.3 : 0.55);
    const previousHeartbeat = lastHeartbeat - drawSilence(state === 'crashed' ? 0 : 0.5);
    return {
      name: serverName(serverIndex),
      state,
      heardAt: level === 3 ? [previousHeartbeat - drawSilence(0), previousHeartbeat, lastHeartbeat] : [lastHeartbeat],
    };
  });
  return { question: questionByLevel[level], timeout, now, servers };
}

const formatNames = (servers: readonly Server[]) => formatList(servers.map(({ name }) => name));
const isAlive = ({ state }: Server) => state !== 'crashed';
/**
 * Returns the longest time without a heartbeat, including the time since the last one. Below level 3 there's only one
 * heartbeat, so this is the current silence.
 */
const getLongestSilence = ({ now }: Cluster, { heardAt }: Server) =>
  Math.max(...heardAt.map((time, index) => (heardAt[index + 1] ?? now) - time));
const findTimedOut = (cluster: Cluster) =>
  cluster.servers.filter((server) => getLongestSilence(cluster, server) > cluster.timeout);
/**
 * Returns the servers that the question asks for: every suspect at level 1, and otherwise only those that haven't
 * crashed.
 */
const findSuspects = (cluster: Cluster) =>
  findTimedOut(cluster).filter((server) => cluster.question === 'now' || isAlive(server));

function listAnswers(cluster: Cluster): CandidateAnswers {
  const { question, servers, now, timeout } = cluster;
  const suspects = findSuspects(cluster);
  const crashedServers = servers.filter((server) => !isAlive(server));
  const faultyServers = servers.filter(({ state }) => state !== 'running');
  const seesFaultsExplanation =
    'This is based on each server’s actual state, but the detector only measures silence. It notices faults late, and even a running server’s heartbeats can be delayed.';
  if (question === 'now') {
    return [
      [
        'silent',
        formatNames(suspects),
        'The detector suspects every server that has been silent for too long, whatever the reason.',
      ],
      [
        'sees-crashes',
        formatNames(crashedServers),
        'This lists the servers that actually crashed, but the detector only knows how long each server has been silent.',
      ],
      [
        'never-wrong',
        formatNames(suspects.filter((server) => !isAlive(server))),
        `This leaves out ${formatNames(suspects.filter(isAlive))}, but a silent server looks the same whether it’s alive or not.`,
      ],
      ['sees-faults', formatNames(faultyServers), seesFaultsExplanation],
    ];
  }
  return [
    [
      'silent-but-alive',
      formatNames(suspects),
      'A suspicion is wrong if the server is silent for too long but hasn’t crashed.',
    ],
    [
      'only-now',
      formatNames(suspects.filter(({ heardAt }) => now - Math.max(...heardAt) > timeout)),
      'This misses a long gap between two heartbeats. The suspicion was withdrawn later, but it was still wrong.',
    ],
    [
      'every-suspicion',
      formatNames(findTimedOut(cluster)),
      `This counts every suspicion, but ${formatNames(findTimedOut(cluster).filter((server) => !isAlive(server)))} really did crash.`,
    ],
    ['sees-faults', formatNames(faultyServers.filter(isAlive)), seesFaultsExplanation],
    [
      'fault-is-crash',
      formatNames(suspects.filter(({ state }) => state === 'running')),
      'A server that’s paused or cut off hasn’t crashed either, and it might keep working after it’s been replaced.',
    ],
    [
      'missed-crash',
      formatNames(crashedServers.filter((server) => !findTimedOut(cluster).includes(server))),
      'This is the opposite mistake: a crash that the detector hasn’t noticed yet.',
    ],
  ];
}

const buildGrid = ({ question, servers }: Cluster, highlightedServers: readonly Server[]) => ({
  caption: question === 'ever' ? 'All heartbeats since each server joined' : 'The last heartbeat from each server',
  columns: ['Arrived at', 'Real state'],
  rows: servers.map((server) => ({
    name: server.name,
    cells: toGridCells([server.heardAt.join(', '), server.state], highlightedServers.includes(server)),
  })),
});
