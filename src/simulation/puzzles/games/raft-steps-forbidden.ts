import { raftSteps, type RaftStep, type RaftStepsOptions, type RaftStepsState } from './raft-steps.ts';

interface ForbiddenStep {
  readonly step: RaftStep;
  readonly rule: string;
}

/**
 * Finds the steps that each rule or limit forbids, by listing the extra steps in a system without that rule or limit.
 */
export function createForbiddenStepFinder(
  options: RaftStepsOptions,
): (state: RaftStepsState) => readonly ForbiddenStep[] {
  const { terms, entries } = options;
  const actualSystem = raftSteps(options);
  const relaxRule = (action: RaftStep['action'], overrides: Partial<RaftStepsOptions>, rule: string) => ({
    action,
    system: raftSteps({ ...options, ...overrides }),
    rule,
  });
  const relaxedSystems = [
    relaxRule(
      'commit',
      { broken: 'commitsOldTerms' },
      'A majority holds an entry from an earlier term, but a leader may only commit once a majority holds an entry from its own term.',
    ),
    relaxRule(
      'elect',
      { broken: 'noLogCheckOnVotes' },
      'A server refuses its vote if its own log ends with a later term, or with the same term and is longer.',
    ),
    relaxRule('elect', { terms: terms + 1 }, `This round ends with term ${terms}.`),
    relaxRule('append', { entries: entries + 1 }, `In this round, a log holds at most ${entries} entries.`),
  ];
  return (state) => {
    const allowedSteps = new Set(actualSystem.moves(state).map((step) => JSON.stringify(step)));
    return relaxedSystems.flatMap(({ action, system, rule }) =>
      system
        .moves(state)
        .filter((step) => step.action === action && !allowedSteps.has(JSON.stringify(step)))
        .map((step) => ({ step, rule })),
    );
  };
}
