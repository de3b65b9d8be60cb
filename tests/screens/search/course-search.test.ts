/** Searches the real course in the way that people type. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { buildContent } from '#authoring/build-content.ts';
import { searchEntries } from '#authoring/compile/search-entries.ts';
import { allSections } from '#authoring/course.ts';
import { passageFor, passagesOf } from '#text-search/passages.ts';
import { meantWords, resultsFor } from '#text-search/rank.ts';
import { indexWords } from '#text-search/word-index.ts';

const { course } = buildContent(join(import.meta.dirname, '../../..'));
const index = indexWords(course ? searchEntries(course) : []);
const passages = passagesOf(
  course ? allSections(course).map(({ value }) => value) : [],
  course?.concepts.map(({ value }) => value) ?? [],
);
const firstFor = (query: string) => resultsFor(index, query, passages)[0]?.path.split('/').at(-2);

test.each([
  ['paxso', 'paxos'],
  ['idempotancy', 'idempotency'],
  ['qourum', 'quorum'],
  ['zookeper', 'zookeeper'],
  ['linearisabilty', 'linearizability'],
  ['fencing tokken', 'fencing-token'],
  ['what is a quorum?', 'quorum'],
])('“%s” finds the concept %s first', (query, concept) => expect(firstFor(query)).toBe(concept));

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
  ['what should I do when my service is overloaded', 'work-nobody-waits-for'],
  ['is a Redis lock safe?', 'what-redlock-promises'],
  ['how do I replace a member of my cluster', 'changing-the-members'],
  ['how does Raft choose a leader', 'raft-elects-a-leader'],
  ['how do I run a transaction across microservices', 'all-databases-or-none'],
  ['users can’t see their own changes after saving', 'what-a-session-expects'],
  ['why did we lose data in a failover', 'leaders-and-their-followers'],
  ['how does collaborative editing work', 'a-text-for-two'],
  ['which consistency level do I need', 'choosing-a-promise'],
])('“%s” finds the section %s first', (query, section) => expect(firstFor(query)).toBe(section));

const previewsFor = (query: string) =>
  resultsFor(index, query, passages)
    .filter(({ kind }) => kind === 'section')
    .map((entry) => passageFor(passages, entry, query, meantWords(index, query))?.text);

test.each([
  ['kafka', /Kafka/],
  ['kafak', /Kafka/],
  ['split brain', /split.brain/i],
  ['liveness probe', /liveness probe/i],
])('the first section for “%s” shows the match near the start of its passage', (query, match) =>
  expect(previewsFor(query)[0]?.slice(0, 100)).toMatch(match),
);

test.each(['N+1', 'n + 1'])('“%s” finds only the section that has it', (query) =>
  expect(previewsFor(query)).toEqual([expect.stringContaining('N+1')]),
);
