import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import { shuffle, type Random } from '#base/random.ts';
import type { WithMistakes } from '../candidate-answers.ts';
import type { PictureOf } from '#content/figures/picture.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillFamily } from '../family.ts';

interface Queue {
  /** Level 1 states the capacity directly, and level 3 describes a stall instead of stating the backlog. */
  readonly level: DrillLevel;
  readonly workers: number;
  /** How long one worker takes for one job. */
  readonly workMs: number;
  /** How long a job took before the stall. It only differs from `workMs` at level 3. */
  readonly usualWorkMs: number;
  readonly arrivalsPerSecond: number;
  /** The number of jobs waiting. */
  readonly backlog: number;
}

/** A wrong way to compute the time until the backlog clears, with the time that it gives. */
interface Mistake {
  readonly id: string;
  readonly seconds: number;
  readonly why: string;
}

const MAX_CLEAR_SECONDS = 600;
/** A longer time wouldn't be a tempting wrong answer. */
const MAX_MISTAKE_SECONDS = 3600;

/** Asks how long a job queue takes to empty while new jobs keep arriving. */
export const clearTheBacklog: DrillFamily<WithMistakes<Queue>> = {
  id: 'clear-the-backlog',
  title: 'When will this backlog clear?',

  // "It never clears" is always offered, along with two times. The correct answer is equally often "never", the shorter
  // time or the longer time.
  draw(random, level) {
    const correctAnswer = pickRandom(random, ['never', 'shorter', 'longer'] as const);
    const mistakeCount = correctAnswer === 'never' ? 2 : 1;
    return sampleUntil(
      () => {
        const queue = drawQueue(random, level, correctAnswer === 'never');
        const candidates = listMistakes(queue).filter(({ seconds }) =>
          correctAnswer === 'shorter' ? seconds > computeSecondsToClear(queue) : seconds < computeSecondsToClear(queue),
        );
        const pickedMistakes = shuffle(candidates, random).slice(0, mistakeCount);
        return { ...queue, mistakes: pickedMistakes.map(({ id }) => id) };
      },
      (queue) => queue.mistakes.length === mistakeCount && hasRoundFigures(queue),
    );
  },

  ask(queue) {
    const seconds = computeSecondsToClear(queue);
    const doesClear = Number.isFinite(seconds);
    const correctTimeOption = {
      id: 'spare-capacity',
      text: formatSeconds(seconds),
      isRight: true,
      why: 'Only the spare capacity, which is what’s left after new jobs, shortens the queue.',
    };
    const mistakeOptions = listMistakes(queue)
      .filter(({ id }) => queue.mistakes.includes(id))
      .map((mistake) => ({ id: mistake.id, text: formatSeconds(mistake.seconds), isRight: false, why: mistake.why }));
    return {
      kind: 'single',
      text: `${describeBacklog(queue)} New jobs keep arriving at a steady rate, and none are dropped.`,
      prompt: 'How long until the backlog clears?',
      picture: buildPicture(queue),
      options: [
        ...(doesClear ? [correctTimeOption] : []),
        ...mistakeOptions,
        { id: 'never-clears', text: 'It never clears', isRight: !doesClear, why: explainNeverOption(queue) },
      ],
      solution: { text: describeSolution(queue) },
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
      // At level 3, the backlog comes from a stall of 30 to 180 seconds.
      level === 3 ? arrivalsPerSecond * 30 * randomIntBetween(random, 1, 6) : 600 * randomIntBetween(random, 2, 20),
  };
}

/** In jobs per second. */
const computeCapacity = ({ workers, workMs }: Queue): number => (workers * 1000) / workMs;
const computeStallSeconds = ({ backlog, arrivalsPerSecond }: Queue): number => backlog / arrivalsPerSecond;

/** Returns `Infinity` unless the capacity exceeds the arrival rate. */
const computeSecondsToClear = (queue: Queue, capacity = computeCapacity(queue)): number =>
  queue.backlog / Math.max(0, capacity - queue.arrivalsPerSecond);

/**
 * Whether the arrival rate is a whole number, and the backlog clears either never or in a whole number of seconds up to
 * `MAX_CLEAR_SECONDS`.
 */
function hasRoundFigures(queue: Queue): boolean {
  const seconds = computeSecondsToClear(queue);
  const isRound = seconds === Infinity || (Number.isInteger(seconds) && seconds <= MAX_CLEAR_SECONDS);
  return isRound && Number.isInteger(queue.arrivalsPerSecond);
}

/**
 * Lists the mistakes available at this level that give a whole number of seconds, up to `MAX_MISTAKE_SECONDS`, and
 * differ from the correct answer and from each other.
 */
function listMistakes(queue: Queue): readonly Mistake[] {
  const { level, workers, workMs, usualWorkMs, arrivalsPerSecond, backlog } = queue;
  const capacity = computeCapacity(queue);
  const basicMistakes: readonly Mistake[] = [
    {
      id: 'ignores-arrivals',
      seconds: backlog / capacity,
      why: `This divides by the full capacity of ${capacity} jobs a second, but ${arrivalsPerSecond} new jobs also join the queue every second.`,
    },
    {
      id: 'as-long-as-it-grew',
      seconds: computeStallSeconds(queue),
      why: `That’s how long ${formatNumber(backlog)} jobs take to arrive. How fast a backlog shrinks depends on the spare capacity.`,
    },
  ];
  const workerMistakes: readonly Mistake[] = [
    {
      id: 'workers-are-the-capacity',
      seconds: computeSecondsToClear(queue, workers),
      why: `This assumes that ${workers} workers finish ${workers} jobs a second. But each job takes ${formatWorkTime(workMs)}, so they finish ${capacity} a second.`,
    },
    {
      id: 'one-at-a-time',
      seconds: (backlog * workMs) / 1000,
      why: `One worker would need that long just for the jobs already waiting. But there are ${workers} workers running in parallel, and new jobs keep arriving.`,
    },
    {
      id: 'usual-capacity',
      seconds: computeSecondsToClear(queue, computeCapacity({ ...queue, workMs: usualWorkMs })),
      why: `This uses the capacity from before the stall. A job now takes ${formatWorkTime(workMs)}, so the workers finish only ${capacity} a second.`,
    },
  ];
  return [...basicMistakes, ...(level > 1 ? workerMistakes : [])].filter(
    ({ seconds }, index, mistakes) =>
      Number.isInteger(seconds) &&
      seconds <= MAX_MISTAKE_SECONDS &&
      seconds !== computeSecondsToClear(queue) &&
      mistakes.findIndex((other) => other.seconds === seconds) === index,
  );
}

function explainNeverOption(queue: Queue): string {
  const { level, workers, arrivalsPerSecond } = queue;
  const capacity = computeCapacity(queue);
  const capacityText = `The ${level > 1 ? `${workers} ` : ''}workers finish ${capacity} jobs a second`;
  if (capacity > arrivalsPerSecond) {
    return `${capacityText} and only ${arrivalsPerSecond} arrive, so the queue does shrink.`;
  }
  const outcome = capacity === arrivalsPerSecond ? 'stays the same length' : 'keeps growing';
  return `${capacityText} while ${arrivalsPerSecond} arrive, so the queue ${outcome}.`;
}

function describeBacklog(queue: Queue): string {
  if (queue.level < 3) return `After a stall, ${formatNumber(queue.backlog)} jobs are waiting in a queue.`;
  return `A queue’s workers stalled for ${computeStallSeconds(queue)} seconds. Now they’re running again, but each job takes longer than before.`;
}

function describeSolution(queue: Queue): string {
  const { level, workers, workMs, arrivalsPerSecond, backlog } = queue;
  const capacity = computeCapacity(queue);
  const spareCapacity = capacity - arrivalsPerSecond;
  return [
    level === 3 &&
      `The stall left ${computeStallSeconds(queue)} × ${arrivalsPerSecond} = ${formatNumber(backlog)} jobs waiting.`,
    level > 1 && `The capacity is ${workers} workers ÷ ${workMs / 1000} s = ${capacity} jobs a second.`,
    spareCapacity > 0
      ? `The spare capacity is ${capacity} − ${arrivalsPerSecond} = ${spareCapacity} jobs a second, so clearing the backlog takes ${formatNumber(backlog)} ÷ ${spareCapacity} = ${formatSeconds(backlog / spareCapacity)}.`
      : 'New jobs use up all the capacity, so the backlog won’t shrink until fewer jobs arrive or the capacity grows.',
  ]
    .filter(Boolean)
    .join(' ');
}

function buildPicture(queue: Queue): PictureOf<'network'> {
  const { level, workers, workMs, usualWorkMs, arrivalsPerSecond, backlog } = queue;
  const workerNote = {
    1: `can finish ${computeCapacity(queue)} a second`,
    2: `take ${formatWorkTime(workMs)} a job`,
    3: `took ${formatWorkTime(usualWorkMs)} a job, now ${formatWorkTime(workMs)}`,
  }[level];
  return {
    kind: 'network',
    meaning: `${arrivalsPerSecond} jobs join the queue every second. The workers ${workerNote}.`,
    ...(level > 1 && { caption: `Each of the ${workers} workers runs one job at a time` }),
    nodes: [
      { id: 'jobs', label: 'Jobs', note: `${arrivalsPerSecond} arrive a second` },
      { id: 'queue', label: 'Queue', state: 'filled', ...(level < 3 && { note: `${formatNumber(backlog)} waiting` }) },
      { id: 'workers', label: 'Workers', note: workerNote },
    ],
    wires: [
      { from: 'jobs', to: 'queue', hasArrow: true },
      { from: 'queue', to: 'workers', hasArrow: true },
    ],
  };
}

const formatNumber = (number: number): string => number.toLocaleString('en');
const formatSeconds = (seconds: number): string => `${formatNumber(seconds)} seconds`;
const formatWorkTime = (workMs: number): string => (workMs < 1000 ? `${workMs} ms` : `${workMs / 1000} s`);
