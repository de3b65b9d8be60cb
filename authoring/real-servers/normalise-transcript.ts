/** Replaces the values that differ in every recording, such as IDs and paths, with stable, readable names. */
import type { RecordedStep } from '#content/figures/record.ts';

/**
 * Matches the long random IDs of leases, sessions and members, in hex or decimal. Dates and ports are too short to
 * match.
 */
const RANDOM_ID_PATTERN = /\b(0x)?[0-9a-f]{14,16}\b|\b\d{17,20}\b/g;

/**
 * The first ID in a run becomes `id-1`, the next distinct one `id-2`, and so on. The run's folder is stripped from
 * paths.
 */
export function normaliseTranscript(steps: readonly RecordedStep[], folder: string): RecordedStep[] {
  const namesById = new Map<string, string>();
  const normalise = (text: string): string =>
    text.replaceAll(`${folder}/`, '').replaceAll(RANDOM_ID_PATTERN, (id) => {
      const name = namesById.get(id) ?? `id-${namesById.size + 1}`;
      namesById.set(id, name);
      return name;
    });
  return steps.map((step) => ({
    ...step,
    ...(step.command !== undefined && { command: normalise(step.command) }),
    ...(step.event !== undefined && { event: normalise(step.event) }),
    ...(step.output && { output: step.output.map(normalise) }),
  }));
}
