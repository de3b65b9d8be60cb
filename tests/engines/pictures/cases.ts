/**
 * Lists the steps and claims in the built course as test cases, each with the kinds of element that its picture
 * contains.
 */
import { getActionRules } from '#content/actions/actions.ts';
import type { LessonStep } from '#content/lessons/lesson.ts';
import type { StepPicture } from '#content/figures/picture.ts';
import { buildOpeningPicture, listPictureStates } from '#content/lessons/step-pictures.ts';
import type { Step, PointTarget } from '#content/lessons/step.ts';
import { buildClaimBoard } from '#view/figures/game-replay/claim-board.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';
import { listMainRounds, resolveReplacementRound } from '#study/progress/course/round-to-open.ts';
import { readDeeperSections, readModuleContent, readModulePuzzles } from '../../e2e/support/course.ts';
import { type TargetLocation, locateTargets } from './target-locations.ts';

export const moduleIds: readonly string[] = ['5.1', '5.2', '5.3'];

interface PictureCase {
  /** Identifies the case in failure messages and screenshot file names. */
  readonly name: string;
  readonly path: string;
  /** The features that this case covers, which are used to pick a sample. */
  readonly kinds: readonly string[];
}

export interface StepCase extends PictureCase {
  readonly step: LessonStep;
  /** The parts of the picture that the step's tap targets should cover. */
  readonly parts: readonly TargetLocation[];
}

export interface ClaimCase extends PictureCase {
  /** The label of the button that opens the claim's round. */
  readonly roundLabel: string;
}

export const listStepCases = (module: string): readonly StepCase[] =>
  [...readModuleContent(module).sections, ...readDeeperSections(module)].flatMap(({ id, steps }) =>
    steps.map((step) => {
      const openingPicture = buildOpeningPicture(steps, step);
      const states = openingPicture ? listPictureStates(openingPicture, step) : [];
      const targets: readonly PointTarget[] = (step.ask && getActionRules(step.ask).targets?.(step.ask)) ?? [];
      const parts = locateTargets(states, targets);
      const path = `learn/${module}/${id}/#${step.id}`;
      return { name: `${id}--${step.id}`, path, step, parts, kinds: listStepKinds(step, states, parts) };
    }),
  );

function listStepKinds(
  { ask }: Step,
  states: readonly StepPicture[],
  parts: readonly TargetLocation[],
): readonly string[] {
  const pictureKind = states[0] && (states[0].kind ?? 'pixels');
  const hasStruckCell = JSON.stringify(states.at(-1) ?? {}).includes('"struck"');
  return [
    `picture: ${pictureKind ?? 'none'}`,
    `action: ${ask?.kind ?? 'none'}`,
    ...parts.map(({ kind }) => `target: ${kind} of ${pictureKind}`),
    ...(hasStruckCell ? ['struck cell'] : []),
  ];
}

export async function listClaimCases(module: string): Promise<readonly ClaimCase[]> {
  const cases: ClaimCase[] = [];
  for (const { id, rounds, hides } of readModulePuzzles(module)) {
    for (const round of rounds.filter(
      (candidate) => candidate.claim && resolveReplacementRound(rounds, candidate) === candidate,
    )) {
      const game = await loadGame(round.system);
      if (!game.ok) throw new Error(`The round ${round.id} of ${id} cannot be set up.`);
      const { comparesLogs, distances, notes = [], messages } = buildClaimBoard(game.value, round, hides).state;
      const features = { logs: comparesLogs, distances, notes: notes.length > 0, messages: messages.length > 0 };
      cases.push({
        name: `${id}--${round.id}`,
        path: `puzzles/${id}/`,
        roundLabel: round.isExtra ? 'Extra round' : `Round ${listMainRounds(rounds).indexOf(round) + 1}`,
        kinds: round.claim?.facts
          ? Object.entries(features).flatMap(([kind, isPresent]) => (isPresent ? kind : []))
          : ['rules alone'],
      });
    }
  }
  return cases;
}
