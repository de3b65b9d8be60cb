import { moveReferringOptionsLast } from '#study/assessment/last-options.ts';
import { hashText, createRandom, shuffle } from '#base/random.ts';
import { getActionAuthoring } from '../actions.ts';
import type { Course } from '../course.ts';
import type { OutageFile } from '#authoring/legacy-formats/outage-file.ts';
import type { Figure } from '#content/figures/figure.ts';
import type { Puzzle, Round } from '#content/puzzles/puzzle.ts';
import type { Section } from '#content/lessons/section.ts';
import type { Step } from '#content/lessons/step.ts';
import { memoiseByObject } from '../memoise.ts';
import { shuffleQuestionOptions } from './shuffle-options.ts';

/**
 * Shuffles the options of all guesses, predictions and the opening question, using their ids as the seed. Authors tend
 * to write the right option second, and learners would soon notice. Because this happens when the course is compiled,
 * everybody sees the same order, on every visit and on paper. An option that refers to the others stays last.
 */
export function shuffleCourseOptions(course: Course): Course {
  const track = course.track.value;
  return {
    ...course,
    track: { ...course.track, value: { ...track, hook: track.hook && shuffleQuestionOptions(track.hook, track.id) } },
    modules: course.modules.map((module) => ({
      ...module,
      sections: module.sections.map((section) => ({ ...section, value: sectionShuffled(section.value) })),
      deeper: module.deeper.map((section) => ({ ...section, value: sectionShuffled(section.value) })),
    })),
    puzzles: course.puzzles.map((puzzle) => ({ ...puzzle, value: puzzleShuffled(puzzle.value) })),
    outages: course.outages.map((outage) => ({ ...outage, value: outageShuffled(outage.value) })),
    whatIfs: course.whatIfs.map((whatIf) => ({
      ...whatIf,
      value: { ...whatIf.value, options: moveReferringOptionsLast(whatIf.value.options) },
    })),
  };
}

const sectionShuffled = memoiseByObject((section: Section): Section => ({
  ...section,
  ...(section.guess && { guess: shuffleQuestionOptions(section.guess, `${section.id}:guess`) }),
  ...(section.steps && { steps: section.steps.map((step) => stepShuffled(step, `${section.id}:${step.id}`)) }),
  screens: section.screens.map((screen) => ({
    ...screen,
    blocks: screen.blocks.map((block) => {
      const seed = `${section.id}:${block.id}`;
      if (block.kind === 'figure') return withShuffledPrediction(block, seed);
      if (block.kind !== 'record' || block.ask === undefined) return block;
      return { ...block, ask: shuffleQuestionOptions(block.ask, seed) };
    }),
  })),
}));

function stepShuffled(step: Step, seed: string): Step {
  const ask = step.ask && getActionAuthoring(step.ask).shuffled?.(step.ask, seed);
  return ask ? { ...step, ask } : step;
}

function outageShuffled(outage: OutageFile): OutageFile {
  const causeSeed = `${outage.id}:cause`;
  const remedySeed = `${outage.id}:remedy`;
  if ('frames' in outage) {
    return {
      ...outage,
      cause: shuffleQuestionOptions(outage.cause, causeSeed),
      remedy: shuffleQuestionOptions(outage.remedy, remedySeed),
    };
  }
  return {
    ...outage,
    diagnosis: outage.diagnosis && shuffleQuestionOptions(outage.diagnosis, causeSeed),
    remedy: shuffleQuestionOptions(outage.remedy, remedySeed),
  };
}

const puzzleShuffled = (puzzle: Puzzle): Puzzle => ({
  ...puzzle,
  rounds: puzzle.rounds.map((round) => roundShuffled(round, `${puzzle.id}:${round.id}`)),
  ...(puzzle.repair?.choices && {
    repair: {
      ...puzzle.repair,
      choices: moveReferringOptionsLast(shuffle(puzzle.repair.choices, createRandom(hashText(`${puzzle.id}:repair`)))),
    },
  }),
});

const roundShuffled = (round: Round, seed: string): Round => ({
  ...withShuffledPrediction(round, seed),
  ...(round.claim && {
    claim: { ...round.claim, rules: [...shuffle(round.claim.rules, createRandom(hashText(`${seed}:claim`)))] },
  }),
});

const withShuffledPrediction = <Asking extends Pick<Figure, 'prediction'>>(asking: Asking, seed: string): Asking => ({
  ...asking,
  prediction: shuffleQuestionOptions(asking.prediction, seed),
});
