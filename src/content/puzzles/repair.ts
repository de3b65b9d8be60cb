/** What follows from the stored searches of a repair round. */
import type { PuzzleSystem } from './puzzle-system.ts';
import type { Repair, RepairChoice, RepairKit, RepairSwitch } from './puzzle.ts';

/** The id under which the log stores the repair round, beside the other rounds of its puzzle. */
export const REPAIR_ROUND_ID = 'repair';

/** `breaks`: the harm can still happen. `stalls`: it cannot, but neither can the good outcome. */
export type RepairVerdict = 'breaks' | 'stalls' | 'holds';

export function getRepairVerdict({ truth, goodTruth }: RepairChoice): RepairVerdict {
  if (truth?.kind !== 'impossible') return 'breaks';
  return goodTruth?.kind === 'possible' ? 'holds' : 'stalls';
}

export const applyRepairChoice = ({ system }: Repair, choice: RepairChoice): PuzzleSystem => ({
  ...system,
  ...choice.system,
  protocol: choice.system.protocol ?? system.protocol,
});

/** Every repair that the player can try: those that are listed, or one for each combination of switches. */
export const listRepairChoices = (repair: Repair): readonly RepairChoice[] => {
  const { kit, choices = [] } = repair;
  return kit ? listSwitchCombinations(kit).map((on) => buildRepairChoice(repair, kit, on)) : choices;
};

export const sumSwitchCosts = (on: readonly RepairSwitch[]): number => on.reduce((sum, { cost }) => sum + cost, 0);

/** The combinations of switches that are within the budget, starting with the one in which all are off. */
export const listSwitchCombinations = ({ switches, budget }: RepairKit): readonly (readonly RepairSwitch[])[] =>
  Array.from({ length: 2 ** switches.length }, (_, bits) => switches.filter((_switch, at) => (bits >> at) & 1)).filter(
    (on) => sumSwitchCosts(on) <= budget,
  );

export const findRepairExplanation = ({ explanations }: RepairKit, switchedOn: readonly RepairSwitch[]) => {
  const isOn = (id: string): boolean => switchedOn.some((each) => each.id === id);
  return explanations.find(({ on = [], off = [] }) => on.every(isOn) && !off.some(isOn));
};

/** `on` are the switches that are on, in the order of the kit. */
export function buildRepairChoice({ system }: Repair, kit: RepairKit, on: readonly RepairSwitch[]): RepairChoice {
  const id = on.map((each) => each.id).join('+') || 'nothing';
  let built: RepairChoice['system'] = system;
  for (const { system: change } of on) {
    built = {
      ...built,
      ...change,
      options: { ...(change.protocol === undefined && built.options), ...change.options },
    };
  }
  return {
    id,
    text: on.map(({ text }) => text).join(' '),
    system: built,
    explanation: findRepairExplanation(kit, on)?.text ?? '',
    ...kit.proofs?.[id],
  };
}

/** What the cheapest combination that holds costs. */
export const findMinRepairCost = (repair: Repair, kit: RepairKit): number =>
  Math.min(
    ...listSwitchCombinations(kit)
      .filter((on) => getRepairVerdict(buildRepairChoice(repair, kit, on)) === 'holds')
      .map(sumSwitchCosts),
  );
