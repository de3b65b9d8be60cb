/**
 * Checks that the timeline draws each `Run` faithfully, using runs from the course, the lab, games and a random
 * generator.
 */
import { describe, expect, test } from 'vitest';
import { hashText, createRandom } from '#base/random.ts';
import type { Point } from '#content/figures/drawing.ts';
import type { Run, RunEvent } from '#content/figures/figure.ts';
import { gameToRun } from '#view/figures/game-replay/game-to-run.ts';
import type { TimelineLayout } from '#view/figures/timeline/lay-out-in-order.ts';
import { createPlaybackLayout } from '#view/figures/timeline/playback.ts';
import { runToTimeline } from '#view/figures/timeline/run-to-timeline.ts';
import type { TimelineData, TimelineEvent } from '#view/figures/timeline/events.ts';
import { createLabRun } from '#optional/lab/rules/lab-run.ts';
import { buildLabConfig } from '#optional/lab/rules/lab-config.ts';
import { getLabMoment } from '#optional/lab/rules/moment.ts';
import { initialLabSettings } from '#optional/lab/rules/lab-settings.ts';
import { advanceRunTo } from '#optional/lab/rules/start-run.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { buildDiagramWindow } from '#optional/lab/screens/diagram-window.ts';
import { replayAll } from '#simulation/simulator/replay.ts';
import { stageRounds, generateRandomWalks } from './course-runs.ts';
import {
  listLabelCollisions,
  listFixedRuns,
  layOutFixedRun,
  findMisorderedEvents,
  PHONE_TIMELINE_WIDTH,
  type NamedRun,
} from './fixed-runs.ts';

/** Simulates Raft in the lab until the given time, with B cut off from time 300. */
async function simulateLabRun(until: number): Promise<NamedRun> {
  const configResult = buildLabConfig(await protocolCatalog['raft']!(), {
    ...initialLabSettings,
    faults: [{ at: 300, kind: 'cut', node: 1 }],
  });
  if (!configResult.ok) throw new Error('The lab has no such cluster.');
  const run = createLabRun(configResult.value);
  advanceRunTo(run, until);
  return {
    name: `lab at ${until}`,
    run: buildDiagramWindow(getLabMoment({ setUp: configResult.value, run }, run.history().length - 1)).run,
  };
}

const buildRun = (events: RunEvent[]): Run => ({
  nodes: ['A', 'B', 'C', 'D'].map((name) => ({ id: name, name })),
  events,
});

/** Generates a run full of overtaking messages, ties and nested operations, which real courses rarely have. */
function generateTangledRun(seed: number): NamedRun {
  const random = createRandom(hashText(`tangle ${seed}`));
  const randomIntBelow = (limit: number): number => Math.floor(random() * limit);
  // Every fourth seed gives five operations (spans). The others give three operations, two local events and seven
  // messages, the first of which is lost.
  const events = Array.from({ length: seed % 4 ? 12 : 5 }, (_, index): RunEvent => {
    const at = randomIntBelow(20);
    const lane = randomIntBelow(4);
    const duration = 1 + randomIntBelow(8);
    const node = 'ABCD'[lane]!;
    // Pick any lane except the sender's.
    const to = 'ABCD'[(lane + 1 + randomIntBelow(3)) % 4]!;
    const commonFields = { at, label: `e${index}`, text: `e${index}` };
    if (seed % 4 === 0 || index < 3) return { ...commonFields, kind: 'span', node, until: at + duration };
    return index < 5
      ? { ...commonFields, kind: 'local', node }
      : { ...commonFields, kind: 'message', from: node, to, arrives: at + duration, isLost: index === 5 };
  });
  return { name: `tangle ${seed}`, run: buildRun(events.toSorted((a, b) => a.at - b.at)) };
}

const courseRuns = listFixedRuns();
const labRuns = await Promise.all([168, 560, 1500].map(simulateLabRun));
const gameRuns = stageRounds.flatMap(({ id, game }) =>
  generateRandomWalks(id, game, []).map((path) => ({
    name: id,
    run: gameToRun(game, replayAll(game.system, path).replay),
  })),
);
const runs = [
  ...courseRuns,
  ...labRuns,
  ...gameRuns,
  ...Array.from({ length: 40 }, (_, seed) => generateTangledRun(seed)),
];

const listLabels = ({ pixels, shapes }: TimelineLayout): readonly string[] => [
  ...pixels.notes!.map(({ text }) => text),
  ...shapes.flatMap(({ lines = [] }) => lines),
];
const listShapes = (run: Run, ...kinds: readonly string[]) =>
  layOutFixedRun(run).shapes.filter(({ kind }) => kinds.includes(kind));

test('each lane shows its events in the order in which they happened', () => {
  // Guard against passing with hardly any runs.
  expect([courseRuns.length > 50, gameRuns.length > 0]).toEqual([true, true]);
  for (const { name, run } of runs) expect.soft(findMisorderedEvents(run), name).toEqual([]);
});

test('two operations share a vertical range exactly when they overlapped in time, and never cover each other', () => {
  for (const { name, run } of runs) {
    const spans = run.events.filter((event) => event.kind === 'span');
    const bars = listShapes(run, 'bar', 'box').slice(-spans.length);
    const misdrawnSpans = spans.flatMap((span, index) =>
      spans.filter((laterSpan, laterIndex) => {
        if (laterIndex <= index || span.until === laterSpan.at) return false;
        const upper = bars[index]!;
        const lower = bars[laterIndex]!;
        // Positions and sizes are [x, y] pairs.
        const overlaps = upper.at[1] + upper.size[1] > lower.at[1];
        // A pair is wrong if the drawing and the times disagree about the overlap, or if overlapping bars share an x
        // position.
        return overlaps !== span.until > laterSpan.at || (overlaps && upper.at[0] === lower.at[0]);
      }),
    );
    expect.soft(misdrawnSpans, name).toEqual([]);
  }
});

test('there is an arrow for each delivery, an envelope for each message in flight, and a cross for each loss or crash', () => {
  for (const { name, run } of runs) {
    const { pixels, envelopes, laneXs } = layOutFixedRun(run);
    const messages = run.events.filter((event) => event.kind === 'message');
    const reachedNodes = pixels.wires!.flatMap(({ to, hasArrow }) =>
      run.nodes.filter((_, lane) => hasArrow && Math.abs(laneXs[lane]! - (to as Point)[0]) < 3),
    );
    expect
      .soft([reachedNodes.map(({ id }) => id).toSorted(), envelopes.length, pixels.crosses!.length], name)
      .toEqual([
        messages.flatMap(({ to, isLost, isUnderWay }) => (isLost || isUnderWay ? [] : to)).toSorted(),
        messages.filter(({ isUnderWay }) => isUnderWay).length,
        run.events.filter((event) => event.kind === 'crash' || ('isLost' in event && event.isLost)).length,
      ]);
  }
});

test.each([276, PHONE_TIMELINE_WIDTH, 400])('no labels collide or leave a canvas that is %i units wide', (width) => {
  for (const { name, run } of runs) expect.soft(listLabelCollisions(layOutFixedRun(run, width)), name).toEqual([]);
});

test('before a prediction, the drawing is the same whatever happens next, and however long an open operation takes', () => {
  for (const { name, run } of courseRuns) {
    const visibleCount = Math.ceil(run.events.length / 2);
    const now = run.events[visibleCount - 1]!.at;
    const nextEventTime = run.events[visibleCount]!.at;
    // Build a different future: open operations end much later, and the next event is a crash.
    const prolongedEvents = run.events
      .slice(0, visibleCount)
      .map((event) => ('until' in event && event.until > now ? { ...event, until: 400 } : event));
    const alternativeRun: Run = {
      ...run,
      events: [...prolongedEvents, { kind: 'crash', at: nextEventTime, node: run.nodes[0]!.id, text: '' }],
    };
    expect
      .soft(JSON.stringify(layOutFixedRun(alternativeRun, PHONE_TIMELINE_WIDTH, visibleCount)), name)
      .toBe(JSON.stringify(layOutFixedRun(run, PHONE_TIMELINE_WIDTH, visibleCount)));
  }
});

/** Maps each arrival's move number to the events drawn above it on the receiver's lane. */
function mapEventsAboveArrivals({ events }: TimelineData): ReadonlyMap<number, readonly string[]> {
  const isOnLane = (event: TimelineEvent, lane: number): boolean =>
    !['flight', 'loss'].includes(event.kind) &&
    (('node' in event && event.node === lane) || ('other' in event && event.other === lane));
  return new Map(
    events.flatMap((arrival, index) => {
      if (arrival.kind !== 'arrival') return [];
      const eventsAbove = events.slice(0, index).filter((event) => isOnLane(event, arrival.node));
      return [[arrival.move, eventsAbove.map(({ kind, move }) => `${kind} ${move}`)]];
    }),
  );
}

test('wherever a run stops for a prediction, the answer inserts nothing above an arrival on the same lane', () => {
  for (const { name, run } of runs) {
    const aboveInFullRun = mapEventsAboveArrivals(runToTimeline(run));
    const insertedEvents = run.events.flatMap((_, visibleCount) =>
      [...mapEventsAboveArrivals(runToTimeline(run, visibleCount))].flatMap(([move, eventsAbove]) =>
        aboveInFullRun
          .get(move)!
          .flatMap((event) => (eventsAbove.includes(event) ? [] : `${event} above ${move} after ${visibleCount}`)),
      ),
    );
    expect.soft(insertedEvents, name).toEqual([]);
  }
});

test('before a prediction, a message is only drawn as delivered if no hidden event comes before its arrival', () => {
  /** Returns how the message is drawn if the next event, which is still hidden, happens at `time`. */
  const getMessageOutcome = (time: number) =>
    runToTimeline(
      buildRun([
        { kind: 'message', at: 1, arrives: 5, from: 'A', to: 'B', label: 'write', text: '' },
        { kind: 'local', at: time, node: 'C', label: 'reads', text: '' },
      ]),
      1,
    ).events.at(-1)?.kind;
  expect([4, 5, 6].map(getMessageOutcome)).toEqual(['flight', 'arrival', 'arrival']);
});

test('each playback step shows its event, moves nothing vertically, and adds nothing above the events already shown', () => {
  for (const { name, run } of [...courseRuns, ...gameRuns]) {
    const timeline = runToTimeline(run);
    const layoutAt = createPlaybackLayout(timeline, PHONE_TIMELINE_WIDTH);
    const { eventYs, areas } = layoutAt(run.events.length);
    let maxY = 0;
    let previousAreas: TimelineLayout['areas'] = new Map();
    for (let until = 1; until <= run.events.length; until++) {
      const currentAreas = layoutAt(until).areas;
      const addedYs = timeline.events.flatMap((event, index) =>
        currentAreas.has(event) && !previousAreas.has(event) ? eventYs[index]! : [],
      );
      const movedAreas = [...currentAreas].filter(([event, { y }]) => areas.has(event) && areas.get(event)!.y !== y);
      // Expect an event from this step, no area that differs from its final y, and no new event above the earlier ones.
      expect
        .soft(
          [[...currentAreas.keys()].some(({ move }) => move === until), movedAreas, addedYs.filter((y) => y < maxY)],
          `${name} at ${until}`,
        )
        .toEqual([true, [], []]);
      [previousAreas, maxY] = [currentAreas, Math.max(maxY, ...addedYs)];
    }
  }
});

describe.each([276, PHONE_TIMELINE_WIDTH, 400])('on a time axis that is %i units wide', (width) => {
  const timedRuns = courseRuns
    .filter(({ run }) => run.timeAxis)
    .map(({ name, run }) => {
      const layout = layOutFixedRun(run, width);
      // The axis labels are at the left edge, and the first two are enough to convert a y position to a time.
      const [firstTick, secondTick] = layout.pixels
        .notes!.filter(({ at }) => at[0] < 5)
        .map(({ at, text }) => ({ y: at[1], at: parseFloat(text) / run.timeAxis!.perStep }));
      const timeAt = (y: number): number =>
        Math.abs(
          Math.round(
            firstTick!.at + ((y - firstTick!.y) * (secondTick!.at - firstTick!.at)) / (secondTick!.y - firstTick!.y),
          ),
        );
      return { name, run, layout, timeAt };
    });

  test('the times at which messages leave and arrive can be read off the axis', () => {
    expect(timedRuns).not.toEqual([]);
    for (const { name, run, layout, timeAt } of timedRuns) {
      expect
        .soft(
          layout.pixels
            .wires!.map(({ from, to }) => [from, to].map((end) => timeAt((end as Point)[1])).join())
            .toSorted(),
          name,
        )
        .toEqual(
          run.events.flatMap((event) => (event.kind === 'message' ? `${event.at},${event.arrives}` : [])).toSorted(),
        );
    }
  });

  test('an operation’s label is placed on its own bar', () => {
    for (const { name, run, layout, timeAt } of timedRuns) {
      const misplacedLabels = [...layout.areas].filter(([{ move }, { y }]) => {
        const event = run.events[move - 1]!;
        return event.kind === 'span' && (timeAt(y) < event.at || timeAt(y) > event.until);
      });
      expect.soft(misplacedLabels, name).toEqual([]);
    }
  });
});

describe('a partition', () => {
  /** Builds a cut from time 1 to 5 between two nodes, such as "AC" for A and C. */
  const buildCut = (link: string): RunEvent => ({
    kind: 'cut',
    at: 1,
    until: 5,
    between: [link[0]!, link[1]!],
    text: '',
  });
  const buildLaterEvent = (at: number): RunEvent => ({ kind: 'clock', at, node: 'A', shows: '7', text: '' });

  test('has one label and one shaded gap, and is only shown as healing if the run outlasts it', () => {
    const cuts = ['AC', 'AD', 'BC', 'BD'].map(buildCut);
    expect(listShapes(buildRun(cuts), 'partition')).toHaveLength(1);
    expect(listLabels(layOutFixedRun(buildRun([...cuts, buildLaterEvent(4)])))).toEqual([
      'A and B are cut off from C and D',
      'clock: 7',
    ]);
    expect(listLabels(layOutFixedRun(buildRun([...cuts, buildLaterEvent(6)])))).toContain(
      'A and B are reconnected to C and D',
    );
  });

  test('between distant lanes does not separate the lanes between them', () => {
    // Expect two narrow shapes instead of one wide gap.
    expect(listShapes(buildRun([buildCut('AD')]), 'partition').map(({ size }) => size[0] < 10)).toEqual([true, true]);
  });

  test('stays in the lab’s history after its start has left the window', () => {
    expect(listLabels(layOutFixedRun(labRuns.at(-1)!.run))).toContain('B is cut off');
  });
});

test('a broadcast has one label, and so does a long state that neighbouring nodes enter together', () => {
  const events = ['B', 'C', 'D'].flatMap((node, index): RunEvent[] => [
    { kind: 'message', at: 1, arrives: 2 + index, from: 'A', to: node, label: 'vote?', text: '' },
    { kind: 'local', at: 9, node, label: 'follows A in term 2', text: '' },
  ]);
  expect(listLabels(layOutFixedRun(buildRun(events)))).toEqual(['vote?', 'follows A in term 2']);
});

test('a planned shutdown isn’t called a crash, and a restore isn’t called a restart', () => {
  const run = buildRun([
    { kind: 'crash', at: 1, node: 'A', text: 'A is shut down.' },
    { kind: 'restart', at: 2, node: 'A', text: 'A is restored from a backup.' },
  ]);
  expect(listLabels(layOutFixedRun(run))).toEqual(['down', 'up again']);
});
