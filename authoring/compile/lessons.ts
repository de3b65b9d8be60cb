/**
 * Compiles both section formats (steps, and text screens) into the single lesson format that the app uses. Every step
 * gets a screen number, which is saved as part of the learner's reading position.
 */
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts';
import { openingCaseToBlocks, OPENING_CASE_ID } from '#content/lessons/opening-case.ts';
import type { Guess, Section, SectionScreen } from '#content/lessons/section.ts';
import { splitPrompt } from '#content/questions/split-prompt.ts';
import type { Step } from '#content/lessons/step.ts';
import type { Module } from '#content/track.ts';
import { getActionAuthoring } from '../actions.ts';
import { listMainSteps } from '../main-steps.ts';

export function compileLesson(section: Section, module: Pick<Module, 'openingCase' | 'sections'>): Lesson {
  const { steps: sourceSteps, extra, guess, screens, savedScreens, ...rest } = section;
  const steps = sourceSteps
    ? assignScreenNumbers(sourceSteps)
    : [
        ...(guess ? [guessToStep(guess, section)] : []),
        ...screensToSteps([...buildOpeningCaseScreens(section, module), ...screens]),
      ];
  return {
    ...rest,
    steps,
    mainSteps: sourceSteps ? listMainSteps(section).length : steps.length,
    ...(extra && { extraTitle: extra.title }),
    // `savedScreens` is the number of screens that the released section had, if it has since been restructured.
    cardsScreen: (savedScreens ?? Math.max(...steps.map(({ screen }) => screen))) + 1,
  };
}

/**
 * A step without a screen number inherits the previous step's, or else that of the first numbered step. If no step is
 * numbered, the index is used.
 */
function assignScreenNumbers(steps: readonly Step[]): readonly LessonStep[] {
  let lastScreen = steps.find(({ screen }) => screen !== undefined)?.screen;
  return steps.map((step, index) => {
    lastScreen = step.screen ?? lastScreen;
    return { ...step, screen: lastScreen ?? index };
  });
}

/**
 * Turns the question that opens a text section into a `choose` step. A step explains its correct answer in its own
 * `why`, so that explanation moves from the option to the step. The wrong options keep their explanations.
 */
function guessToStep({ prompt, options }: Guess, { drawing }: Section): LessonStep {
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

/**
 * Numbers the screens from 1, in a way that keeps saved reading positions valid. An inserted screen shares the previous
 * screen's number, and `savedAs` lets the screen after a removed one keep its old number.
 */
function screensToSteps(screens: readonly SectionScreen[]): readonly LessonStep[] {
  let screenNumber = 0;
  return screens.map(({ id, isInserted, savedAs: releasedNumber, replaces, drawing, ...page }) => {
    screenNumber = releasedNumber ?? screenNumber + (isInserted ? 0 : 1);
    return { id, screen: screenNumber, replaces, drawing, page };
  });
}

/**
 * If a module starts with a text section, an opening case with frames becomes that section's first screen, so that
 * search, printing and bookmarks treat it like any other screen. A case without frames is short enough to go above the
 * first screen.
 */
function buildOpeningCaseScreens(
  { id }: Section,
  { openingCase, sections }: Pick<Module, 'openingCase' | 'sections'>,
): readonly SectionScreen[] {
  if (!openingCase?.frames || id !== sections[0]) return [];
  return [
    { id: OPENING_CASE_ID, title: openingCase.title, isInserted: true, blocks: openingCaseToBlocks(openingCase) },
  ];
}

/** Adds each action's precomputed data to its step, such as the solution moves that the app shows without a search. */
export const addStepSolutions = (section: Section): Section =>
  section.steps ? { ...section, steps: section.steps.map(addStepSolution) } : section;

function addStepSolution(step: Step): Step {
  const ask = step.ask && getActionAuthoring(step.ask).addSolution?.(step.ask);
  return ask ? { ...step, ask } : step;
}
