/** The steps and the claims of the course that is built, each with the kinds of thing that its picture has. */
import { getActionRules } from '#content/actions/actions.ts';
import type { LessonStep } from '#content/lessons/lesson.ts';
import type { StepPicture } from '#content/figures/picture.ts';
import { buildOpeningPicture, listPictureStates } from '#content/lessons/step-pictures.ts';
import type { Step, PointTarget } from '#content/lessons/step.ts';
import { buildClaimBoard } from '#view/figures/play/claim-board.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';
import { listMainRounds, resolveReplacementRound } from '#view/screens/puzzles/round-to-open.ts';
import { readDeeperSections, readModuleContent, readModulePuzzles } from '../../e2e/support/course.ts';
import { type TargetLocation, locateTargets } from './target-locations.ts';

export const moduleIds: readonly string[] = ['5.1', '5.2', '5.3'];

interface Case {
  /** Names it in failures and in the files of its screenshots. */
  readonly name: string;
  readonly path: string;
  readonly kinds: readonly string[];
}

export interface StepCase extends Case {
  readonly step: LessonStep;
  readonly parts: readonly TargetLocation[];
}

export interface ClaimCase extends Case {
  /** The words on the button that opens its round. */
  readonly round: string;
}

export const listStepCases = (module: string): readonly StepCase[] =>
  [...readModuleContent(module).sections, ...readDeeperSections(module)].flatMap(({ id, steps }) =>
    steps.map((step) => {
      const opening = buildOpeningPicture(steps, step);
      const states = opening ? listPictureStates(opening, step) : [];
      const targets: readonly PointTarget[] = (step.ask && getActionRules(step.ask).targets?.(step.ask)) ?? [];
      const parts = locateTargets(states, targets);
      const path = `learn/${module}/${id}/#${step.id}`;
      return { name: `${id}--${step.id}`, path, step, parts, kinds: kindsOfStep(step, states, parts) };
    }),
  );

function kindsOfStep(
  { ask }: Step,
  states: readonly StepPicture[],
  parts: readonly TargetLocation[],
): readonly string[] {
  const picture = states[0] && (states[0].kind ?? 'pixels');
  const hasStruckCell = JSON.stringify(states.at(-1) ?? {}).includes('"struck"');
  return [
    `picture: ${picture ?? 'none'}`,
    `action: ${ask?.kind ?? 'none'}`,
    ...parts.map(({ kind }) => `target: ${kind} of ${picture}`),
    ...(hasStruckCell ? ['struck cell'] : []),
  ];
}

export async function listClaimCases(module: string): Promise<readonly ClaimCase[]> {
  const cases: ClaimCase[] = [];
  for (const { id, rounds, hides } of readModulePuzzles(module)) {
    for (const round of rounds.filter((each) => each.claim && resolveReplacementRound(rounds, each) === each)) {
      const game = await loadGame(round.system);
      if (!game.ok) throw new Error(`The round ${round.id} of ${id} cannot be set up.`);
      const { comparesLogs, distances, notes = [], messages } = buildClaimBoard(game.value, round, hides).state;
      const has = { logs: comparesLogs, distances, notes: notes.length > 0, messages: messages.length > 0 };
      cases.push({
        name: `${id}--${round.id}`,
        path: `puzzles/${id}/`,
        round: round.isExtra ? 'Extra round' : `Round ${listMainRounds(rounds).indexOf(round) + 1}`,
        kinds: round.claim?.facts
          ? Object.entries(has).flatMap(([kind, isThere]) => (isThere ? kind : []))
          : ['rules alone'],
      });
    }
  }
  return cases;
}
