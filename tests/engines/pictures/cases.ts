/** The steps and the claims of the course that is built, each with the kinds of thing that its picture has. */
import { rulesOf } from '#content/actions/actions.ts';
import type { LessonStep } from '#content/lessons/lesson.ts';
import type { StepPicture } from '#content/figures/picture.ts';
import { openingPicture, statesOfPicture } from '#content/lessons/step-pictures.ts';
import type { Step, Target } from '#content/lessons/step.ts';
import { claimBoard } from '#view/figures/play/claim-board.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';
import { mainRounds, standInOf } from '#view/screens/puzzles/round-to-open.ts';
import { deeperSections, moduleContent, puzzlesOf } from '../../e2e/support/course.ts';
import { type NamedPart, namedParts } from './target-locations.ts';

export const modules: readonly string[] = ['5.1', '5.2', '5.3'];

interface Case {
  /** Names it in failures and in the files of its screenshots. */
  readonly name: string;
  readonly path: string;
  readonly kinds: readonly string[];
}

export interface StepCase extends Case {
  readonly step: LessonStep;
  readonly parts: readonly NamedPart[];
}

export interface ClaimCase extends Case {
  /** The words on the button that opens its round. */
  readonly round: string;
}

export const stepsIn = (module: string): readonly StepCase[] =>
  [...moduleContent(module).sections, ...deeperSections(module)].flatMap(({ id, steps }) =>
    steps.map((step) => {
      const opening = openingPicture(steps, step);
      const states = opening ? statesOfPicture(opening, step) : [];
      const targets: readonly Target[] = (step.ask && rulesOf(step.ask).targets?.(step.ask)) ?? [];
      const parts = namedParts(states, targets);
      const path = `learn/${module}/${id}/#${step.id}`;
      return { name: `${id}--${step.id}`, path, step, parts, kinds: kindsOfStep(step, states, parts) };
    }),
  );

function kindsOfStep({ ask }: Step, states: readonly StepPicture[], parts: readonly NamedPart[]): readonly string[] {
  const picture = states[0] && (states[0].kind ?? 'pixels');
  const hasStruckCell = JSON.stringify(states.at(-1) ?? {}).includes('"struck"');
  return [
    `picture: ${picture ?? 'none'}`,
    `action: ${ask?.kind ?? 'none'}`,
    ...parts.map(({ kind }) => `target: ${kind} of ${picture}`),
    ...(hasStruckCell ? ['struck cell'] : []),
  ];
}

export async function claimsIn(module: string): Promise<readonly ClaimCase[]> {
  const cases: ClaimCase[] = [];
  for (const { id, rounds, hides } of puzzlesOf(module)) {
    for (const round of rounds.filter((each) => each.claim && standInOf(rounds, each) === each)) {
      const game = await loadGame(round.system);
      if (!game.ok) throw new Error(`The round ${round.id} of ${id} cannot be set up.`);
      const { comparesLogs, distances, notes = [], messages } = claimBoard(game.value, round, hides).state;
      const has = { logs: comparesLogs, distances, notes: notes.length > 0, messages: messages.length > 0 };
      cases.push({
        name: `${id}--${round.id}`,
        path: `puzzles/${id}/`,
        round: round.isExtra ? 'Extra round' : `Round ${mainRounds(rounds).indexOf(round) + 1}`,
        kinds: round.claim?.facts
          ? Object.entries(has).flatMap(([kind, isThere]) => (isThere ? kind : []))
          : ['rules alone'],
      });
    }
  }
  return cases;
}
