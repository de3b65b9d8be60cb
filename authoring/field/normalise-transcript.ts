/** Replaces what differs in every pass, such as identifiers and paths, by names that a reader can follow. */
import type { RecordedStep } from '#content/figures/record.ts';

/** Leases, sessions and members have long random numbers. Dates and ports are shorter. */
const identifier = /\b(0x)?[0-9a-f]{14,16}\b|\b\d{17,20}\b/g;

/** The first identifier of a run becomes `id-1`, the next new one `id-2`, and so on. Paths lose the folder of the run. */
export function normaliseTranscript(steps: readonly RecordedStep[], folder: string): RecordedStep[] {
  const names = new Map<string, string>();
  const plain = (text: string): string =>
    text.replaceAll(`${folder}/`, '').replaceAll(identifier, (found) => {
      const name = names.get(found) ?? `id-${names.size + 1}`;
      names.set(found, name);
      return name;
    });
  return steps.map((step) => ({
    ...step,
    ...(step.command !== undefined && { command: plain(step.command) }),
    ...(step.event !== undefined && { event: plain(step.event) }),
    ...(step.output && { output: step.output.map(plain) }),
  }));
}
