/**
 * Derives a repair round's choices and verdicts from its stored solver results: `truth` says whether the harm (the
 * outcome that a fix must prevent) can happen, and `goodTruth` says whether the good outcome can.
 */
import type { PuzzleSystem } from './puzzle-system.ts';
import type { Repair, RepairChoice, RepairKit, RepairSwitch } from './puzzle.ts';

/** The ID under which the log stores the repair round, alongside the puzzle's other rounds. */
export const REPAIR_ROUND_ID = 'repair';

/**
 * `breaks`: the harm can still happen.
 * `stalls`: the harm can't happen, but neither can the good outcome.
 * `holds`: the harm can't happen, and the good outcome still can.
 */
export type RepairVerdict = 'breaks' | 'stalls' | 'holds';

/** A choice with no solver result counts as `breaks`. */
export function getRepairVerdict({ truth, goodTruth }: RepairChoice): RepairVerdict {
  if (truth?.kind !== 'impossible') return 'breaks';
  return goodTruth?.kind === 'possible' ? 'holds' : 'stalls';
}

/** Returns the repair round's system, with each key that the choice sets replaced. */
export const applyRepairChoice = ({ system }: Repair, choice: RepairChoice): PuzzleSystem => ({
  ...system,
  ...choice.system,
  protocol: choice.system.protocol ?? system.protocol,
});

/** Lists every repair that the player can try: the listed choices, or one for each combination of switches. */
export const listRepairChoices = (repair: Repair): readonly RepairChoice[] => {
  const { kit, choices = [] } = repair;
  return kit
    ? listSwitchCombinations(kit).map((enabledSwitches) => buildRepairChoice(repair, kit, enabledSwitches))
    : choices;
};

export const sumSwitchCosts = (switches: readonly RepairSwitch[]): number =>
  switches.reduce((sum, { cost }) => sum + cost, 0);

/** Lists the combinations of enabled switches that are within the budget, starting with the empty one. */
export const listSwitchCombinations = ({ switches, budget }: RepairKit): readonly (readonly RepairSwitch[])[] =>
  // In each bit mask, bit `index` says whether the switch at that index is on.
  Array.from({ length: 2 ** switches.length }, (_, mask) =>
    switches.filter((_switch, index) => (mask >> index) & 1),
  ).filter((enabledSwitches) => sumSwitchCosts(enabledSwitches) <= budget);

/** Returns the first explanation whose `on` switches are all enabled and whose `off` switches are all disabled. */
export const findRepairExplanation = ({ explanations }: RepairKit, enabledSwitches: readonly RepairSwitch[]) => {
  const isOn = (id: string): boolean => enabledSwitches.some((repairSwitch) => repairSwitch.id === id);
  return explanations.find(({ on = [], off = [] }) => on.every(isOn) && !off.some(isOn));
};

/**
 * Combines the enabled switches into one choice. They must be in the same order as in the kit, because the choice's ID
 * (`a+b`, or `nothing`) is also its key in `kit.proofs`.
 */
export function buildRepairChoice(
  { system }: Repair,
  kit: RepairKit,
  enabledSwitches: readonly RepairSwitch[],
): RepairChoice {
  const id = enabledSwitches.map((repairSwitch) => repairSwitch.id).join('+') || 'nothing';
  let repairedSystem: RepairChoice['system'] = system;
  for (const { system: change } of enabledSwitches) {
    repairedSystem = {
      ...repairedSystem,
      ...change,
      // Options accumulate, unless the switch changes the protocol.
      options: { ...(change.protocol === undefined && repairedSystem.options), ...change.options },
    };
  }
  return {
    id,
    text: enabledSwitches.map(({ text }) => text).join(' '),
    system: repairedSystem,
    explanation: findRepairExplanation(kit, enabledSwitches)?.text ?? '',
    ...kit.proofs?.[id],
  };
}

/**
 * Returns the cost of the cheapest combination of switches whose verdict is `holds`, or `Infinity` if there's none
 * within the budget.
 */
export const findMinRepairCost = (repair: Repair, kit: RepairKit): number =>
  Math.min(
    ...listSwitchCombinations(kit)
      .filter((enabledSwitches) => getRepairVerdict(buildRepairChoice(repair, kit, enabledSwitches)) === 'holds')
      .map(sumSwitchCosts),
  );
