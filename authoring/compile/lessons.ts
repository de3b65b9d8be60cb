/** Turns both forms in which a section can be written into the one that the app knows. */
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts';
import { openingCaseToBlocks, OPENING_CASE_ID } from '#content/lessons/opening-case.ts';
import type { Guess, Section, SectionScreen } from '#content/lessons/section.ts';
import { splitPrompt } from '#content/questions/split-prompt.ts';
import type { Step } from '#content/lessons/step.ts';
import type { Module } from '#content/track.ts';
import { getActionAuthoring } from '../actions.ts';
import { listMainSteps } from '../main-steps.ts';

export function compileLesson(section: Section, module: Pick<Module, 'openingCase' | 'sections'>): Lesson {
  const { steps: written, extra, guess, screens, savedScreens, ...rest } = section;
  const steps = written
    ? numbered(written)
    : [
        ...(guess ? [stepOfGuess(guess, section)] : []),
        ...stepsOfScreens([...caseScreens(section, module), ...screens]),
      ];
  return {
    ...rest,
    steps,
    mainSteps: written ? listMainSteps(section).length : steps.length,
    ...(extra && { extraTitle: extra.title }),
    cardsScreen: (savedScreens ?? Math.max(...steps.map(({ screen }) => screen))) + 1,
  };
}

/** A step without a number takes that of the step before it, or else of the first step that has one. */
function numbered(steps: readonly Step[]): readonly LessonStep[] {
  let last = steps.find(({ screen }) => screen !== undefined)?.screen;
  return steps.map((step, index) => {
    last = step.screen ?? last;
    return { ...step, screen: last ?? index };
  });
}

function stepOfGuess({ prompt, options }: Guess, { drawing }: Section): LessonStep {
  const { facts: text, question } = splitPrompt(prompt);
  return {
    id: 'guess',
    screen: 0,
    isGuess: true,
    drawing,
    text,
    ask: {
      kind: 'choose',
      prompt: question,
      options: options.map(({ why, ...option }) => (option.isRight ? option : { ...option, why })),
    },
    why: options.find(({ isRight }) => isRight)?.why,
  };
}

/** An inserted screen shares the number before it, because places that were saved without it have to keep their meaning. */
function stepsOfScreens(screens: readonly SectionScreen[]): readonly LessonStep[] {
  let screen = 0;
  return screens.map(({ id, isInserted, savedAs, replaces, drawing, ...page }) => {
    screen = savedAs ?? screen + (isInserted ? 0 : 1);
    return { id, screen, replaces, drawing, page };
  });
}

/**
 * A case in frames becomes the first screen of a module that begins with a text, so that the search, a printout and a
 * bookmark treat it like any other. A case without frames is short enough to stand above the first screen.
 */
function caseScreens(
  { id }: Section,
  { openingCase, sections }: Pick<Module, 'openingCase' | 'sections'>,
): readonly SectionScreen[] {
  if (!openingCase?.frames || id !== sections[0]) return [];
  return [
    { id: OPENING_CASE_ID, title: openingCase.title, isInserted: true, blocks: openingCaseToBlocks(openingCase) },
  ];
}

/** Adds to each step what its action works out ahead, such as the moves that pages show without searching. */
export const addStepSolutions = (section: Section): Section =>
  section.steps ? { ...section, steps: section.steps.map(solved) } : section;

function solved(step: Step): Step {
  const ask = step.ask && getActionAuthoring(step.ask).addSolution?.(step.ask);
  return ask ? { ...step, ask } : step;
}
