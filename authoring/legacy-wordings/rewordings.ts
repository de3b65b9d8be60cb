/**
 * Courses quote the simulator's phrases, so their wording is frozen. This file lists the phrases that were reworded
 * before the freeze. The build replaces legacy quotes with the current wording, so this list never reaches a learner's
 * device.
 */

/** The kinds of phrase that a course can quote, and the content keys in which each appears. */
export const phraseKinds = {
  line: 'a move in the moves or faults of a simulation',
  event: 'a step of a figure, in says',
  said: 'a piece of a step, in said or unsaid',
  timer: 'a timer, in showsTimers',
  sentence: 'a move of a game, in start, nearMiss or why',
  move: 'the name of a move, in the moves of a system, a trap or a refusal',
  mark: 'a phrase on a machine, in marks or causes',
  evidence: 'a message or a forbidden move, in evidence',
  fact: 'the name of a fact, in shows or hides',
  observation: 'an observation, in a condition or a part of a goal',
  value: 'the value of an observation, in a condition',
  invariant: 'an invariant, in breaks',
} as const;

export type PhraseKind = keyof typeof phraseKinds;

/**
 * `was` and `now` are templates for the words that changed, wherever they appear in a phrase. In both, `{name}` matches
 * one word or number, and `{name…}` matches any text.
 */
export interface Rewording {
  /** The ID of a protocol or game. If it's absent, the rewording applies to all of them. */
  readonly protocol?: string;
  /** If this is absent, the rewording applies to every kind of phrase. */
  readonly kinds?: readonly PhraseKind[];
  readonly was: string;
  readonly now: string;
}

const defineRewordings = (
  protocol: string,
  kinds: readonly PhraseKind[],
  ...changes: readonly (readonly [was: string, now: string])[]
): readonly Rewording[] => changes.map(([was, now]) => ({ protocol, kinds, was, now }));

/** Sorted oldest first. If a phrase changes a second time, add another entry and keep the first one. */
export const rewordings: readonly Rewording[] = [
  { protocol: 'kubernetes-replica-set', was: 'Its cache', now: 'Cache' },
  ...defineRewordings('etcd-watch', ['line', 'event', 'sentence'], ['0', 'no key']),
  ...defineRewordings(
    'quorum-register',
    ['event'],
    [': stores {value}.', ': writes {value}.'],
    [': stores {value}.', ': writes {value} back.'],
  ),
  ...defineRewordings(
    'latency-map',
    ['sentence'],
    ['Lead from {site…}: customers are {times…} ms away', 'Put the leader in {site…}'],
    ['A read waits for 1 of 3: 0 ms at the leader', 'Reads wait for no replica except the leader'],
    ['A write waits for 1 of 3: 0 ms at the leader', 'Writes wait for no replica except the leader'],
    [
      'A read waits for {count} of 3: {time} ms at the leader',
      'Reads wait for {count} replicas, which takes {time} ms',
    ],
    [
      'A write waits for {count} of 3: {time} ms at the leader',
      'Writes wait for {count} replicas, which takes {time} ms',
    ],
  ),
  ...defineRewordings(
    'raft-steps',
    ['sentence'],
    ['is elected by {others…}, {last}', 'wins an election with the votes of {others…} and {last}'],
    ['appends an entry of its term', 'appends a new entry to its log'],
    ['copies an entry to {follower}', 'tells {follower} about its term'],
    ['calls its log committed', 'declares its log committed'],
  ),
  ...defineRewordings(
    'split-vote',
    ['sentence'],
    ['election timer fires', 'election timer runs out'],
    ['Deliver RequestVote(term {term}) from {from} to {to}', '{from}’s request for a vote in term {term} reaches {to}'],
    ['Deliver Vote(term {term}) from {from} to {to}', '{from}’s vote in term {term} reaches {to}'],
    ['Lose RequestVote(term {term}) from {from} to {to}', '{from}’s request for a vote in term {term} to {to} is lost'],
    ['Lose Vote(term {term}) from {from} to {to}', '{from}’s vote in term {term} to {to} is lost'],
  ),
  // A legacy step listed the whole log, but a current one lists only the change, so only the last entry identifies it.
  ...defineRewordings(
    'raft',
    ['event'],
    ['log .', 'stores .'],
    ['log {log…}{last} (term {term})', 'stores {last}'],
    ['log {log…}{last} (term {term})', 'stores {others…}, {last}'],
    ['log {log…}{last} (term {term})', 'replaces {gone…} with {last}'],
    ['log {log…}{last} (term {term})', 'replaces {gone…} with {others…}, {last}'],
    ['log {log…} (term {term})', 'stores {count} entries'],
    ['log {log…} (term {term})', 'replaces {gone…} with {count} entries'],
    ['log {log…}.', 'drops {gone…}.'],
  ),
  ...defineRewordings(
    'latency-map',
    ['value'],
    ['not known yet', '? ms'],
    ['≥ {time} ms', '{time}+'],
    ['{time} ms', '{time}'],
  ),
  ...defineRewordings('quorum-register', ['mark'], ['stored at', 'confirmed by']),
  ...defineRewordings(
    'split-vote',
    ['mark'],
    ['has waited 1 of {timeout…}', 'has waited 1 tick'],
    ['has waited {count} of {timeout…}', 'has waited {count} ticks'],
  ),
  { protocol: 'kubernetes-replica-set', was: '1 pods', now: '1 pod' },
];
