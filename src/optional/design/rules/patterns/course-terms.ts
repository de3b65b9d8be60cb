/**
 * Translates the protocols' wording into the course's terms for design runs. The wording can't be changed in the
 * protocols themselves, because puzzles and figures quote it.
 */
import type { BoardState } from '#simulation/simulator/board.ts';

const courseTerms: Readonly<Record<string, string>> = {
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

const TERM_PATTERN = new RegExp(`\\b(${Object.keys(courseTerms).join('|')})\\b`, 'g');

export const toCourseTerms = (text: string): string =>
  text.replaceAll(TERM_PATTERN, (term) => courseTerms[term] ?? term);

export const translateBoardTerms = (board: BoardState): BoardState => ({
  ...board,
  nodes: board.nodes.map(({ role, summary, ...node }) => ({
    ...node,
    role: role && toCourseTerms(role),
    summary: { ...summary, facts: (summary.facts ?? []).map((fact) => ({ ...fact, name: toCourseTerms(fact.name) })) },
  })),
});
