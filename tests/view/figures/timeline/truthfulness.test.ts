/** Compares what a timeline draws with what has happened in the simulator. */
import { describe, expect, test } from 'vitest';
import type { Point } from '#content/figures/drawing.ts';
import type { SceneNote } from '#content/figures/scene.ts';
import { findSceneCollisions } from '#view/figures/pictures/collisions.ts';
import { estimateLabelWidth } from '#view/figures/pictures/sketch.ts';
import { selectDecidingFacts } from '#view/figures/timeline/deciding-facts.ts';
import { layOutStory } from '#view/figures/timeline/lay-out-story.ts';
import { describeStory } from '#view/figures/timeline/describe-story.ts';
import type { Story, StoryEvent } from '#view/figures/timeline/story.ts';
import { resolveOpeningPath } from '#simulation/puzzles/round-paths.ts';
import { getRoundTimelineOptions } from '#view/screens/puzzles/timeline-options.ts';
import { pillWidth } from '#view/ui/drawing/geometry.ts';
import { listCourseRuns, getTimelineRound, buildCourseRun, type CourseRun } from './course-runs.ts';

const runs = listCourseRuns();

/** Plays the moves that these sentences name, from the opening of a round. */
function played(id: string, ...sentences: readonly string[]): CourseRun {
  const { puzzle, round, game } = getTimelineRound(id);
  const path = resolveOpeningPath(game, { start: [...(round.start ?? []), ...sentences] });
  return buildCourseRun(id, game, path, getRoundTimelineOptions(puzzle, round));
}

const eventsOn = ({ events }: Story, node: number): readonly StoryEvent[] =>
  events.filter((event) => event.kind !== 'note' && event.node === node);

const labelsOn = (story: Story, name: string, ...kinds: readonly StoryEvent['kind'][]): readonly string[] =>
  eventsOn(story, story.names.indexOf(name)).flatMap(({ kind, label }) => (kinds.includes(kind) ? label : []));

const laneX = ({ lanes }: Story, node: number, width: number): number =>
  ((lanes.indexOf(node) + 0.5) * width) / lanes.length;

describe('what stops being true', () => {
  const deposed = played(
    'two-who-lead/at-the-same-moment',
    'B’s election timer runs out',
    'B’s request for a vote in term 2 reaches A',
    'A’s vote in term 2 reaches B',
  );

  test('a deposed leader steps down, in the picture and for a screen reader', () => {
    const { story } = deposed;
    const words = layOutStory(story, 300).scene.notes!.map(({ text }) => text);
    expect(words.join()).toMatch(/leads term 1.*steps down.*leads term 2/);
    expect(describeStory(story).at(-2)).toMatch(/reaches A; A: steps down\b/);
  });

  test('a machine that loses its crown without a crash says so in the same move', () => {
    const losses = runs.flatMap(({ id, game, replay, story }) =>
      replay.states.slice(1).flatMap((state, index) => {
        const before = game.board(replay.states[index]).nodes;
        return game.board(state).nodes.flatMap(({ summary, status }, node) => {
          if (!before[node]!.summary.isInCharge || summary.isInCharge || status === 'down') return [];
          return { id, labels: eventsOn(story, node).flatMap(({ move, label }) => (move === index + 1 ? label : [])) };
        });
      }),
    );
    for (const { id, labels } of losses) expect.soft(labels.join(), id).toMatch(/steps down|stops using its lock/);
    expect(losses.map(({ labels }) => labels).join()).toMatch(/steps down.*its lock|its lock.*steps down/);
  });

  test('a leader’s bar covers exactly the moves after which it still leads', () => {
    const { story } = deposed;
    const { shapes, heights, height } = layOutStory(story, 300);
    const heightOf = (label: string, offset = 0) =>
      heights[story.events.findIndex((event) => event.label === label) + offset]!;
    const endOfBar = (label: string) =>
      shapes.flatMap(({ at, size }) => (at[1] === heightOf(label) ? at[1] + size[1] : []));
    expect(endOfBar('leads term 1')).toEqual([expect.closeTo(heightOf('steps down', -1), -1)]);
    expect(endOfBar('leads term 2')).toEqual([expect.closeTo(height, -1)]);
  });

  test('a watch that has fired does not stay the last fact on its lane', () => {
    const herds = runs.filter(({ id }) => id.startsWith('waking-the-herd/the-herd'));
    const labels = herds.flatMap(({ story }) => eventsOn(story, story.names.indexOf('ZooKeeper')));
    expect(labels.map(({ label }) => label)).toContain('Client 2 no longer watches lock-1');
  });

  test('an expiry and the result of a read are never taken back', () => {
    const labels = runs.flatMap(({ story }) => story.events.map(({ label }) => label));
    expect(labels.filter((label) => /no longer.*(expires|read: |→)/.test(label))).toEqual([]);
  });
});

test('a fact that an ending marks is true of its machine at the move where it is drawn', () => {
  // A highlight only restyles an event that is already drawn.
  for (const { id, game, replay, telling, story } of runs.filter((run) => !run.telling.highlights)) {
    for (const event of story.events) {
      // Other facts come from the board of their move, while these are inserted afterwards.
      if (event.kind !== 'fact' || !event.tone) continue;
      const machine = game.board(replay.states[event.move]).nodes[event.node]!;
      const labels = selectDecidingFacts(machine, { ...telling, hides: [] }).map(({ label }) => label);
      expect.soft(labels.join(), id).toContain(event.label.replace(/^events /, ''));
    }
  }
});

describe('Lamport counts', () => {
  test('each event of a machine is drawn once, so its counts only rise', () => {
    const counted = runs.filter(({ id }) => /^effect-before-cause\/(lamport-counts|the-reverse)/.test(id));
    expect(counted).not.toEqual([]);
    for (const { id, story } of counted) {
      for (const name of story.names) {
        const counts = [
          ...labelsOn(story, name, 'fact')
            .join()
            .matchAll(/\((\d+)\)/g),
        ].map(([, n]) => Number(n));
        expect.soft(counts, id).toEqual([...new Set(counts)].toSorted((one, other) => one - other));
      }
    }
  });

  test('no event is left out, even if it repeats the one before', () => {
    for (const { id, game, replay, story } of runs.filter((run) => run.id.startsWith('effect-before-cause/'))) {
      for (const { name, summary } of game.board(replay.states.at(-1)).nodes) {
        const drawn = labelsOn(story, name, 'fact').filter((label) => label.endsWith(')'));
        const happened = summary.row!.cells.map(({ text, tag }) => expect.stringContaining(`${text} (${tag})`));
        expect.soft(drawn, id).toEqual(happened);
      }
    }
  });
});

/** Both ends of the words, which a pill may break into lines. */
function extentOf({ at: [x], text, align, isPill }: SceneNote): readonly [number, number] {
  const across = isPill ? Math.max(...text.split('\n').map(pillWidth)) : estimateLabelWidth(text);
  const left = x - { start: 0, middle: across / 2, end: across }[align ?? 'middle'];
  return [left, left + across];
}

/** The nodes at whose lanes the words of an event may stand. Notes and links name their machines themselves. */
function ownersOf(event: StoryEvent, { lanes }: Story): readonly number[] {
  if (event.kind === 'note' || 'other' in event) return lanes;
  if (!('from' in event)) return [event.node];
  const isBetweenNeighbours = Math.abs(lanes.indexOf(event.from) - lanes.indexOf(event.node)) === 1;
  return isBetweenNeighbours ? [event.from, event.node] : [event.from];
}

/** Each event of the course's runs once, as the only event of a story with the same lanes. */
const singleEvents = new Map(
  runs.flatMap(({ id, story }) =>
    story.events.map((event) => {
      const ways = event.kind === 'sending' ? event.waiting.map(({ to }) => to) : [];
      const key = JSON.stringify([story.lanes, { ...event, move: 0, id: '', sending: '', waiting: ways }]);
      return [key, { id, event, story: { ...story, events: [event] } }] as const;
    }),
  ),
);

describe.each(['narrowest', 'phone', 'widest'] as const)('on the %s canvas', (size) => {
  const widthFor = ({ lanes }: Story): number =>
    ({ narrowest: Math.max(240, Math.min(276, lanes.length * 54)), phone: 300, widest: 400 })[size];

  test('words and crowns stand nearest to their own lane, and only a long word reaches another', () => {
    for (const { id, event, story } of singleEvents.values()) {
      const width = widthFor(story);
      const { notes = [], nodes = [] } = layOutStory(story, width).scene;
      const owners = ownersOf(event, story);
      const others = story.lanes.filter((node) => !owners.includes(node)).map((node) => laneX(story, node, width));
      const isAtOther = (x: number): boolean =>
        others.some((lane) => Math.abs(lane - x) < width / story.lanes.length / 2);
      const strays = notes.filter((note) => {
        const [left, right] = extentOf(note);
        const coversOther = others.some((lane) => left < lane && lane < right);
        const longest = note.text.split('\n').reduce((one, other) => (other.length > one.length ? other : one));
        return isAtOther((left + right) / 2) || (coversOther && longest.includes(' '));
      });
      const crowns = nodes.filter(({ hasCrown, at }) => hasCrown && isAtOther(at[0]));
      expect.soft([...strays, ...crowns], `${id}: ${event.label}`).toEqual([]);
    }
  });

  test('no labels collide or leave the canvas', () => {
    for (const { id, story } of runs)
      expect.soft(findSceneCollisions(layOutStory(story, widthFor(story))), id).toEqual([]);
  });
});

describe('both ends', () => {
  const WIDTH = 300;
  const nodeAt = ({ lanes }: Story, x: number): number => lanes[Math.floor((x * lanes.length) / WIDTH)]!;

  test('an arrow starts at the sender of its message and points at the receiver', () => {
    for (const { id, game, replay, story } of runs) {
      const delivered = story.events.flatMap(({ kind, move }) => {
        if (kind !== 'arrival') return [];
        const state = replay.states[move - 1];
        const [handle] = game.handles(state, replay.moves[move - 1]);
        return game.board(state).messages.filter(({ key }) => handle?.on === 'message' && key === handle.key);
      });
      const { scene, inFlight } = layOutStory(story, WIDTH);
      const wires = scene.wires as readonly { from: Point; to: Point; hasArrow?: boolean }[];
      // A delayed message runs down beside its sender's lane, so its arrow continues earlier wires.
      const originOf = (start: Point): Point => {
        const earlier = wires.find(({ from, to }) => String(to) === String(start) && from[1] < to[1]);
        return earlier ? originOf(earlier.from) : start;
      };
      const arrows = wires.filter(({ hasArrow, to }) => hasArrow && inFlight.every(({ y }) => y !== to[1]));
      expect(
        arrows.map(({ from, to }) => [nodeAt(story, originOf(from)[0]), nodeAt(story, to[0])]),
        id,
      ).toEqual(delivered.map(({ from, to }) => [from, to]));
    }
  });

  test('a message in flight has an envelope on an arrow that points at its receiver and reaches no lane', () => {
    expect.hasAssertions();
    for (const { id, story } of runs) {
      const { scene, inFlight, envelopes } = layOutStory(story, WIDTH);
      const pitch = WIDTH / story.lanes.length;
      const xOf = (node: number): number => (story.lanes.indexOf(node) + 0.5) * pitch;
      for (const { node, waiting } of story.events.filter((event) => event.kind === 'sending')) {
        for (const { key, to } of waiting) {
          const { y } = inFlight.find(({ keys }) => keys.includes(key))!;
          const isOnItsWay = ([x, height]: Point): boolean =>
            height === y && (x - xOf(node)) * (xOf(to) - xOf(node)) > 0 && Math.abs(x - xOf(node)) < 0.7 * pitch;
          const tips = scene.wires!.filter(({ hasArrow }) => hasArrow).map((wire) => wire.to as Point);
          expect([tips.some(isOnItsWay), envelopes.some(isOnItsWay)], id).toEqual([true, true]);
        }
      }
    }
  });

  test('a dotted lane runs from a crash or pause to the recovery of the same machine, or else to the bottom', () => {
    const events: readonly StoryEvent[] = [
      { kind: 'crash', move: 1, node: 0, label: 'A crashes' },
      { kind: 'pause', move: 2, node: 1, label: 'B pauses' },
      { kind: 'crash', move: 3, node: 2, label: 'C crashes' },
      { kind: 'recovery', move: 4, node: 1, label: 'B continues' },
      { kind: 'recovery', move: 5, node: 0, label: 'A restarts' },
      { kind: 'crash', move: 6, node: 0, label: 'A again' },
    ];
    const story: Story = { names: ['A', 'B', 'C'], lanes: [2, 0, 1], events, moves: [] };
    // The canvas is so wide that every label stands level with its event.
    const { scene, height } = layOutStory(story, 900);
    const labelAt = (y: number) => (y === height ? 'bottom' : scene.notes!.find(({ at }) => at[1] === y)?.text);
    expect(
      (scene.wires as { from: Point; to: Point }[]).map(({ from: [x, y], to }) => [x, labelAt(y), labelAt(to[1])]),
    ).toEqual([
      [450, 'A crashes', 'A restarts'],
      [750, 'B pauses', 'B continues'],
      [150, 'C crashes', 'bottom'],
      [450, 'A again', 'bottom'],
    ]);
  });
});
