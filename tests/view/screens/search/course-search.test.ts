/** Searches the real course with the kinds of queries that people type. */
import { expect, test } from 'vitest';
import { findBestPassage } from '#study/text-search/best-passage.ts';
import { searchCourse } from '#study/text-search/rank.ts';
import { buildPinnedCourseIndex } from '#tests/support/course-index.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { isAnsweredInTopThree, readPublicQuestions } from '#tests/support/public-questions.ts';

const index = buildPinnedCourseIndex();
/** Returns the last segment of the first result's path, such as `paxos` for `/concepts/paxos/`. */
const findFirstResultId = (query: string) => searchCourse(index, query).matches[0]?.path.split('/').at(-2);

test.each([
  ['paxso', 'paxos'],
  ['idempotancy', 'idempotency'],
  ['qourum', 'quorum'],
  ['zookeper', 'zookeeper'],
  ['linearisabilty', 'linearizability'],
  ['fencing tokken', 'fencing-token'],
  ['what is a quorum?', 'quorum'],
])('“%s” finds the concept %s first', (query, concept) => expect(findFirstResultId(query)).toBe(concept));

test.each([
  ['how do I avoid double charging', 'doing-it-twice-safely'],
  ['stop duplicate orders', 'doing-it-twice-safely'],
  ['how to tell if a node has died', 'slow-or-dead'],
  ['customer was billed twice', 'doing-it-twice-safely'],
  ['how long should my timeout be?', 'slow-or-dead'],
  ['why is my p99 so high', 'the-slowest-reply-decides'],
  ['why are my timestamps out of order', 'no-clock-to-agree-on'],
  ['how do I update the database and publish to Kafka', 'writing-to-two-systems'],
  ['how to rename a column without downtime', 'two-versions-at-once'],
  ['what should I do when my service is overloaded', 'the-storm-that-feeds-itself'],
  ['is a Redis lock safe?', 'what-redlock-promises'],
  ['how do I replace a member of my cluster', 'changing-the-members'],
  ['how does Raft choose a leader', 'raft-elects-a-leader'],
  ['how do I run a transaction across microservices', 'all-databases-or-none'],
  ['users can’t see their own changes after saving', 'what-a-session-expects'],
  ['why did we lose data in a failover', 'leaders-and-their-followers'],
  ['how does collaborative editing work', 'a-text-for-two'],
  ['which consistency level do I need', 'choosing-a-promise'],
])('“%s” finds the section %s first', (query, section) => expect(findFirstResultId(query)).toBe(section));

test.each(['CloudNativePG', 'failoverQuorum', 'dataDurability'])('“%s” finds the design model first', (query) =>
  expect(searchCourse(index, query).matches[0]?.path).toBe('/design/postgresql/'),
);

test.each(['Istio retries', 'retry POST duplicate'])('“%s” finds the model of a retried call first', (query) =>
  expect(searchCourse(index, query).matches[0]?.path).toBe('/design/retry/'),
);

test.each([
  ['drills', '/practise/questions/'],
  ['Cram core', '/cards/'],
  ['extra steps', '/learn/'],
  ['quiz', '/practise/questions/'],
  ['exam', '/exam/'],
  ['final exam', '/exam/'],
])('“%s” finds the page %s first', (query, path) => expect(searchCourse(index, query).matches[0]?.path).toBe(path));

test('a concept’s quiz comes first if the query asks for it, and otherwise never gets in the way of a lesson', async () => {
  for (const { id, name } of (await createPinnedContent().track()).keyConcepts) {
    expect(searchCourse(index, `${name} quiz`).matches[0]?.path).toBe(`/quiz/${id}/`);
    expect(searchCourse(index, `quiz on ${name}`).matches[0]?.path).toBe(`/quiz/${id}/`);
    expect(searchCourse(index, name).matches.map(({ kind }) => kind)).not.toContain('quiz');
  }
});

test('a course that has no exam has no search entry for it', async () => {
  const { entries } = await fixtureContent().search();
  expect(entries.map(({ path }) => path)).not.toContain('/exam/');
});

function findSectionPreviews(query: string) {
  const { matches, terms } = searchCourse(index, query);
  return matches.filter(({ kind }) => kind === 'section').map((result) => findBestPassage(result, terms)?.text);
}

test.each([
  ['kafka', /Kafka/],
  ['kafak', /Kafka/],
  ['split brain', /split.brain/i],
  ['liveness probe', /liveness probe/i],
])('the first section for “%s” shows the match near the start of its passage', (query, pattern) =>
  expect(findSectionPreviews(query)[0]?.slice(0, 100)).toMatch(pattern),
);

test.each(['N+1', 'n + 1'])('“%s” finds only the section that contains it', (query) =>
  expect(findSectionPreviews(query)).toEqual([expect.stringContaining('N+1')]),
);

// The other 30 questions are held out: the `search-ranking` benchmark reports on them, and nothing is tuned to them.
test('for nine in ten public questions, a page with the answer is among the top three results', () => {
  const questions = readPublicQuestions('tuning');
  expect(
    questions.filter((question) => isAnsweredInTopThree(index, question)).length / questions.length,
  ).toBeGreaterThanOrEqual(0.9);
});

test.each([
  ['anki', '/cards/import/'],
  ['import', '/cards/import/'],
  ['backup', '/you/settings/#backup'],
  ['sync', '/you/sync/'],
])('“%s” finds the app’s page %s first', (query, path) =>
  expect(searchCourse(index, query).matches[0]?.path).toBe(path),
);

test.each([
  ['Twilio', '/outages/', 'outage'],
  ['undeleting files', '/outages/matrix-2025/', 'outage'],
  ['check 5.1', '/check/', 'check'],
  ['revision sheet', '/revise/', 'sheet'],
])('“%s” finds a result under %s whose kind is %s', (query, pathPrefix, kind) =>
  expect(searchCourse(index, query).matches.find(({ path }) => path.startsWith(pathPrefix))?.kind).toBe(kind),
);
