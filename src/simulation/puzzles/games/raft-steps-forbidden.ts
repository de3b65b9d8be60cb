import { raftSteps, type RaftStep, type RaftStepsOptions, type RaftStepsState } from './raft-steps.ts';

interface RefusedStep {
  readonly step: RaftStep;
  readonly rule: string;
}

/** Finds the steps that one rule or limit forbids, by asking a system that lacks it which further steps it has. */
export function createForbiddenStepFinder(
  options: RaftStepsOptions,
): (state: RaftStepsState) => readonly RefusedStep[] {
  const { terms, entries } = options;
  const real = raftSteps(options);
  const looser = (action: RaftStep['action'], change: Partial<RaftStepsOptions>, rule: string) => ({
    action,
    system: raftSteps({ ...options, ...change }),
    rule,
  });
  const rules = [
    looser(
      'commit',
      { broken: 'commitsOldTerms' },
      'A majority holds an entry from an earlier term, but a leader may only commit once a majority holds an entry from its own term.',
    ),
    looser(
      'elect',
      { broken: 'noLogCheckOnVotes' },
      'A server refuses its vote if its own log ends with a later term, or with the same term and is longer.',
    ),
    looser('elect', { terms: terms + 1 }, `This round ends with term ${terms}.`),
    looser('append', { entries: entries + 1 }, `In this round, a log holds at most ${entries} entries.`),
  ];
  return (state) => {
    const allowed = new Set(real.moves(state).map((step) => JSON.stringify(step)));
    return rules.flatMap(({ action, system, rule }) =>
      system
        .moves(state)
        .filter((step) => step.action === action && !allowed.has(JSON.stringify(step)))
        .map((step) => ({ step, rule })),
    );
  };
}
