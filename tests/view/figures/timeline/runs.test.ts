/** Compares what the timeline draws with the `Run` that it was given, for every source of runs. */
import { describe, expect, test } from 'vitest';
import { hashText, createRandom } from '#base/random.ts';
import type { Point } from '#content/figures/drawing.ts';
import type { Run, RunEvent } from '#content/figures/figure.ts';
import { gameToRun } from '#view/figures/play/game-to-run.ts';
import type { StoryLayout } from '#view/figures/timeline/lay-out-story.ts';
import { createPlaybackLayout } from '#view/figures/timeline/playback.ts';
import { runToStory } from '#view/figures/timeline/run-to-story.ts';
import type { Story, StoryEvent } from '#view/figures/timeline/story.ts';
import { createLabRun } from '#simulation/lab/lab-run.ts';
import { buildLabConfig } from '#simulation/lab/lab-config.ts';
import { getLabMoment } from '#simulation/lab/moment.ts';
import { initialLabSettings } from '#simulation/lab/lab-settings.ts';
import { advanceRunTo } from '#simulation/lab/start-run.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { buildDiagramWindow } from '#view/screens/lab/diagram-window.ts';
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

/** Raft, with B cut off from time 300. */
async function labRun(until: number): Promise<NamedRun> {
  const setUp = buildLabConfig(await protocolCatalog['raft']!(), {
    ...initialLabSettings,
    faults: [{ at: 300, kind: 'cut', node: 1 }],
  });
  if (!setUp.ok) throw new Error('The lab has no such cluster.');
  const run = createLabRun(setUp.value);
  advanceRunTo(run, until);
  return {
    name: `lab at ${until}`,
    run: buildDiagramWindow(getLabMoment({ setUp: setUp.value, run }, run.history().length - 1)).run,
  };
}

const runOf = (events: RunEvent[]): Run => ({
  nodes: ['A', 'B', 'C', 'D'].map((name) => ({ id: name, name })),
  events,
});

/** Full of overtaking, ties and nested operations, which courses rarely have. */
function tangledRun(seed: number): NamedRun {
  const random = createRandom(hashText(`tangle ${seed}`));
  const below = (limit: number): number => Math.floor(random() * limit);
  const events = Array.from({ length: seed % 4 ? 12 : 5 }, (_, index): RunEvent => {
    const at = below(20);
    const lane = below(4);
    const length = 1 + below(8);
    const node = 'ABCD'[lane]!;
    const to = 'ABCD'[(lane + 1 + below(3)) % 4]!;
    const told = { at, label: `e${index}`, text: `e${index}` };
    if (seed % 4 === 0 || index < 3) return { ...told, kind: 'span', node, until: at + length };
    return index < 5
      ? { ...told, kind: 'local', node }
      : { ...told, kind: 'message', from: node, to, arrives: at + length, isLost: index === 5 };
  });
  return { name: `tangle ${seed}`, run: runOf(events.toSorted((one, other) => one.at - other.at)) };
}

const course = listFixedRuns();
const lab = await Promise.all([168, 560, 1500].map(labRun));
const games = stageRounds.flatMap(({ id, game }) =>
  generateRandomWalks(id, game, []).map((path) => ({
    name: id,
    run: gameToRun(game, replayAll(game.system, path).replay),
  })),
);
const runs = [...course, ...lab, ...games, ...Array.from({ length: 40 }, (_, seed) => tangledRun(seed))];

const wordsIn = ({ scene, shapes }: StoryLayout): readonly string[] => [
  ...scene.notes!.map(({ text }) => text),
  ...shapes.flatMap(({ lines = [] }) => lines),
];
const shapesOf = (run: Run, ...kinds: readonly string[]) =>
  layOutFixedRun(run).shapes.filter(({ kind }) => kinds.includes(kind));

test('each lane shows its events in the order in which they happened', () => {
  expect([course.length > 50, games.length > 0]).toEqual([true, true]);
  for (const { name, run } of runs) expect.soft(findMisorderedEvents(run), name).toEqual([]);
});

test('two operations overlap exactly if they overlapped in time, and never cover each other', () => {
  for (const { name, run } of runs) {
    const spans = run.events.filter((event) => event.kind === 'span');
    const bars = shapesOf(run, 'bar', 'box').slice(-spans.length);
    const wrong = spans.flatMap((one, index) =>
      spans.filter((other, otherIndex) => {
        if (otherIndex <= index || one.until === other.at) return false;
        const upper = bars[index]!;
        const lower = bars[otherIndex]!;
        const overlaps = upper.at[1] + upper.size[1] > lower.at[1];
        return overlaps !== one.until > other.at || (overlaps && upper.at[0] === lower.at[0]);
      }),
    );
    expect.soft(wrong, name).toEqual([]);
  }
});

test('there is an arrow for each delivery, an envelope for each message in flight, and a cross for each loss or crash', () => {
  for (const { name, run } of runs) {
    const { scene, envelopes, laneXs } = layOutFixedRun(run);
    const messages = run.events.filter((event) => event.kind === 'message');
    const reached = scene.wires!.flatMap(({ to, hasArrow }) =>
      run.nodes.filter((_, lane) => hasArrow && Math.abs(laneXs[lane]! - (to as Point)[0]) < 3),
    );
    expect
      .soft([reached.map(({ id }) => id).toSorted(), envelopes.length, scene.crosses!.length], name)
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
  for (const { name, run } of course) {
    const known = Math.ceil(run.events.length / 2);
    const now = run.events[known - 1]!.at;
    const next = run.events[known]!.at;
    const prolonged = run.events
      .slice(0, known)
      .map((event) => ('until' in event && event.until > now ? { ...event, until: 400 } : event));
    const other: Run = {
      ...run,
      events: [...prolonged, { kind: 'crash', at: next, node: run.nodes[0]!.id, text: '' }],
    };
    expect
      .soft(JSON.stringify(layOutFixedRun(other, PHONE_TIMELINE_WIDTH, known)), name)
      .toBe(JSON.stringify(layOutFixedRun(run, PHONE_TIMELINE_WIDTH, known)));
  }
});

/** For each arrival, by its move: what is drawn above it on its receiver's lane. */
function aboveArrivals({ events }: Story): ReadonlyMap<number, readonly string[]> {
  const touches = (event: StoryEvent, lane: number): boolean =>
    !['flight', 'loss'].includes(event.kind) &&
    (('node' in event && event.node === lane) || ('other' in event && event.other === lane));
  return new Map(
    events.flatMap((arrival, index) => {
      if (arrival.kind !== 'arrival') return [];
      const above = events.slice(0, index).filter((event) => touches(event, arrival.node));
      return [[arrival.move, above.map(({ kind, move }) => `${kind} ${move}`)]];
    }),
  );
}

test('wherever a run stops for a prediction, the answer inserts nothing above an arrival on the same lane', () => {
  for (const { name, run } of runs) {
    const revealed = aboveArrivals(runToStory(run));
    const inserted = run.events.flatMap((_, known) =>
      [...aboveArrivals(runToStory(run, known))].flatMap(([move, above]) =>
        revealed.get(move)!.flatMap((event) => (above.includes(event) ? [] : `${event} above ${move} after ${known}`)),
      ),
    );
    expect.soft(inserted, name).toEqual([]);
  }
});

test('before a prediction, a message is only delivered if nothing hidden comes first', () => {
  const fateWithNextAt = (at: number) =>
    runToStory(
      runOf([
        { kind: 'message', at: 1, arrives: 5, from: 'A', to: 'B', label: 'write', text: '' },
        { kind: 'local', at, node: 'C', label: 'reads', text: '' },
      ]),
      1,
    ).events.at(-1)?.kind;
  expect([4, 5, 6].map(fateWithNextAt)).toEqual(['flight', 'arrival', 'arrival']);
});

test('each step of playback shows its event, moves nothing, and adds nothing above what has happened', () => {
  for (const { name, run } of [...course, ...games]) {
    const story = runToStory(run);
    const layoutAt = createPlaybackLayout(story, PHONE_TIMELINE_WIDTH);
    const { heights, areas } = layoutAt(run.events.length);
    let lowest = 0;
    let before: StoryLayout['areas'] = new Map();
    for (let until = 1; until <= run.events.length; until++) {
      const drawn = layoutAt(until).areas;
      const added = story.events.flatMap((event, index) =>
        drawn.has(event) && !before.has(event) ? heights[index]! : [],
      );
      const moved = [...drawn].filter(([event, { y }]) => areas.has(event) && areas.get(event)!.y !== y);
      expect
        .soft(
          [[...drawn.keys()].some(({ move }) => move === until), moved, added.filter((y) => y < lowest)],
          `${name} at ${until}`,
        )
        .toEqual([true, [], []]);
      [before, lowest] = [drawn, Math.max(lowest, ...added)];
    }
  }
});

describe.each([276, PHONE_TIMELINE_WIDTH, 400])('on a time axis that is %i units wide', (width) => {
  const timed = course
    .filter(({ run }) => run.timeAxis)
    .map(({ name, run }) => {
      const layout = layOutFixedRun(run, width);
      const [first, second] = layout.scene
        .notes!.filter(({ at }) => at[0] < 5)
        .map(({ at, text }) => ({ y: at[1], at: parseFloat(text) / run.timeAxis!.perStep }));
      const timeAt = (y: number): number =>
        Math.abs(Math.round(first!.at + ((y - first!.y) * (second!.at - first!.at)) / (second!.y - first!.y)));
      return { name, run, layout, timeAt };
    });

  test('the times at which messages leave and arrive can be read off the axis', () => {
    expect(timed).not.toEqual([]);
    for (const { name, run, layout, timeAt } of timed) {
      expect
        .soft(
          layout.scene
            .wires!.map(({ from, to }) => [from, to].map((end) => timeAt((end as Point)[1])).join())
            .toSorted(),
          name,
        )
        .toEqual(
          run.events.flatMap((event) => (event.kind === 'message' ? `${event.at},${event.arrives}` : [])).toSorted(),
        );
    }
  });

  test('the label of an operation stands on its own bar', () => {
    for (const { name, run, layout, timeAt } of timed) {
      const strays = [...layout.areas].filter(([{ move }, { y }]) => {
        const event = run.events[move - 1]!;
        return event.kind === 'span' && (timeAt(y) < event.at || timeAt(y) > event.until);
      });
      expect.soft(strays, name).toEqual([]);
    }
  });
});

describe('a partition', () => {
  const cut = (link: string): RunEvent => ({ kind: 'cut', at: 1, until: 5, between: [link[0]!, link[1]!], text: '' });
  const later = (at: number): RunEvent => ({ kind: 'clock', at, node: 'A', shows: '7', text: '' });

  test('has one label and one shaded gap, and is only said to heal if the run outlasts it', () => {
    const cuts = ['AC', 'AD', 'BC', 'BD'].map(cut);
    expect(shapesOf(runOf(cuts), 'partition')).toHaveLength(1);
    expect(wordsIn(layOutFixedRun(runOf([...cuts, later(4)])))).toEqual([
      'A and B are cut off from C and D',
      'clock: 7',
    ]);
    expect(wordsIn(layOutFixedRun(runOf([...cuts, later(6)])))).toContain('A and B are reconnected to C and D');
  });

  test('between distant lanes does not separate the lanes between them', () => {
    expect(shapesOf(runOf([cut('AD')]), 'partition').map(({ size }) => size[0] < 10)).toEqual([true, true]);
  });

  test('stays in the lab’s history after its start has left the window', () => {
    expect(wordsIn(layOutFixedRun(lab.at(-1)!.run))).toContain('B is cut off');
  });
});

test('a broadcast has one label, and so has a long state that neighbours enter together', () => {
  const events = ['B', 'C', 'D'].flatMap((node, index): RunEvent[] => [
    { kind: 'message', at: 1, arrives: 2 + index, from: 'A', to: node, label: 'vote?', text: '' },
    { kind: 'local', at: 9, node, label: 'follows A in term 2', text: '' },
  ]);
  expect(wordsIn(layOutFixedRun(runOf(events)))).toEqual(['vote?', 'follows A in term 2']);
});

test('a planned shutdown is not called a crash, nor a restore a restart', () => {
  const run = runOf([
    { kind: 'crash', at: 1, node: 'A', text: 'A is shut down.' },
    { kind: 'restart', at: 2, node: 'A', text: 'A is restored from a backup.' },
  ]);
  expect(wordsIn(layOutFixedRun(run))).toEqual(['down', 'up again']);
});
