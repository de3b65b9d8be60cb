/** Finds and opens steps by their properties, because their order and wording change as the course is edited. */
import type { Page } from '@playwright/test';
import type { Lesson } from '#content/lessons/lesson.ts';
import type { StepAction, Step } from '#content/lessons/step.ts';
import { listAskOptions } from '#tests/support/step-options.ts';
import { open } from './app-test.ts';
import { readDeeperSections, readModuleContent } from './course.ts';
import { waitForSection } from './learner.ts';
import { waitForStepReady } from './steps.ts';

interface StepLocation {
  /** The URL path of the step's section. */
  readonly path: string;
  readonly section: Lesson;
  /** The step's index in `section.steps`. */
  readonly index: number;
  readonly step: Step;
}

type StepPredicate = (step: Step, index: number, section: Lesson) => boolean;

const MODULE_IDS = ['5.1', '5.2', '5.3'];
const readCoreSections = (): readonly Lesson[] => MODULE_IDS.flatMap((id) => readModuleContent(id).sections);

/** Returns the sections that consist of steps rather than an article, with the core sections first. */
export const readStepSections = (): readonly Lesson[] =>
  [...readCoreSections(), ...MODULE_IDS.flatMap(readDeeperSections)].filter(({ steps }) =>
    steps.every(({ page }) => !page),
  );

export function readCoreSection(id: string): Lesson {
  const section = readCoreSections().find((candidate) => candidate.id === id);
  if (!section) throw new Error(`The core of the course has no section ${id}.`);
  return section;
}

/** Returns the first main step that matches or, failing that, the first extra step that does. */
export function findStep(isMatch: StepPredicate): StepLocation {
  const matches = readStepSections().flatMap((section) =>
    section.steps.flatMap((step, index) =>
      isMatch(step, index, section) ? { path: `learn/${section.module}/${section.id}/`, section, index, step } : [],
    ),
  );
  const match = matches.find(({ section, index }) => index < section.mainSteps) ?? matches[0];
  if (!match) throw new Error(`The course has no step for ${String(isMatch)}.`);
  return match;
}

/**
 * Goes to a step of the open section through its button in the progress bar. It dispatches the click instead of
 * tapping, so that the app alone decides where focus goes.
 */
export async function goToStep(page: Page, { mainSteps }: Lesson, index: number): Promise<void> {
  const isExtra = index >= mainSteps;
  const switchRowButton = page.getByRole('button', { name: isExtra ? /^Go to \d+ optional/ : /^Go to \d+ main/ });
  if ((await switchRowButton.count()) > 0) await switchRowButton.dispatchEvent('click');
  const name = isExtra ? `Go to optional step ${index - mainSteps + 1}` : `Go to step ${index + 1}`;
  await page.getByRole('button', { name, exact: true }).dispatchEvent('click');
}

const getActionKind = ({ ask }: Step): StepAction['kind'] | undefined => ask?.kind;

/**
 * Returns the kinds of action that the course uses. The others are only tested with their samples, outside the browser.
 */
export const listUsedActions = (): readonly StepAction['kind'][] => [
  ...new Set(readStepSections().flatMap(({ steps }) => steps.flatMap((step) => getActionKind(step) ?? []))),
];

/**
 * Opens a step that has this kind of action, or that matches this predicate. It goes through the section, because a
 * direct link to the step would reveal the answer.
 */
export async function openStep(page: Page, kindOrPredicate: StepAction['kind'] | StepPredicate): Promise<Step> {
  const { path, section, index, step } = findStep(
    typeof kindOrPredicate === 'string' ? (candidate) => getActionKind(candidate) === kindOrPredicate : kindOrPredicate,
  );
  await open(page, path);
  await waitForSection(page);
  if (index > 0) await goToStep(page, section, index);
  await waitForStepReady(page, step);
  await waitForSection(page);
  return step;
}

/**
 * Whether the step has three options, exactly one of which is correct. One tap answers such a step, and a miss leaves
 * it open.
 */
export function hasThreeOptions(step: Step): boolean {
  const options = step.ask && getActionKind(step) === 'choose' ? listAskOptions(step.ask) : [];
  return options.length === 3 && options.filter(({ isRight }) => isRight).length === 1;
}
