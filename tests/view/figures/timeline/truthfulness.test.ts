/** Checks that a timeline matches what happened in the simulator. */
import { describe, expect, test } from 'vitest';
import type { Point } from '#content/figures/drawing.ts';
import type { PixelNote } from '#content/figures/pixel-picture.ts';
import { findPictureCollisions } from '#view/figures/pictures/collisions.ts';
import { estimateLabelWidth } from '#view/figures/pictures/canvas.ts';
import { selectDecidingFacts } from '#view/figures/timeline/deciding-facts.ts';
import { layOutInOrder } from '#view/figures/timeline/lay-out-in-order.ts';
import { describeTimeline } from '#view/figures/timeline/describe-timeline.ts';
import type { TimelineData, TimelineEvent } from '#view/figures/timeline/events.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { getRoundTimelineOptions } from '#view/screens/puzzles/timeline-options.ts';
import { pillWidth } from '#view/ui/drawing/geometry.ts';
import { listCourseRuns, getTimelineRound, buildCourseRun, type CourseRun } from './course-runs.ts';

const runs = listCourseRuns();

/** Plays the moves that these sentences describe, starting from a round's opening position. */
function playRound(id: string, ...sentences: readonly string[]): CourseRun {
  const { puzzle, round, game } = getTimelineRound(id);
  const path = resolveOpeningPath(game, { start: [...(round.start ?? []), ...sentences] });
  return buildCourseRun(id, game, path, getRoundTimelineOptions(puzzle, round));
}

const listNodeEvents = ({ events }: TimelineData, node: number): readonly TimelineEvent[] =>
  events.filter((event) => event.kind !== 'note' && event.node === node);

const listNodeLabels = (
  timeline: TimelineData,
  name: string,
  ...kinds: readonly TimelineEvent['kind'][]
): readonly string[] =>
  listNodeEvents(timeline, timeline.names.indexOf(name)).flatMap(({ kind, label }) =>
    kinds.includes(kind) ? label : [],
  );

/** Returns the x position of a node's lane. The lanes are centred in columns of equal width. */
const getLaneX = ({ lanes }: TimelineData, node: number, width: number): number =>
  ((lanes.indexOf(node) + 0.5) * width) / lanes.length;

describe('facts that stop being true', () => {
  const deposedLeaderRun = playRound(
    'two-who-lead/at-the-same-moment',
    'B’s election timer runs out',
    'B’s request for a vote in term 2 reaches A',
    'A’s vote in term 2 reaches B',
  );

  test('a deposed leader steps down, both in the diagram and for a screen reader', () => {
    const { timeline } = deposedLeaderRun;
    const labels = layOutInOrder(timeline, 300).pixels.notes!.map(({ text }) => text);
    expect(labels.join()).toMatch(/leads term 1.*steps down.*leads term 2/);
    expect(describeTimeline(timeline).at(-2)).toMatch(/reaches A; A: steps down\b/);
  });

  test('a machine that stops being in charge without a crash says so in the same move', () => {
    const crownLosses = runs.flatMap(({ id, game, replay, timeline }) =>
      replay.states.slice(1).flatMap((state, index) => {
        const previousNodes = game.board(replay.states[index]).nodes;
        return game.board(state).nodes.flatMap(({ summary, status }, node) => {
          if (!previousNodes[node]!.summary.isInCharge || summary.isInCharge || status === 'down') return [];
          return {
            id,
            labels: listNodeEvents(timeline, node).flatMap(({ move, label }) => (move === index + 1 ? label : [])),
          };
        });
      }),
    );
    for (const { id, labels } of crownLosses) expect.soft(labels.join(), id).toMatch(/steps down|stops using its lock/);
    // Check that the runs cover both cases: a leader and a lock holder.
    expect(crownLosses.map(({ labels }) => labels).join()).toMatch(/steps down.*its lock|its lock.*steps down/);
  });

  test('a leader’s bar covers exactly the moves after which it still leads', () => {
    const { timeline } = deposedLeaderRun;
    const { shapes, eventYs, height } = layOutInOrder(timeline, 300);
    const getEventY = (label: string, offset = 0) =>
      eventYs[timeline.events.findIndex((event) => event.label === label) + offset]!;
    const findBarEnds = (label: string) =>
      shapes.flatMap(({ at, size }) => (at[1] === getEventY(label) ? at[1] + size[1] : []));
    // A precision of -1 allows a difference of less than 5 units.
    expect(findBarEnds('leads term 1')).toEqual([expect.closeTo(getEventY('steps down', -1), -1)]);
    expect(findBarEnds('leads term 2')).toEqual([expect.closeTo(height, -1)]);
  });

  test('a watch that has fired isn’t left as the last fact on its lane', () => {
    const herdRuns = runs.filter(({ id }) => id.startsWith('waking-the-herd/the-herd'));
    const events = herdRuns.flatMap(({ timeline }) => listNodeEvents(timeline, timeline.names.indexOf('ZooKeeper')));
    expect(events.map(({ label }) => label)).toContain('Client 2 no longer watches lock-1');
  });

  test('an expiry or the result of a read is never shown as no longer true', () => {
    const labels = runs.flatMap(({ timeline }) => timeline.events.map(({ label }) => label));
    expect(labels.filter((label) => /no longer.*(expires|read: |→)/.test(label))).toEqual([]);
  });
});

test('a fact that an ending marks is true for its machine at the move where it’s drawn', () => {
  // Skip runs with highlights, because a highlight only restyles an event that's already drawn.
  for (const { id, game, replay, timelineOptions, timeline } of runs.filter((run) => !run.timelineOptions.highlights)) {
    for (const event of timeline.events) {
      // Only check the marked facts, which the ending inserts afterwards. Other facts come from their own move's board.
      if (event.kind !== 'fact' || !event.tone) continue;
      const machine = game.board(replay.states[event.move]).nodes[event.node]!;
      const labels = selectDecidingFacts(machine, { ...timelineOptions, hides: [] }).map(({ label }) => label);
      expect.soft(labels.join(), id).toContain(event.label.replace(/^events /, ''));
    }
  }
});

describe('Lamport counts', () => {
  test('each of a machine’s events is drawn once, so its counts only increase', () => {
    const lamportRuns = runs.filter(({ id }) => /^effect-before-cause\/(lamport-counts|the-reverse)/.test(id));
    expect(lamportRuns).not.toEqual([]);
    for (const { id, timeline } of lamportRuns) {
      for (const name of timeline.names) {
        // A label shows its Lamport count in brackets, such as "(3)".
        const counts = [
          ...listNodeLabels(timeline, name, 'fact')
            .join()
            .matchAll(/\((\d+)\)/g),
        ].map(([, digits]) => Number(digits));
        expect.soft(counts, id).toEqual([...new Set(counts)].toSorted((a, b) => a - b));
      }
    }
  });

  test('no event is left out, even if it repeats the one before', () => {
    for (const { id, game, replay, timeline } of runs.filter((run) => run.id.startsWith('effect-before-cause/'))) {
      for (const { name, summary } of game.board(replay.states.at(-1)).nodes) {
        const drawnLabels = listNodeLabels(timeline, name, 'fact').filter((label) => label.endsWith(')'));
        const expectedLabels = summary.row!.cells.map(({ text, tag }) => expect.stringContaining(`${text} (${tag})`));
        expect.soft(drawnLabels, id).toEqual(expectedLabels);
      }
    }
  });
});

/** Returns the x positions of a label's left and right edges. The text in a pill can span several lines. */
function getLabelExtent({ at: [x], text, align, isPill }: PixelNote): readonly [number, number] {
  const labelWidth = isPill ? Math.max(...text.split('\n').map(pillWidth)) : estimateLabelWidth(text);
  const left = x - { start: 0, middle: labelWidth / 2, end: labelWidth }[align ?? 'middle'];
  return [left, left + labelWidth];
}

/**
 * Returns the nodes whose lanes an event's label may be placed on. Notes and link events can go anywhere, because their
 * text names the machines.
 */
function listAllowedNodes(event: TimelineEvent, { lanes }: TimelineData): readonly number[] {
  if (event.kind === 'note' || 'other' in event) return lanes;
  if (!('from' in event)) return [event.node];
  const isBetweenNeighbours = Math.abs(lanes.indexOf(event.from) - lanes.indexOf(event.node)) === 1;
  return isBetweenNeighbours ? [event.from, event.node] : [event.from];
}

/** Every distinct event in the course's runs, each in a timeline of its own with the original lanes. */
const isolatedEvents = new Map(
  runs.flatMap(({ id, timeline }) =>
    timeline.events.map((event) => {
      const receivers = event.kind === 'sending' ? event.waiting.map(({ to }) => to) : [];
      // Blank out the move number and the IDs, so that identical events share a key.
      const key = JSON.stringify([timeline.lanes, { ...event, move: 0, id: '', sending: '', waiting: receivers }]);
      return [key, { id, event, timeline: { ...timeline, events: [event] } }] as const;
    }),
  ),
);

describe.each(['narrowest', 'phone', 'widest'] as const)('on the %s canvas', (size) => {
  const getCanvasWidth = ({ lanes }: TimelineData): number =>
    ({ narrowest: Math.max(240, Math.min(276, lanes.length * 54)), phone: 300, widest: 400 })[size];

  test('labels and crowns are closest to their own lane, and only a long word can reach another lane', () => {
    for (const { id, event, timeline } of isolatedEvents.values()) {
      const width = getCanvasWidth(timeline);
      const { notes = [], nodes = [] } = layOutInOrder(timeline, width).pixels;
      const allowedNodes = listAllowedNodes(event, timeline);
      const otherLaneXs = timeline.lanes
        .filter((node) => !allowedNodes.includes(node))
        .map((node) => getLaneX(timeline, node, width));
      const isNearOtherLane = (x: number): boolean =>
        otherLaneXs.some((laneX) => Math.abs(laneX - x) < width / timeline.lanes.length / 2);
      const misplacedLabels = notes.filter((note) => {
        const [left, right] = getLabelExtent(note);
        const coversOtherLane = otherLaneXs.some((laneX) => left < laneX && laneX < right);
        const longestLine = note.text
          .split('\n')
          .reduce((longest, line) => (line.length > longest.length ? line : longest));
        return isNearOtherLane((left + right) / 2) || (coversOtherLane && longestLine.includes(' '));
      });
      const misplacedCrowns = nodes.filter(({ hasCrown, at }) => hasCrown && isNearOtherLane(at[0]));
      expect.soft([...misplacedLabels, ...misplacedCrowns], `${id}: ${event.label}`).toEqual([]);
    }
  });

  test('no labels collide or leave the canvas', () => {
    for (const { id, timeline } of runs) {
      expect.soft(findPictureCollisions(layOutInOrder(timeline, getCanvasWidth(timeline))), id).toEqual([]);
    }
  });
});

describe('where lines start and end', () => {
  const CANVAS_WIDTH = 300;
  const getNodeAtX = ({ lanes }: TimelineData, x: number): number =>
    lanes[Math.floor((x * lanes.length) / CANVAS_WIDTH)]!;

  test('an arrow starts at its message’s sender and points at the receiver', () => {
    for (const { id, game, replay, timeline } of runs) {
      const deliveredMessages = timeline.events.flatMap(({ kind, move }) => {
        if (kind !== 'arrival') return [];
        const state = replay.states[move - 1];
        const [handle] = game.listMoveHandles(state, replay.moves[move - 1]);
        return game.board(state).messages.filter(({ key }) => handle?.on === 'message' && key === handle.key);
      });
      const { pixels, inFlight } = layOutInOrder(timeline, CANVAS_WIDTH);
      const wires = pixels.wires as readonly { from: Point; to: Point; hasArrow?: boolean }[];
      // A delayed message runs down beside its sender's lane, so follow the earlier wires back to where it started.
      const findOrigin = (start: Point): Point => {
        const previousWire = wires.find(({ from, to }) => String(to) === String(start) && from[1] < to[1]);
        return previousWire ? findOrigin(previousWire.from) : start;
      };
      const arrows = wires.filter(({ hasArrow, to }) => hasArrow && inFlight.every(({ y }) => y !== to[1]));
      expect(
        arrows.map(({ from, to }) => [getNodeAtX(timeline, findOrigin(from)[0]), getNodeAtX(timeline, to[0])]),
        id,
      ).toEqual(deliveredMessages.map(({ from, to }) => [from, to]));
    }
  });

  test('a message in flight has an envelope on an arrow that points at its receiver and reaches no lane', () => {
    expect.hasAssertions();
    for (const { id, timeline } of runs) {
      const { pixels, inFlight, envelopes } = layOutInOrder(timeline, CANVAS_WIDTH);
      const laneSpacing = CANVAS_WIDTH / timeline.lanes.length;
      const getNodeX = (node: number): number => (timeline.lanes.indexOf(node) + 0.5) * laneSpacing;
      for (const { node, waiting } of timeline.events.filter((event) => event.kind === 'sending')) {
        for (const { key, to } of waiting) {
          const { y } = inFlight.find(({ keys }) => keys.includes(key))!;
          // A point is on its way if it's level with the message, on the receiver's side of the sender, and short of
          // the next lane.
          const isOnItsWay = ([x, pointY]: Point): boolean =>
            pointY === y &&
            (x - getNodeX(node)) * (getNodeX(to) - getNodeX(node)) > 0 &&
            Math.abs(x - getNodeX(node)) < 0.7 * laneSpacing;
          const arrowTips = pixels.wires!.filter(({ hasArrow }) => hasArrow).map((wire) => wire.to as Point);
          expect([arrowTips.some(isOnItsWay), envelopes.some(isOnItsWay)], id).toEqual([true, true]);
        }
      }
    }
  });

  test('a dotted lane runs from a crash or pause to the same machine’s recovery, or else to the bottom', () => {
    const events: readonly TimelineEvent[] = [
      { kind: 'crash', move: 1, node: 0, label: 'A crashes' },
      { kind: 'pause', move: 2, node: 1, label: 'B pauses' },
      { kind: 'crash', move: 3, node: 2, label: 'C crashes' },
      { kind: 'recovery', move: 4, node: 1, label: 'B continues' },
      { kind: 'recovery', move: 5, node: 0, label: 'A restarts' },
      { kind: 'crash', move: 6, node: 0, label: 'A again' },
    ];
    const timeline: TimelineData = { names: ['A', 'B', 'C'], lanes: [2, 0, 1], events, moves: [] };
    // Use a canvas that's wide enough for every label to be level with its event.
    const { pixels, height } = layOutInOrder(timeline, 900);
    const getLabelAtY = (y: number) => (y === height ? 'bottom' : pixels.notes!.find(({ at }) => at[1] === y)?.text);
    expect(
      (pixels.wires as { from: Point; to: Point }[]).map(({ from: [x, y], to }) => [
        x,
        getLabelAtY(y),
        getLabelAtY(to[1]),
      ]),
    ).toEqual([
      // The lanes are in the order C, A, B, so their x positions are 150, 450 and 750.
      [450, 'A crashes', 'A restarts'],
      [750, 'B pauses', 'B continues'],
      [150, 'C crashes', 'bottom'],
      [450, 'A again', 'bottom'],
    ]);
  });
});
