import { expect, test } from 'vitest';
import { createPinnedContent } from '#tests/support/pinned-course.ts';

const content = createPinnedContent();
const banks = await Promise.all(['5.1', '5.2', '5.3'].map((id) => content.check(id)));
const itemsById = new Map(banks.flatMap((bank) => bank?.items ?? []).map((item) => [item.id, item]));
const mainCards = (await content.deck()).cards.filter(({ isDeeper }) => !isDeeper);

test.each([
  ['merge-by-the-average', /Idempotent: x merged with x/],
  ['takeover-with-random-ids', /Each server[^."]*UUID[^."]*first attempt/],
  ['where-ballot-one-is-lost', /proposer[^."]*own ballot/],
  ['where-ballot-one-is-lost', /first step/],
  ['traffic-after-two-zones-fall-silent', /Kubernetes Service/],
  ['three-votes-against-two', /for a new primary/],
  ['three-sales-plain-writes', /All the reads happen before the first write/],
])('%s states what its correct answer depends on: %s', (id, terms) => {
  expect(JSON.stringify(itemsById.get(id))).toMatch(terms);
});

test.each([
  ['slow-disk-on-the-nearest-follower', /four followers/],
  ['slow-disk-on-the-farthest-follower', /four followers/],
  ['two-posts-in-either-order', /sequential.*causal/],
  ['merge-by-the-average', /associative/],
  ['merge-by-taking-over', /commutative/],
  ['deployment-on-a-dead-node', /Deployment.*five minutes/],
  ['pods-of-a-briefly-silent-node', /Deployment.*five minutes/],
  ['two-pairs-with-a-hashed-key', /hash/],
  ['what-three-promises-prove', /highest ballot/],
  ['promoted-on-its-own', /semi-synchronous/],
  ['smallest-r-against-flicker', /unfinished/],
])('the question %s is linked to a main card that covers the same idea', (id, terms) => {
  expect(JSON.stringify(mainCards.find((card) => card.id === itemsById.get(id)?.card))).toMatch(terms);
});

test.each([
  ['tail-of-a-hundred', /slowest reply/],
  ['three-roles-in-raft', /Follower, candidate and leader/],
])('%s is a main card, and has a basic fact as its answer', (id, terms) => {
  expect(JSON.stringify(mainCards.find((card) => card.id === id)?.answer)).toMatch(terms);
});

test('every question that asks for a count from its picture shows the solution in the picture', () => {
  const countingItems = [...itemsById.values()].filter(
    ({ kind, picture, prompt }) => picture && (kind === 'numeric' || /how (many|much|often)/i.test(prompt)),
  );
  expect(countingItems).not.toEqual([]);
  expect(countingItems.filter(({ solution }) => !solution?.picture).map(({ id }) => id)).toEqual([]);
});

test('the step on optimistic locking teaches that changes to different fields can be combined', async () => {
  const { steps } = (await content.module('5.3'))!.sections.find(({ id }) => id === 'when-writes-collide')!;
  expect(steps.find(({ id }) => id === 'compare-the-version')?.why).toMatch(/different fields/);
});
