/** Finds steps by what they are, because their order and their words change with the course. */
import type { Page } from '@playwright/test';
import type { Lesson } from '#content/lessons/lesson.ts';
import type { StepAction, Step } from '#content/lessons/step.ts';
import { listAskOptions } from '#tests/support/step-options.ts';
import { open } from './app-test.ts';
import { readDeeperSections, readModuleContent } from './course.ts';
import { waitForSection } from './learner.ts';
import { waitForStepReady } from './steps.ts';

interface FoundStep {
  /** The address of its section. */
  readonly path: string;
  readonly section: Lesson;
  readonly at: number;
  readonly step: Step;
}

type IsWanted = (step: Step, at: number, section: Lesson) => boolean;

const MODULES = ['5.1', '5.2', '5.3'];
const coreSections = (): readonly Lesson[] => MODULES.flatMap((id) => readModuleContent(id).sections);

/** The sections that are not written as texts, with those of the core first. */
export const readStepSections = (): readonly Lesson[] =>
  [...coreSections(), ...MODULES.flatMap(readDeeperSections)].filter(({ steps }) => steps.every(({ page }) => !page));

export function readCoreSection(id: string): Lesson {
  const section = coreSections().find((each) => each.id === id);
  if (!section) throw new Error(`The core of the course has no section ${id}.`);
  return section;
}

/** The first main step that passes the test, or else the first extra one. */
export function findStep(isWanted: IsWanted): FoundStep {
  const all = readStepSections().flatMap((section) =>
    section.steps.flatMap((step, at) =>
      isWanted(step, at, section) ? { path: `learn/${section.module}/${section.id}/`, section, at, step } : [],
    ),
  );
  const found = all.find(({ section, at }) => at < section.mainSteps) ?? all[0];
  if (!found) throw new Error(`The course has no step for ${String(isWanted)}.`);
  return found;
}

/** Goes to a step of the open section by its bead. Unlike a tap, this leaves the focus to the app. */
export async function goToStep(page: Page, { mainSteps }: Lesson, at: number): Promise<void> {
  const isExtra = at >= mainSteps;
  const otherRow = page.getByRole('button', { name: `Go to ${isExtra ? 'optional' : 'main'} steps` });
  if ((await otherRow.count()) > 0) await otherRow.dispatchEvent('click');
  const name = isExtra ? `Go to optional step ${at - mainSteps + 1}` : `Go to step ${at + 1}`;
  await page.getByRole('button', { name, exact: true }).dispatchEvent('click');
}

const kindOf = ({ ask }: Step): StepAction['kind'] | undefined => ask?.kind;

/** The actions that the course uses. The others are only tried on their samples, without a browser. */
export const listUsedActions = (): readonly StepAction['kind'][] => [
  ...new Set(readStepSections().flatMap(({ steps }) => steps.flatMap((step) => kindOf(step) ?? []))),
];

/** Opens a step with this action, or one that passes this test. A link to the step would show its answer. */
export async function openStep(page: Page, wanted: StepAction['kind'] | IsWanted): Promise<Step> {
  const { path, section, at, step } = findStep(typeof wanted === 'string' ? (each) => kindOf(each) === wanted : wanted);
  await open(page, path);
  await waitForSection(page);
  if (at > 0) await goToStep(page, section, at);
  await waitForStepReady(page, step);
  await waitForSection(page);
  return step;
}

/** One tap answers such a step, and a miss leaves it open. */
export function hasThreeOptions(step: Step): boolean {
  const options = step.ask && kindOf(step) === 'choose' ? listAskOptions(step.ask) : [];
  return options.length === 3 && options.filter(({ isRight }) => isRight).length === 1;
}
