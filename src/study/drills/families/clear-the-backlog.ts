import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import { shuffle, type Random } from '#base/random.ts';
import type { WithMistakes } from '../candidate-answers.ts';
import type { PictureOf } from '#content/figures/picture.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillFamily } from '../family.ts';

interface Queue {
  /** The first level gives the capacity away, and the last one asks about a stall instead of naming the backlog. */
  readonly level: DrillLevel;
  readonly workers: number;
  readonly workMs: number;
  /** What a job took before the stall. It differs from `workMs` only at the last level. */
  readonly usualWorkMs: number;
  readonly arrivalsPerSecond: number;
  readonly backlog: number;
}

interface Mistake {
  readonly id: string;
  readonly seconds: number;
  readonly why: string;
}

const LONGEST_SECONDS = 600;
/** Nobody would be tempted by a longer time. */
const LONGEST_MISTAKE_SECONDS = 3600;

export const clearTheBacklog: DrillFamily<WithMistakes<Queue>> = {
  id: 'clear-the-backlog',
  title: 'When will this backlog clear?',

  // "Never" is always offered, and it is right as often as the shorter and the longer of the two times.
  draw(random, level) {
    const right = pickRandom(random, ['never', 'shorter', 'longer'] as const);
    const wanted = right === 'never' ? 2 : 1;
    return sampleUntil(
      () => {
        const queue = drawQueue(random, level, right === 'never');
        const fitting = mistakesOf(queue).filter(({ seconds }) =>
          right === 'shorter' ? seconds > secondsToClear(queue) : seconds < secondsToClear(queue),
        );
        const picked = shuffle(fitting, random).slice(0, wanted);
        return { ...queue, mistakes: picked.map(({ id }) => id) };
      },
      (queue) => queue.mistakes.length === wanted && hasRoundFigures(queue),
    );
  },

  ask(queue) {
    const seconds = secondsToClear(queue);
    const clears = Number.isFinite(seconds);
    const spare = {
      id: 'spare-capacity',
      text: secondsText(seconds),
      isRight: true,
      why: 'Only the spare capacity, which is what’s left after new jobs, shortens the queue.',
    };
    const mistakes = mistakesOf(queue)
      .filter(({ id }) => queue.mistakes.includes(id))
      .map((mistake) => ({ id: mistake.id, text: secondsText(mistake.seconds), isRight: false, why: mistake.why }));
    return {
      kind: 'single',
      text: `${storyOf(queue)} New jobs keep arriving at a steady rate, and none are dropped.`,
      prompt: 'How long until the backlog clears?',
      picture: pictureOf(queue),
      options: [
        ...(clears ? [spare] : []),
        ...mistakes,
        { id: 'never-clears', text: 'It never clears', isRight: !clears, why: whyNever(queue) },
      ],
      solution: { text: solutionOf(queue) },
    };
  },
};

function drawQueue(random: Random, level: DrillLevel, isOverloaded: boolean): Queue {
  const capacity = pickRandom(random, [20, 40, 50, 60, 80, 100, 120, 150, 200, 300, 400]);
  const workMs = pickRandom(random, [100, 200, 500, 2000]);
  const loadPercent = pickRandom(random, isOverloaded ? [100, 120, 125, 150] : [20, 25, 40, 60, 75, 80, 90]);
  const arrivalsPerSecond = (capacity * loadPercent) / 100;
  return {
    level,
    workers: (capacity * workMs) / 1000,
    workMs,
    usualWorkMs: level === 3 ? workMs / 2 : workMs,
    arrivalsPerSecond,
    backlog:
      level === 3 ? arrivalsPerSecond * 30 * randomIntBetween(random, 1, 6) : 600 * randomIntBetween(random, 2, 20),
  };
}

const capacityOf = ({ workers, workMs }: Queue): number => (workers * 1000) / workMs;
const stallSecondsOf = ({ backlog, arrivalsPerSecond }: Queue): number => backlog / arrivalsPerSecond;

/** `Infinity` if the capacity is not above the arrivals. */
const secondsToClear = (queue: Queue, capacity = capacityOf(queue)): number =>
  queue.backlog / Math.max(0, capacity - queue.arrivalsPerSecond);

function hasRoundFigures(queue: Queue): boolean {
  const seconds = secondsToClear(queue);
  const isRound = seconds === Infinity || (Number.isInteger(seconds) && seconds <= LONGEST_SECONDS);
  return isRound && Number.isInteger(queue.arrivalsPerSecond);
}

/** The mistakes that this level allows, as far as they lead to whole seconds and to a time of their own. */
function mistakesOf(queue: Queue): readonly Mistake[] {
  const { level, workers, workMs, usualWorkMs, arrivalsPerSecond, backlog } = queue;
  const capacity = capacityOf(queue);
  const atEveryLevel: readonly Mistake[] = [
    {
      id: 'ignores-arrivals',
      seconds: backlog / capacity,
      why: `This divides by the full capacity of ${capacity} jobs a second, but ${arrivalsPerSecond} new jobs also join the queue every second.`,
    },
    {
      id: 'as-long-as-it-grew',
      seconds: stallSecondsOf(queue),
      why: `That’s how long ${numberText(backlog)} jobs take to arrive. How fast a backlog shrinks depends on the spare capacity.`,
    },
  ];
  const aboutWorkers: readonly Mistake[] = [
    {
      id: 'workers-are-the-capacity',
      seconds: secondsToClear(queue, workers),
      why: `This assumes that ${workers} workers finish ${workers} jobs a second. But each job takes ${workText(workMs)}, so they finish ${capacity} a second.`,
    },
    {
      id: 'one-at-a-time',
      seconds: (backlog * workMs) / 1000,
      why: `One worker would need that long just for the jobs already waiting. But there are ${workers} workers running in parallel, and new jobs keep arriving.`,
    },
    {
      id: 'usual-capacity',
      seconds: secondsToClear(queue, capacityOf({ ...queue, workMs: usualWorkMs })),
      why: `This uses the capacity from before the stall. A job now takes ${workText(workMs)}, so the workers finish only ${capacity} a second.`,
    },
  ];
  return [...atEveryLevel, ...(level > 1 ? aboutWorkers : [])].filter(
    ({ seconds }, at, all) =>
      Number.isInteger(seconds) &&
      seconds <= LONGEST_MISTAKE_SECONDS &&
      seconds !== secondsToClear(queue) &&
      all.findIndex((other) => other.seconds === seconds) === at,
  );
}

function whyNever(queue: Queue): string {
  const { level, workers, arrivalsPerSecond } = queue;
  const capacity = capacityOf(queue);
  const rates = `The ${level > 1 ? `${workers} ` : ''}workers finish ${capacity} jobs a second`;
  if (capacity > arrivalsPerSecond) return `${rates} and only ${arrivalsPerSecond} arrive, so the queue does shrink.`;
  const outcome = capacity === arrivalsPerSecond ? 'stays the same length' : 'keeps growing';
  return `${rates} while ${arrivalsPerSecond} arrive, so the queue ${outcome}.`;
}

function storyOf(queue: Queue): string {
  if (queue.level < 3) return `After a stall, ${numberText(queue.backlog)} jobs are waiting in a queue.`;
  return `A queue’s workers stalled for ${stallSecondsOf(queue)} seconds. Now they’re running again, but each job takes longer than before.`;
}

function solutionOf(queue: Queue): string {
  const { level, workers, workMs, arrivalsPerSecond, backlog } = queue;
  const capacity = capacityOf(queue);
  const spare = capacity - arrivalsPerSecond;
  return [
    level === 3 &&
      `The stall left ${stallSecondsOf(queue)} × ${arrivalsPerSecond} = ${numberText(backlog)} jobs waiting.`,
    level > 1 && `The capacity is ${workers} workers ÷ ${workMs / 1000} s = ${capacity} jobs a second.`,
    spare > 0
      ? `The spare capacity is ${capacity} − ${arrivalsPerSecond} = ${spare} jobs a second, so clearing the backlog takes ${numberText(backlog)} ÷ ${spare} = ${secondsText(backlog / spare)}.`
      : 'New jobs use up all the capacity, so the backlog won’t shrink until fewer jobs arrive or the capacity grows.',
  ]
    .filter(Boolean)
    .join(' ');
}

function pictureOf(queue: Queue): PictureOf<'network'> {
  const { level, workers, workMs, usualWorkMs, arrivalsPerSecond, backlog } = queue;
  const work = {
    1: `can finish ${capacityOf(queue)} a second`,
    2: `take ${workText(workMs)} a job`,
    3: `took ${workText(usualWorkMs)} a job, now ${workText(workMs)}`,
  }[level];
  return {
    kind: 'network',
    meaning: `${arrivalsPerSecond} jobs join the queue every second. The workers ${work}.`,
    ...(level > 1 && { caption: `Each of the ${workers} workers runs one job at a time` }),
    nodes: [
      { id: 'jobs', label: 'Jobs', note: `${arrivalsPerSecond} arrive a second` },
      { id: 'queue', label: 'Queue', state: 'filled', ...(level < 3 && { note: `${numberText(backlog)} waiting` }) },
      { id: 'workers', label: 'Workers', note: work },
    ],
    wires: [
      { from: 'jobs', to: 'queue', hasArrow: true },
      { from: 'queue', to: 'workers', hasArrow: true },
    ],
  };
}

const numberText = (number: number): string => number.toLocaleString('en');
const secondsText = (seconds: number): string => `${numberText(seconds)} seconds`;
const workText = (workMs: number): string => (workMs < 1000 ? `${workMs} ms` : `${workMs / 1000} s`);
