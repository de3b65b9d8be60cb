/** What follows from the stored searches of a repair round. */
import type { PuzzleSystem, Repair, RepairChoice } from './puzzle.ts';

/** The id under which the log stores the repair round, beside the other rounds of its puzzle. */
export const REPAIR_ROUND = 'repair';

/** `breaks`: the harm can still happen. `stalls`: it cannot, but neither can the good outcome. */
export type RepairVerdict = 'breaks' | 'stalls' | 'holds';

export function verdictOfRepair({ truth, goodTruth }: RepairChoice): RepairVerdict {
  if (truth?.kind !== 'impossible') return 'breaks';
  return goodTruth?.kind === 'possible' ? 'holds' : 'stalls';
}

export const repairedSystem = ({ system }: Repair, choice: RepairChoice): PuzzleSystem => ({
  ...system,
  ...choice.system,
  protocol: choice.system.protocol ?? system.protocol,
});
