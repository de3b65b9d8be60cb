import { raftSteps, type RaftStep, type RaftStepsOptions, type RaftStepsState } from './raft-steps.ts';

interface ForbiddenStep {
  readonly step: RaftStep;
  readonly rule: string;
}

/**
 * Returns a function that lists a state's forbidden steps, each with an explanation. It finds them by removing one rule
 * or raising one limit at a time, and listing the extra steps that this allows.
 */
export function createForbiddenStepFinder(
  options: RaftStepsOptions,
): (state: RaftStepsState) => readonly ForbiddenStep[] {
  const { terms: maxTerm, entries: maxLogLength } = options;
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
    relaxRule('elect', { terms: maxTerm + 1 }, `This round ends with term ${maxTerm}.`),
    relaxRule('append', { entries: maxLogLength + 1 }, `In this round, a log holds at most ${maxLogLength} entries.`),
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
