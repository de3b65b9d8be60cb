import { describe, expect, test } from 'vitest';
import { layOutInOrder } from '#view/figures/timeline/lay-out-in-order.ts';
import { describeTimeline, findTurningPoints } from '#view/figures/timeline/describe-timeline.ts';
import type { TimelineData } from '#view/figures/timeline/events.ts';
import { buildEndingRun, timelineRounds } from './course-runs.ts';

/**
 * Builds the timeline that's shown when a round ends. `false` ignores the puzzle's timeline options, apart from
 * `hides`, to imitate a puzzle that has none.
 */
const buildEndingTimeline = (id: string, usesTimelineOptions = true): TimelineData =>
  buildEndingRun(id, usesTimelineOptions).timeline;

/** Joins the timeline's labels with spaces, from top to bottom, on a canvas that's 600 units wide. */
const joinLabels = (timeline: TimelineData): string =>
  layOutInOrder(timeline, 600)
    .pixels.notes!.toSorted((a, b) => a.at[1] - b.at[1])
    .map(({ text }) => text)
    .join(' ');

describe.each([true, false])('with the puzzle’s timeline options: %s', (usesTimelineOptions) => {
  const endings = timelineRounds.map(({ id }) => ({ id, timeline: buildEndingTimeline(id, usesTimelineOptions) }));

  test('each delivered message has one completed arrow, in move order', () => {
    for (const { id, timeline } of endings) {
      const { pixels, inFlight } = layOutInOrder(timeline, 300);
      // Messages in flight have arrows too, so leave those out. Points are [x, y] pairs.
      const arrows = pixels.wires!.filter(({ hasArrow, to }) => hasArrow && inFlight.every(({ y }) => y !== to[1]));
      const arrowheadYs = arrows.map(({ to }) => Number(to[1]));
      expect(arrows, id).toHaveLength(timeline.events.filter(({ kind }) => kind === 'arrival').length);
      // The y positions must be strictly increasing.
      expect(arrowheadYs, id).toEqual([...new Set(arrowheadYs)].toSorted((a, b) => a - b));
    }
  });

  test('a win by crashing a node shows the crash and what it erased', () => {
    expect(joinLabels(buildEndingTimeline('one-vote-each/a-vote-forgotten', usesTimelineOptions))).toMatch(
      /crashes forgets “voted for A” restarts vote\? term 1 voted for C/,
    );
  });
});

test.each([
  ['a-write-too-late/no-token', /sends its write.*lease expires.*holds y.*write x holds x/],
  ['one-pod-twice/by-force', /link cut.*force-deletes db-0.*runs db-0 \(new\)/],
  ['two-values-chosen/promises-forgotten', /z chosen.*forgets “promised 3”.*x chosen/],
  ['reading-the-past/one-of-three', /still in flight to B and C.*holds nothing no value read: nothing/],
  ['charged-twice/with-a-key', /key k1 saved.*try 2, key k1 knows k1, no new charge$/],
])('the ending of %s draws its cause above its outcome', (id, expectedLabels) => {
  expect(joinLabels(buildEndingTimeline(id))).toMatch(expectedLabels);
});

test('an ending labels each charge once, and leaves out the messages that its last move sent', () => {
  const labels = joinLabels(buildEndingTimeline('charged-twice/without-a-key'));
  expect(labels.match(/charges:/g)).toHaveLength(2);
  // The `$` checks that no message is labelled after the second charge.
  expect(labels).toMatch(/charges: 20, 20$/);
});

test('the servers are placed between the clients, unless a puzzle specifies its lanes', () => {
  const [defaultOrder, customOrder] = [false, true].map((usesTimelineOptions) => {
    const { lanes, names } = buildEndingTimeline('the-stand-in/sloppy', usesTimelineOptions);
    return lanes.map((node) => names[node]).join();
  });
  expect([defaultOrder, customOrder]).toEqual(['Client 1,A,B,C,D,Client 2', 'Client 1,D,A,B,C,Client 2']);
});

test('a screen reader gets each move with its effect, the messages that haven’t arrived, and what went wrong', () => {
  expect(describeTimeline(buildEndingTimeline('charged-or-not/one-silence'))).toEqual([
    'Customer pays 20.',
    expect.stringMatching(/reaches Shop; Shop: charges: 20; .* has not reached Customer\.$/),
    'Customer’s request times out; Customer: cannot know (this is what went wrong).',
  ]);
});

test('erased facts and an ending’s highlights are turning points, and an erased fact’s point is level with its label', () => {
  const [paxosPoints, paymentPoints] = ['two-values-chosen/promises-forgotten', 'charged-twice/without-a-key'].map(
    (id) => {
      const timeline = buildEndingTimeline(id);
      const { eventYs, pixels } = layOutInOrder(timeline, 600);
      return findTurningPoints(timeline, eventYs).map(({ label, y }) => [
        label,
        pixels.notes!.find(({ at }) => at[1] === y)?.text,
      ]);
    },
  );
  expect(paxosPoints).toContainEqual(['B: forgets “promised 3”', 'forgets “promised 3”']);
  expect(paymentPoints?.map(([label]) => label)).toEqual(['Customer: times out', 'Shop: charges: 20, 20']);
});

test('no two rounds of a puzzle open with the same goal and reminder', () => {
  // `ask` is the round's goal, `rule` is its reminder, and `parts` are the parts of the goal.
  const goals = timelineRounds.map(({ puzzle, round: { ask, rule, parts } }) =>
    JSON.stringify([puzzle.id, ask, rule, parts]),
  );
  expect(goals.filter((goal, index) => goals.indexOf(goal) !== index)).toEqual([]);
});
