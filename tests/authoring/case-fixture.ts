/** Adds cases to the fixture course. */
import type { CaseFlaw, SourceCase } from '#content/questions/case.ts';
import type { CourseFixture } from './fixture.ts';

export const caseSentenceIds = ['store', 'print', 'retry', 'board', 'report'] as const;

/** Adds a valid pair and returns it. Its flaw is the third sentence, and its twin, `<id>-with-keys`, is sound. */
export function addCase(fixture: CourseFixture, id = 'ferry-tickets'): SourceCase {
  const pair = buildPair(id);
  fixture.track.whatCanFail = ['Letters can be lost.'];
  fixture.cases.push(pair);
  return pair;
}

/** Returns a flaw in this sentence, whose first two fixes work. */
export const buildCaseFlaw = (sentence: string): CaseFlaw => ({
  sentence,
  why: 'The reply can be lost after the sale.',
  otherQuestions: ['what-if-night'],
  fixes: [
    { id: 'key', text: 'Send a key with each order.', isRight: true, why: 'The office has to store the keys.' },
    { id: 'once', text: 'Send each order once.', isRight: true, why: 'Some orders are lost.' },
    { id: 'wait', text: 'Wait longer for the reply.', why: 'A lost reply still causes a second sale.' },
  ],
});

const buildPair = (id: string): SourceCase => ({
  id,
  title: 'Ferry tickets',
  question: 'what-if-fog',
  teaches: 'two-harbours#two-are-enough',
  needs: [],
  picture: buildPicture('A kiosk sends orders to the office.'),
  requirements: 'Nobody pays twice for one passage.',
  facts: 'The office charges for every order. It opens at six.',
  sentences: caseSentenceIds.map((sentenceId) => ({
    id: sentenceId,
    text: 'The kiosk on the quay does this part of its work each morning.',
    ...(sentenceId !== 'retry' && { why: `Nobody pays for “${sentenceId}”.` }),
  })),
  flaw: buildCaseFlaw('retry'),
  story: { text: 'The reply is lost, and Ann pays twice.', picture: buildPicture('The order arrives twice.') },
  comment: 'A lost reply charges Ann twice. Please send a key.',
  twin: {
    id: `${id}-with-keys`,
    fact: 'for every order',
    instead: 'once for each key',
    whys: { retry: 'The office ignores the second order.' },
    story: { text: 'The reply is lost, but Ann pays once.', picture: buildPicture('The second order is ignored.') },
    comment: 'Approved. It’s only safe while the office remembers keys.',
  },
});

const buildPicture = (meaning: string): SourceCase['picture'] => ({
  kind: 'network',
  meaning,
  nodes: [
    { id: 'kiosk', label: 'Kiosk' },
    { id: 'office', label: 'Office' },
  ],
});
