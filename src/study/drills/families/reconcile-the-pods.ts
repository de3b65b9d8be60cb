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

interface Change {
  /** Whether the pods themselves change, or the number that you want. */
  readonly of: 'pods' | 'wanted';
  readonly by: number;
  /** How often the news of the change has arrived. */
  readonly arrivals: number;
}
interface Round {
  readonly trouble: keyof typeof stories;
  readonly start: number;
  readonly changes: readonly Change[];
}

const stories = {
  down: 'Their controller is down during these changes. It then restarts and reads the current state.',
  news: 'These changes happen between two passes of their controller, which then reads the current state.',
  cache: 'These changes happen between two passes of a controller that trusts its cache.',
};
const troubleAt = { 1: 'down', 2: 'news', 3: 'cache' } as const;

export const reconcileThePods: DrillFamily<WithMistakes<Round>> = {
  id: 'reconcile-the-pods',
  title: 'What does this controller do next?',

  draw: (random, level) =>
    sampleWithMistakes(
      random,
      () =>
        sampleUntil(
          () => drawRound(random, level),
          (round) => gap(seen(round)) >= 0,
        ),
      answersOf,
    ),

  ask(round) {
    const { trouble, start, changes, mistakes } = round;
    const news = trouble === 'cache' ? ['delayed', 'in the cache'] : ['lost', 'delivered', 'delivered twice'];
    const textOf = ({ of, by }: Change, at: number) =>
      of === 'wanted'
        ? `you want ${start + net(changes.slice(0, at + 1), of)}`
        : `${Math.abs(by)} ${by < 0 ? 'deleted' : 'added'}`;
    return {
      kind: 'single',
      prompt: `You want ${start} pods, and ${start} exist. ${stories[trouble]} How many pods does it now decide to create?`,
      grid: {
        caption: 'What happens to the pods, in order',
        columns: trouble === 'down' ? ['Change'] : ['Change', 'Notification'],
        rows: changes.map((change, at) => ({
          name: `Step ${at + 1}`,
          cells: toGridCells([textOf(change, at), ...(trouble === 'down' ? [] : [news[change.arrivals] as string])]),
        })),
      },
      options: buildAnswerOptions(answersOf(round), mistakes),
      solution: {
        text: `According to ${trouble === 'cache' ? 'its cache' : 'the current state'}, you want ${start + net(seen(round), 'wanted')} pods and have ${start + net(seen(round), 'pods')}, so the controller creates ${gap(seen(round)) || 'none'}.${trouble === 'cache' ? ' It will check again once the cache has caught up.' : ''}`,
      },
    };
  },
};

function drawRound(random: Random, level: DrillLevel): Round {
  const length = level + 1;
  const scaledAt = randomIntBetween(random, 0, 1);
  const cachedCount = randomIntBetween(random, 2, 3);
  const amountsAt = (at: number): readonly number[] => {
    if (at === scaledAt) return [-2, -1, 1, 2];
    // The first two changes can only take pods away.
    return at < 2 ? [-3, -2, -1] : [-1, 1, 2];
  };
  const changes = Array.from({ length }, (_, at): Change => ({
    of: at === scaledAt ? 'wanted' : 'pods',
    by: pickRandom(random, amountsAt(at)),
    arrivals: { 1: 0, 2: randomIntBetween(random, 0, 2), 3: Number(at < cachedCount) }[level],
  }));
  return { trouble: troubleAt[level], start: randomIntBetween(random, 5, 7), changes };
}

const net = (changes: readonly Change[], of: Change['of']) =>
  changes.reduce((total, change) => total + (change.of === of ? change.by : 0), 0);
const gap = (changes: readonly Change[]) => net(changes, 'wanted') - net(changes, 'pods');
const created = (changes: readonly Change[]) => Math.max(0, gap(changes));
const seen = ({ trouble, changes }: Round) => changes.filter(({ arrivals }) => trouble !== 'cache' || arrivals > 0);

function answersOf(round: Round): CandidateAnswers {
  const known = seen(round);
  return [
    [
      'closes-the-gap',
      created(known),
      'The controller compares the desired state with the actual state, as it last saw them.',
    ],
    [
      'sees-the-truth',
      created(round.changes),
      'This would be right for the actual state, but the controller can’t see changes that haven’t reached its cache.',
    ],
    [
      'acts-on-news',
      created(known.map(({ of, by, arrivals }) => ({ of, by: by * arrivals, arrivals }))),
      'This counts the notifications that arrived. A controller acts on the state, so missed or duplicate notifications make no difference.',
    ],
    [
      'replaces-deletions',
      created(known.filter(({ of, by }) => of === 'pods' && by < 0)),
      'This only replaces the deleted pods, but the other changes count too.',
    ],
    [
      'only-scales',
      created(known.filter(({ of }) => of === 'wanted')),
      'This only follows the change in how many pods you want, but the controller also counts the pods that exist.',
    ],
    [
      'starts-afresh',
      round.start + net(known, 'wanted'),
      'This is how many pods you want in total, but the controller keeps the pods that already exist.',
    ],
  ];
}
