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
  /** Whether the change is to the actual number of pods (`pods`) or to the desired number (`wanted`). */
  readonly of: 'pods' | 'wanted';
  /** The amount of the change, which is negative for a decrease. */
  readonly by: number;
  /**
   * How many times the notification of this change was delivered. With a stale cache, 1 means that the cache has the
   * change, and 0 that it doesn't yet.
   */
  readonly arrivals: number;
}
interface Scenario {
  /** Whether the controller is down, gets unreliable notifications (`news`) or reads a stale cache. */
  readonly trouble: keyof typeof problemDescriptions;
  /** The initial number of pods, both desired and actual. */
  readonly start: number;
  readonly changes: readonly Change[];
}

const problemDescriptions = {
  down: 'Their controller is down during these changes. It then restarts and reads the current state.',
  news: 'These changes happen between two passes of their controller, which then reads the current state.',
  cache: 'These changes happen between two passes of a controller that trusts its cache.',
};
const problemByLevel = { 1: 'down', 2: 'news', 3: 'cache' } as const;

/** Asks how many pods a controller creates after some changes, when it reconciles the desired and the actual state. */
export const reconcileThePods: DrillFamily<WithMistakes<Scenario>> = {
  id: 'reconcile-the-pods',
  title: 'What does this controller do next?',

  draw: (random, level) =>
    sampleWithMistakes(
      random,
      () =>
        sampleUntil(
          () => drawScenario(random, level),
          // The question asks how many pods to create, so the controller mustn't see a surplus.
          (scenario) => computeShortfall(getVisibleChanges(scenario)) >= 0,
        ),
      listAnswers,
    ),

  ask(scenario) {
    const { trouble: problem, start: initialPodCount, changes, mistakes } = scenario;
    // Indexed by a change's `arrivals`.
    const deliveryLabels = problem === 'cache' ? ['delayed', 'in the cache'] : ['lost', 'delivered', 'delivered twice'];
    const formatChange = ({ of, by }: Change, index: number) =>
      of === 'wanted'
        ? `you want ${initialPodCount + sumChanges(changes.slice(0, index + 1), of)}`
        : `${Math.abs(by)} ${by < 0 ? 'deleted' : 'added'}`;
    return {
      kind: 'single',
      prompt: `You want ${initialPodCount} pods, and ${initialPodCount} exist. ${problemDescriptions[problem]} How many pods does it now decide to create?`,
      grid: {
        caption: 'What happens to the pods, in order',
        columns: problem === 'down' ? ['Change'] : ['Change', 'Notification'],
        rows: changes.map((change, index) => ({
          name: `Step ${index + 1}`,
          cells: toGridCells([
            formatChange(change, index),
            ...(problem === 'down' ? [] : [deliveryLabels[change.arrivals] as string]),
          ]),
        })),
      },
      options: buildAnswerOptions(listAnswers(scenario), mistakes),
      ...(problem === 'cache' && { idea: 'A controller acts on the state in its cache, even if that’s out of date' }),
      solution: {
        text: `According to ${problem === 'cache' ? 'its cache' : 'the current state'}, you want ${initialPodCount + sumChanges(getVisibleChanges(scenario), 'wanted')} pods and have ${initialPodCount + sumChanges(getVisibleChanges(scenario), 'pods')}, so the controller creates ${computeShortfall(getVisibleChanges(scenario)) || 'none'}.${problem === 'cache' ? ' It will check again once the cache has caught up.' : ''}`,
      },
    };
  },
};

function drawScenario(random: Random, level: DrillLevel): Scenario {
  const length = level + 1;
  // Exactly one change, the first or the second, is to the desired number of pods.
  const scaleIndex = randomIntBetween(random, 0, 1);
  // At level 3, only this many of the changes have reached the cache.
  const cachedCount = randomIntBetween(random, 2, 3);
  const getPossibleAmounts = (index: number): readonly number[] => {
    if (index === scaleIndex) return [-2, -1, 1, 2];
    // If one of the first two changes affects the actual pods, it can only delete some.
    return index < 2 ? [-3, -2, -1] : [-1, 1, 2];
  };
  const changes = Array.from({ length }, (_, index): Change => ({
    of: index === scaleIndex ? 'wanted' : 'pods',
    by: pickRandom(random, getPossibleAmounts(index)),
    arrivals: { 1: 0, 2: randomIntBetween(random, 0, 2), 3: Number(index < cachedCount) }[level],
  }));
  return { trouble: problemByLevel[level], start: randomIntBetween(random, 5, 7), changes };
}

const sumChanges = (changes: readonly Change[], target: Change['of']) =>
  changes.reduce((total, change) => total + (change.of === target ? change.by : 0), 0);
/** The desired number of pods minus the actual number, which start out equal. Negative if there are too many pods. */
const computeShortfall = (changes: readonly Change[]) => sumChanges(changes, 'wanted') - sumChanges(changes, 'pods');
const countPodsToCreate = (changes: readonly Change[]) => Math.max(0, computeShortfall(changes));
/** Returns the changes that the controller can see. It only misses some if it reads a stale cache. */
const getVisibleChanges = ({ trouble: problem, changes }: Scenario) =>
  changes.filter(({ arrivals }) => problem !== 'cache' || arrivals > 0);

function listAnswers(scenario: Scenario): CandidateAnswers {
  const visibleChanges = getVisibleChanges(scenario);
  return [
    [
      'closes-the-gap',
      countPodsToCreate(visibleChanges),
      'The controller compares the desired state with the actual state, as it last saw them.',
    ],
    [
      'sees-the-truth',
      countPodsToCreate(scenario.changes),
      'This would be right for the actual state, but the controller can’t see changes that haven’t reached its cache.',
    ],
    [
      'acts-on-news',
      countPodsToCreate(visibleChanges.map(({ of, by, arrivals }) => ({ of, by: by * arrivals, arrivals }))),
      'This counts the notifications that arrived. A controller acts on the state, so missed or duplicate notifications make no difference.',
    ],
    [
      'replaces-deletions',
      countPodsToCreate(visibleChanges.filter(({ of, by }) => of === 'pods' && by < 0)),
      'This only replaces the deleted pods, but the other changes count too.',
    ],
    [
      'only-scales',
      countPodsToCreate(visibleChanges.filter(({ of }) => of === 'wanted')),
      'This only follows the change in how many pods you want, but the controller also counts the pods that exist.',
    ],
    [
      'starts-afresh',
      scenario.start + sumChanges(visibleChanges, 'wanted'),
      'This is how many pods you want in total, but the controller keeps the pods that already exist.',
    ],
  ];
}
