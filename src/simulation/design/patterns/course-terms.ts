/** Puzzles and figures quote the protocols' own wording, so a design run translates it instead of changing it there. */
import type { BoardState } from '#simulation/simulator/board.ts';

const terms: Readonly<Record<string, string>> = {
  'answer owed': 'not yet responded',
  'to answer': 'to respond to',
  answers: 'responds',
  answer: 'response',
  confirmation: 'acknowledgement',
  confirmed: 'acknowledged',
  'lent to': 'held by',
  'pay 20 → charged': 'got an ack',
  'pay 20 → cannot know': 'gave up',
};

const ANY_TERM = new RegExp(`\\b(${Object.keys(terms).join('|')})\\b`, 'g');

export const toCourseTerms = (text: string): string => text.replaceAll(ANY_TERM, (term) => terms[term] ?? term);

export const translateBoardTerms = (board: BoardState): BoardState => ({
  ...board,
  nodes: board.nodes.map(({ role, summary, ...node }) => ({
    ...node,
    role: role && toCourseTerms(role),
    summary: { ...summary, facts: (summary.facts ?? []).map((fact) => ({ ...fact, name: toCourseTerms(fact.name) })) },
  })),
});
