/** Finds steps by what they are, because their order and their words change with the course. */
import type { Page } from '@playwright/test';
import type { Lesson } from '#content/lessons/lesson.ts';
import type { Ask, Step } from '#content/lessons/step.ts';
import { optionsOfAsk } from '#tests/support/step-options.ts';
import { open } from './app-test.ts';
import { deeperSections, moduleContent } from './course.ts';
import { sectionIsOpen } from './learner.ts';
import { stepIsReady } from './steps.ts';

interface FoundStep {
  /** The address of its section. */
  readonly path: string;
  readonly section: Lesson;
  readonly at: number;
  readonly step: Step;
}

type IsWanted = (step: Step, at: number, section: Lesson) => boolean;

const MODULES = ['5.1', '5.2', '5.3'];
const coreSections = (): readonly Lesson[] => MODULES.flatMap((id) => moduleContent(id).sections);

/** The sections that are not written as texts, with those of the core first. */
export const sectionsInSteps = (): readonly Lesson[] =>
  [...coreSections(), ...MODULES.flatMap(deeperSections)].filter(({ steps }) => steps.every(({ page }) => !page));

export function coreSection(id: string): Lesson {
  const section = coreSections().find((each) => each.id === id);
  if (!section) throw new Error(`The core of the course has no section ${id}.`);
  return section;
}

/** The first main step that passes the test, or else the first extra one. */
export function findStep(isWanted: IsWanted): FoundStep {
  const all = sectionsInSteps().flatMap((section) =>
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

const kindOf = ({ ask }: Step): Ask['kind'] | undefined => ask?.kind;

/** The actions that the course uses. The others are only tried on their samples, without a browser. */
export const usedActions = (): readonly Ask['kind'][] => [
  ...new Set(sectionsInSteps().flatMap(({ steps }) => steps.flatMap((step) => kindOf(step) ?? []))),
];

/** Opens a step with this action, or one that passes this test. A link to the step would show its answer. */
export async function openStep(page: Page, wanted: Ask['kind'] | IsWanted): Promise<Step> {
  const { path, section, at, step } = findStep(typeof wanted === 'string' ? (each) => kindOf(each) === wanted : wanted);
  await open(page, path);
  await sectionIsOpen(page);
  if (at > 0) await goToStep(page, section, at);
  await stepIsReady(page, step);
  await sectionIsOpen(page);
  return step;
}

/** One tap answers such a step, and a miss leaves it open. */
export function hasThreeOptions(step: Step): boolean {
  const options = step.ask && kindOf(step) === 'choose' ? optionsOfAsk(step.ask) : [];
  return options.length === 3 && options.filter(({ isRight }) => isRight).length === 1;
}
