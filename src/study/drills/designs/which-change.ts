/** Makes a family that shows a set-up and a demand, and asks which one change meets the demand, if any is needed. */
import type { ItemOption } from '#content/questions/item.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';
import { createBalancedSampler, listUnorderedPairs, type PairedCase } from './balanced-sampler.ts';
import { findStoredRun } from './stored-run.ts';
import {
  buildConfigGrid,
  hasFragileChoice,
  isUnambiguousCase,
  listSubjectConfigs,
  type DrillConfig,
  type DrillSubject,
  type SubjectChoice,
} from './subject.ts';

interface Demand<Threat extends string = string> {
  readonly text: string;
  /** None of these may come true. */
  readonly threats: readonly Threat[];
  readonly levels: readonly DrillLevel[];
  /** The settings that a colleague might also weaken, because the demand pulls both ways. */
  readonly mayWeaken?: readonly string[];
}

export interface ChangeCase extends PairedCase {
  readonly setUp: DrillConfig;
  readonly demand: Demand;
  readonly changes: readonly ProposedChange[];
}

interface ProposedChange extends SubjectChoice {
  readonly id: string;
  readonly proposal: string;
  readonly after: DrillConfig;
}

export function createWhichChangeFamily<Threat extends string>(
  head: Pick<DrillFamily, 'id' | 'title'>,
  subject: DrillSubject<Threat>,
  demands: readonly Demand<NoInfer<Threat>>[],
): DrillFamily<ChangeCase> {
  return {
    ...head,
    draw: createBalancedSampler((level) =>
      demands
        .filter(({ levels }) => levels.includes(level))
        .flatMap((demand) => listSubjectConfigs(subject).flatMap((setUp) => casesOf(subject, setUp, demand))),
    ),
    ask: (drawn) => ({
      kind: 'single',
      prompt: `${subject.scene} ${drawn.demand.text} Which change, if any, do you need?`,
      grid: buildConfigGrid(subject, drawn.setUp),
      options: optionsOf(subject, drawn),
      solution: { text: rulesOf(subject, drawn.demand) },
    }),
    isWithdrawn: (drawn) => hasFragileChoice(subject, approvedSetUp(drawn)),
  };
}

/** The set-up that you end up with if you follow the right answer. */
const approvedSetUp = ({ setUp, changes, right }: ChangeCase): DrillConfig =>
  changes.find(({ id }) => id === right)?.after ?? setUp;

const rulesOf = ({ threats }: DrillSubject, demand: Demand): string =>
  [...new Set(demand.threats.map((threat) => threats[threat]?.rule))].join(' ');

const runAgainst = (subject: DrillSubject, setUp: DrillConfig, { threats }: Demand): string | undefined =>
  threats.map((threat) => findStoredRun(subject, setUp, threat)).find((run) => run !== undefined);

function casesOf(subject: DrillSubject, setUp: DrillConfig, demand: Demand): readonly ChangeCase[] {
  const isMet = (one: DrillConfig) => runAgainst(subject, one, demand) === undefined;
  return listUnorderedPairs(proposalsFor(subject, setUp, demand)).flatMap((changes): ChangeCase[] => {
    if (
      ![setUp, ...changes.map(({ after }) => after)].every((one) => isUnambiguousCase(subject, one, demand.threats))
    ) {
      return [];
    }
    const drawn = { setUp, demand, changes, pair: [changes[0].id, changes[1].id] as const };
    if (isMet(setUp)) return [{ ...drawn, right: null }];
    const [helping, other] = changes.filter(({ after }) => isMet(after));
    return helping && !other && !helping.isBadAdvice ? [{ ...drawn, right: helping.id }] : [];
  });
}

const proposalsFor = ({ settings }: DrillSubject, setUp: DrillConfig, demand: Demand): readonly ProposedChange[] =>
  settings.flatMap(({ id, choices }) => {
    const current = choices.findIndex(({ value }) => value === setUp[id]);
    return choices.flatMap(({ proposal, ...choice }, at) => {
      const isProposed = demand.mayWeaken?.includes(id) ? at !== current : at > current;
      const name = `${id}-${choice.value}`.toLowerCase().replace('_', '-');
      return proposal && isProposed ? { ...choice, id: name, proposal, after: { ...setUp, [id]: choice.value } } : [];
    });
  });

function optionsOf(subject: DrillSubject, { setUp, demand, changes, right }: ChangeCase): ItemOption[] {
  const whyOf = ({ after }: ProposedChange): string => {
    const run = runAgainst(subject, after, demand);
    if (run !== undefined) return `${right === null ? 'This makes things worse.' : 'This isn’t enough.'} ${run}`;
    return right === null
      ? 'You don’t need this change, because the current settings already meet the requirement.'
      : 'This change meets the requirement, whatever the order of events.';
  };
  const run = runAgainst(subject, setUp, demand);
  return [
    ...changes.map((change) => ({
      id: change.id,
      text: change.proposal,
      isRight: change.id === right,
      why: whyOf(change),
    })),
    {
      id: 'already-safe',
      text: 'None is needed',
      isRight: right === null,
      why: run
        ? `A change is needed. ${run}`
        : 'These settings already meet the requirement, whatever the order of events.',
    },
  ];
}
