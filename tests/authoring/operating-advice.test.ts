/** Protects advice that would lose data or hide an outage if one of its conditions were left out. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { allSections } from '#authoring/course.ts';
import { getSectionBlocks, getBlockProse } from '#content/lessons/blocks.ts';
import type { Section } from '#content/lessons/section.ts';
import { findStepById } from '#content/lessons/step-answers.ts';
import { getPinnedCourse, filterPinnedJson } from '#tests/support/pinned-course.ts';
import { expectCaveats } from './caveat-terms.ts';

const course = getPinnedCourse();
const sections = allSections(course).map(({ value }) => value);

function getBlockText(section: Section, id: string): string {
  const currentId = findStepById(section.steps, id)?.id ?? id;
  const block = getSectionBlocks(section).find((candidate) => candidate.id === currentId);
  if (block === undefined) return '';
  return block.kind === 'code' ? block.lines.join('\n') : getBlockProse(block).join(' ');
}

/**
 * Returns the text at `module/section#block`, or `''` if there isn't any. Like a link, this follows a block to the step
 * that replaced it, or to another section in the same module.
 */
function findTextAt(location: string): string {
  const [moduleId, sectionId, blockId = ''] = location.split(/[/#]/);
  const getTextsFrom = (isMatch: (section: Section) => boolean) =>
    sections.filter(isMatch).map((section) => getBlockText(section, blockId));
  return (
    getTextsFrom((section) => section.id === sectionId).join('') ||
    getTextsFrom((section) => section.module === moduleId).join('')
  );
}

// Each row is a location followed by caveats, in the format that `expectCaveats` describes.
test.each([
  [
    '5.3/leaders-and-their-followers#synchronous-commit',
    'leader, log',
    'replication slot, follower, commits',
    'slot, disk',
  ],
  ['5.3/what-a-session-expects#positions-in-postgresql', 'position, committed', 'check, read, follower'],
  ['5.3/choosing-a-promise#last-pair-in-dynamodb', 'idempotency key'],
  ['5.3/data-that-merges#test-your-merge', 'merge, state, update'],
  ['5.3/copies-that-disagree#unpublished-and-withdrawn', 'rows, event, deleted', 'alert, outbox rows'],
  ['5.2/agreeing-on-one-value#alert-on-no-leader', 'alerts, leader'],
  ['5.2/agreeing-on-one-value#alerts-beyond-the-leader', 'MembersDown, QuotaLowSpace, FailedGRPCRequests'],
  ['5.2/leaders-and-leases#token-from-the-lease', 'Lease, read, number', 'process, identity, Lease'],
  ['5.2/what-counts-as-committed#delete-old-marks', 'mark, sale'],
  ['5.2/locks-that-expire#two-statements', 'token column, 0, NULL'],
  ['5.2/locks-that-expire#commit-before-you-go-on', 'commit, statement, transaction', 'statement, row, holder'],
  ['5.2/all-databases-or-none#only-the-coordinator-knows', 'coordinator', 'database, sale'],
  ['5.1/the-silence-has-three-meanings#cancel-the-id', 'cancel, service, request', 'PaymentIntent, ID, confirm'],
  ['5.1/the-silence-has-three-meanings#without-a-final-cancel', 'payment, ID, final response, remember'],
  ['5.1/the-silence-has-three-meanings#store-before-the-call', '"metadata": {"payment_id"'],
  ['5.1/writing-to-two-systems#confirmed-means-durable', 'row, queue, acknowledge', 'acks=all, min.insync.replicas'],
  ['5.1/writing-to-two-systems#relay-can-repeat', 'queue, acknowledge, outbox'],
  ['5.1/slow-or-dead#find-the-percentile', 'http_route=, http_request_method='],
  ['5.1/slow-or-dead#make-the-error-harmless', 'payment service, ID, remember', 'section, ID'],
  ['5.2/raft-elects-a-leader#set-the-timeouts', 'restart, writes, majority'],
  [
    '5.1/the-slowest-reply-decides#extension-takes-a-restart',
    'restart, shared_preload_libraries',
    'list, library, server',
  ],
  ['5.1/kubernetes-as-an-example#what-ends-the-wait', 'node, two writers', 'kubernetes.io'],
  ['5.2/what-counts-as-committed#guard-and-mark', 'transaction, mark, key, write'],
  ['5.2/what-counts-as-committed#sell-one-pair', 'notYetSold :=, CreateRevision, If(unchanged, notYetSold)'],
  ['5.2/what-redlock-promises#refunds-need-a-key', 'idempotency key, provider', 'unique constraint'],
  ['5.2/snapshots-and-slow-followers#no-restart-for-a-lost-leader', 'liveness, readiness probe'],
  ['5.2/leaders-and-leases#yours-compares-no-token', 'change, in flight'],
  ['5.2/leaders-and-leases#exit-when-rejected', 'exit, storage, token'],
  ['5.3/building-a-read-model#watch-the-oldest-event', 'outbox rows, relay'],
  ['5.1/when-retries-make-it-worse#tell-the-layers-above', 'outcome, key', 'layer, error, retry'],
  ['5.1/doing-it-twice-safely#keep-the-key-until-an-answer', 'key, paid, declined'],
  ['5.1/kubernetes-as-an-example#running-without-traffic', 'not ready, list, route'],
  ['5.1/when-retries-make-it-worse#waiting-only-postpones', 'calls, attempts, retries'],
  ['5.1/the-storm-that-feeds-itself#a-cold-cache', 'reads, keys, evenly'],
  ['5.1/kubernetes-as-an-example#traffic-that-still-arrives', 'TCP connections, proxy', 'publishNotReadyAddresses'],
  ['5.1/kubernetes-as-an-example#many-silent-nodes', 'nodes, zone, cluster', 'pods, not ready'],
  ['5.2/what-counts-as-committed#compare-the-revision', 'key, revision, write'],
  ['5.3/data-that-merges#order-and-repeats', 'state, message', 'operations, exactly once'],
  ['5.3/building-dynamo#count-the-machines', 'data centre, replicas', '15 machines'],
  [
    '5.1/doing-it-twice-safely#new-id-after-a-decline',
    'attempt number, key',
    'database, attempt 1, declined',
    'timeout, takeover, number',
  ],
  ['5.1/how-far-is-a-network-call#measure-your-own', 'zones, 2 ms'],
  ['5.2/agreeing-on-one-value#decide-together', 'consensus, four, [@kleppmann-2017-ddia]'],
  [
    '5.2/what-redlock-promises#switch-the-log-on-live',
    'appendonly yes, empty',
    'restart, first log',
    'log, running server, restart',
    'backup',
  ],
  ['5.3/quorums-that-overlap#why-they-meet', 'N replicas, replication factor'],
  ['5.3/quorums-that-overlap#one-is-cheaper', 'QUORUM, majority, replicas'],
  ['5.3/kafka-acknowledgements#three-levels-of-acks', 'shards, partitions'],
])('%s states its conditions', (location, ...caveats) => expectCaveats(findTextAt(location), caveats));

test.each([
  ['5.2/agreeing-on-one-value#alert-on-no-leader', /failed writes/],
  ['5.1/slow-or-dead#make-the-error-harmless', /attempt number|decline/],
])('%s doesn’t mention %s, which would be misleading there', (location, terms) =>
  expect(findTextAt(location)).not.toMatch(terms),
);

/** The lesson files as lines of JSON, formatted so that each paragraph, card side and option is on its own line. */
const lessonLines = [...course.writtenFiles]
  .filter(([file]) => /distributed-systems\/(modules|concepts|puzzles|track|questions)/.test(file))
  .flatMap(([, json]) => JSON.stringify(filterPinnedJson(json), null, 1).split('\n'));

test.each([
  ['switching on Redis’s log', /appendonly yes/, /empty/],
  ['an answer that forbids retries', /do not retry|not to retry/, /\bkey\b|final answer/],
  ['a round trip between zones', /\d ms between zones/, /\b2 ms/],
  ['a partition of DynamoDB', /DynamoDB.*(?<!network )\bpartition/, /shard/],
])('wherever the lessons mention %s, they qualify it', (_, claimPattern, conditionPattern) => {
  const mentions = lessonLines.filter((line) => claimPattern.test(line));
  expect(mentions).not.toEqual([]);
  expect(mentions.filter((line) => !conditionPattern.test(line))).toEqual([]);
});

test('no lesson counts a quorum’s N in machines, or sets Cassandra’s timestamps by hand', () => {
  expect(lessonLines.filter((line) => /\bN (machines|nodes)\b|USING TIMESTAMP/.test(line))).toEqual([]);
});

test('the page on partial partitions says that our own run did not end like Cloudflare’s outage', () => {
  const conceptsPath = join(import.meta.dirname, '../../content/distributed-systems/concepts/cap-and-partitions.json');
  expectCaveats(readFileSync(conceptsPath, 'utf8'), ['Cloudflare, write, run, etcd 3.4']);
});
