/** Where a protocol decides the answer of a step or a question, this runs it and marks the options that turn out to be right. */
import { failed, ok, type Result } from '#base/result.ts';
import type { Simulation } from '#content/simulations/simulation.ts';
import { migratePartialQuote } from '#authoring/legacy-wordings/quotes.ts';
import { migrateSimulationWording } from '#authoring/legacy-wordings/simulations.ts';
import type { RunSimulation } from './expand-runs.ts';

interface Claimed {
  readonly isRight?: boolean | undefined;
  readonly said?: readonly string[] | undefined;
  readonly unsaid?: readonly string[] | undefined;
}

/** The options with `isRight` in place of `said` and `unsaid`. Without a simulation, they stay as they are. */
export function resolveCorrectOptions<Option extends Claimed>(
  options: readonly Option[],
  simulation: Simulation | undefined,
  runSimulation: RunSimulation,
): Result<Omit<Option, 'said' | 'unsaid'>[], string> {
  const isClaimed = ({ said, unsaid }: Claimed): boolean => said !== undefined || unsaid !== undefined;
  if (!simulation) return options.some(isClaimed) ? failed('said and unsaid need a simulation') : ok([...options]);
  if (options.some((option) => !isClaimed(option) || option.isRight !== undefined)) {
    return failed('the simulator decides this answer, so give each option said or unsaid in place of isRight');
  }
  const run = runSimulation(migrateSimulationWording({ ...simulation, says: undefined }));
  if (!run.ok) return failed(`${run.error.path}: ${run.error.reason}`);
  const sentences = run.value.events.map(({ text }) => text);
  const occurs = (quote: string): boolean =>
    migratePartialQuote(simulation, 'said', quote, sentences).some((words) =>
      sentences.some((each) => each.includes(words)),
    );
  const judged = options.map(({ said = [], unsaid = [], ...option }) => ({
    ...option,
    isRight: said.every(occurs) && !unsaid.some(occurs),
  }));
  if (judged.some(({ isRight }) => isRight)) return ok(judged);
  return failed(`the run makes no option right; its steps: ${sentences.join(' | ')}`);
}
