/**
 * Creates a family that shows a configuration and a requirement, and asks which single change, if any, is needed to
 * meet it.
 */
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

interface Requirement<Threat extends string = string> {
  readonly text: string;
  /** The requirement is met if none of these threats can occur. */
  readonly threats: readonly Threat[];
  readonly levels: readonly DrillLevel[];
  /** Settings that a colleague might also propose weakening, because the requirement involves a trade-off. */
  readonly mayWeaken?: readonly string[];
}

export interface ChangeCase extends PairedCase {
  readonly setUp: DrillConfig;
  readonly demand: Requirement;
  readonly changes: readonly ProposedChange[];
}

/** A choice offered as an option in a question. */
interface ProposedChange extends SubjectChoice {
  readonly id: string;
  readonly proposal: string;
  /** The configuration with this change applied. */
  readonly after: DrillConfig;
}

export function createWhichChangeFamily<Threat extends string>(
  identity: Pick<DrillFamily, 'id' | 'title'>,
  subject: DrillSubject<Threat>,
  requirements: readonly Requirement<NoInfer<Threat>>[],
): DrillFamily<ChangeCase> {
  return {
    ...identity,
    draw: createBalancedSampler((level) =>
      requirements
        .filter(({ levels }) => levels.includes(level))
        .flatMap((demand) => listSubjectConfigs(subject).flatMap((setUp) => listCases(subject, setUp, demand))),
    ),
    ask: (changeCase) => ({
      kind: 'single',
      prompt: `${subject.scene} ${changeCase.demand.text} Which change, if any, do you need?`,
      grid: buildConfigGrid(subject, changeCase.setUp),
      options: buildOptions(subject, changeCase),
      solution: { text: joinRules(subject, changeCase.demand) },
    }),
    isWithdrawn: (changeCase) => hasFragileChoice(subject, getEndorsedConfig(changeCase)),
  };
}

/** Returns the configuration that you end up with if you follow the correct answer. */
const getEndorsedConfig = ({ setUp, changes, right }: ChangeCase): DrillConfig =>
  changes.find(({ id }) => id === right)?.after ?? setUp;

const joinRules = ({ threats }: DrillSubject, requirement: Requirement): string =>
  [...new Set(requirement.threats.map((threat) => threats[threat]?.rule))].join(' ');

const findViolatingRun = (subject: DrillSubject, config: DrillConfig, { threats }: Requirement): string | undefined =>
  threats.map((threat) => findStoredRun(subject, config, threat)).find((run) => run !== undefined);

function listCases(subject: DrillSubject, setUp: DrillConfig, demand: Requirement): readonly ChangeCase[] {
  const isMet = (config: DrillConfig) => findViolatingRun(subject, config, demand) === undefined;
  return listUnorderedPairs(listProposedChanges(subject, setUp, demand)).flatMap((changes): ChangeCase[] => {
    if (
      ![setUp, ...changes.map(({ after }) => after)].every((config) =>
        isUnambiguousCase(subject, config, demand.threats),
      )
    ) {
      return [];
    }
    const changeCase = { setUp, demand, changes, pair: [changes[0].id, changes[1].id] as const };
    if (isMet(setUp)) return [{ ...changeCase, right: null }];
    const [fix, secondFix] = changes.filter(({ after }) => isMet(after));
    return fix && !secondFix && !fix.isBadAdvice ? [{ ...changeCase, right: fix.id }] : [];
  });
}

const listProposedChanges = (
  { settings }: DrillSubject,
  config: DrillConfig,
  requirement: Requirement,
): readonly ProposedChange[] =>
  settings.flatMap(({ id, choices }) => {
    const currentIndex = choices.findIndex(({ value }) => value === config[id]);
    return choices.flatMap(({ proposal, ...choice }, index) => {
      const isProposed = requirement.mayWeaken?.includes(id) ? index !== currentIndex : index > currentIndex;
      const changeId = `${id}-${choice.value}`.toLowerCase().replace('_', '-');
      return proposal && isProposed
        ? { ...choice, id: changeId, proposal, after: { ...config, [id]: choice.value } }
        : [];
    });
  });

function buildOptions(subject: DrillSubject, { setUp, demand, changes, right }: ChangeCase): ItemOption[] {
  const explainChange = ({ after }: ProposedChange): string => {
    const run = findViolatingRun(subject, after, demand);
    if (run !== undefined) return `${right === null ? 'This makes things worse.' : 'This isn’t enough.'} ${run}`;
    return right === null
      ? 'You don’t need this change, because the current settings already meet the requirement.'
      : 'This change meets the requirement, whatever the order of events.';
  };
  const run = findViolatingRun(subject, setUp, demand);
  return [
    ...changes.map((change) => ({
      id: change.id,
      text: change.proposal,
      isRight: change.id === right,
      why: explainChange(change),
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
