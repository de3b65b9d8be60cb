/** Compares what the timeline draws with the states of every design model, in found runs and in random ones. */
import { describe, expect, test } from 'vitest';
import { hashText, createRandom } from '#base/random.ts';
import { computeAnswer, buildFinding, type Finding } from '#simulation/design/answers.ts';
import { createHarmFinder } from '#simulation/design/harm-finder.ts';
import type { AnyHarmSearch, DesignModel } from '#simulation/design/model.ts';
import { ACKNOWLEDGED } from '#simulation/design/step-events.ts';
import { listMarkablePhrases } from '#view/figures/play/marks.ts';
import { computeTimelineWidth } from '#view/figures/timeline/lane-names.tsx';
import { layOutStory, type StoryLayout } from '#view/figures/timeline/lay-out-story.ts';
import type { Story, StoryEvent } from '#view/figures/timeline/story.ts';
import { buildFindingStory } from '#view/screens/design/finding-story.ts';
import type { BoardNode } from '#simulation/simulator/board.ts';
import { allDesignModels, sampleOfferedSettings } from '#tests/simulation/design/configs.ts';
import { listLabelCollisions } from '#tests/view/figures/timeline/fixed-runs.ts';

const CONFIGURATIONS = process.env['WHOLE_SWEEPS'] ? 150 : 10;

/** Most moves are faults, so a fair choice would rarely get as far as a write. */
function randomRun({ system }: AnyHarmSearch, random: () => number): Finding {
  const moves: unknown[] = [];
  for (let state = system.init(); moves.length < 10; state = system.apply(state, moves.at(-1))) {
    const all = system.moves(state).filter((move) => system.key(system.apply(state, move)) !== system.key(state));
    const calm = all.filter((move) => system.faultOf(move, state) === null);
    const offered = calm.length > 0 && random() < 0.7 ? calm : all;
    if (offered.length === 0) break;
    moves.push(offered[Math.floor(random() * offered.length)]);
  }
  return buildFinding({ system, isHarmed: () => true, outcome: () => '' }, moves);
}

function runsOf(model: DesignModel): readonly Finding[] {
  const random = createRandom(hashText(model.id));
  return sampleOfferedSettings(model, CONFIGURATIONS).flatMap((settings) => {
    const finder = createHarmFinder(model, { model: model.id, settings, ruledOut: [] });
    return model.questions.flatMap((question) => {
      const search = finder.searches[question.id];
      if (!search) return [];
      const { servers, others, zone } = computeAnswer(finder, question, 1);
      return [servers, ...others, zone, randomRun(search, random), randomRun(search, random)].filter(
        (run) => run !== null,
      );
    });
  });
}

function drawnStatus(events: readonly StoryEvent[], node: number): BoardNode['status'] {
  const last = events.findLast(
    (event) => ['crash', 'pause', 'recovery'].includes(event.kind) && 'node' in event && event.node === node,
  );
  if (last?.kind === 'pause') return 'paused';
  return last?.kind === 'crash' ? 'down' : 'up';
}

const isDrawnCut = (events: readonly StoryEvent[], ...ends: readonly number[]): boolean =>
  events.findLast((event) => 'other' in event && ends.includes(event.node) && ends.includes(event.other))?.kind ===
  'cut';

const onPhone = (story: Story): StoryLayout =>
  layOutStory(story, computeTimelineWidth({ widthPx: 340, scale: 1, isMeasured: true }, story.lanes.length));

const heldBy = ({ summary: { facts, row } }: BoardNode): string => JSON.stringify([facts, row]);

describe.each(allDesignModels)('in the runs of $id', (model) => {
  const frames = runsOf(model).flatMap((run) =>
    run.steps.map((step, index) => {
      // Without the note that ends the run.
      const story = buildFindingStory({ ...run, steps: [...run.steps, step] }, index + 1, '');
      const own = story.events.filter(({ move }) => move === index + 1);
      const before = run.steps[index - 1]?.board ?? run.start;
      return { ...step, story, own, before, isLast: index === run.steps.length - 1, name: story.moves.join('. ') };
    }),
  );

  test('every step draws something, and a fault is only called a crash or a pause if it is one', () => {
    expect(frames.length).toBeGreaterThan(100);
    for (const { own, fault, name } of frames) {
      expect(own.length, name).toBeGreaterThan(0);
      expect(
        own.some(({ label }) => label.includes('crashes')),
        name,
      ).toBe(fault === 'crash');
      if (own.some(({ kind }) => kind === 'pause')) expect(fault, name).toBe('pause');
    }
  });

  test('a lane keeps its name, and is drawn as down, paused or in charge exactly when it is', () => {
    for (const { story, board, name } of frames) {
      const crowned = story.events.flatMap((event) =>
        event.kind === 'fact' && event.untilMove === Infinity ? event.node : [],
      );
      expect(
        story.names.map((lane, node) => [lane, drawnStatus(story.events, node), crowned.includes(node)]),
        name,
      ).toEqual(
        board.nodes.map(({ name: lane, status, summary }) => [
          lane,
          status,
          status !== 'down' && summary.isInCharge === true,
        ]),
      );
    }
  });

  test('a node that is down isn’t said to lead or to be in sync', () => {
    const down = frames.flatMap(({ board }) => board.nodes.filter(({ status }) => status === 'down'));
    expect(down.map(({ role }) => role).join()).not.toMatch(/leader|primary|master|sync/);
  });

  test.runIf(['outbox', 'retry', 'lock'].includes(model.id))('no node shows a raw request or an empty value', () => {
    const phrases = new Set(frames.flatMap(({ board }) => board.nodes.flatMap(listMarkablePhrases)));
    expect([...phrases].filter((phrase) => /→| (0|empty)$/.test(phrase))).toEqual([]);
  });

  test('two running nodes are drawn as partitioned exactly when they are', () => {
    for (const { story, board, name } of frames) {
      const running = story.lanes.filter((node) => board.nodes[node]!.status !== 'down');
      const links = running.flatMap((one) => running.filter((other) => one < other).map((other) => [one, other]));
      expect(
        links.filter((link) => isDrawnCut(story.events, ...link)),
        name,
      ).toEqual(links.filter((link) => board.cuts?.some((cut) => cut.every((end) => link.includes(end)))));
    }
  });

  test('a message only arrives at a running node, from another one that it can reach', () => {
    for (const { story, own, name } of frames) {
      for (const event of own) {
        if (event.kind !== 'arrival') continue;
        const { from, node } = event;
        const earlier = story.events.slice(0, story.events.indexOf(event));
        expect(
          [drawnStatus(earlier, from), drawnStatus(earlier, node), isDrawnCut(earlier, from, node), from === node],
          name,
        ).toEqual(['up', 'up', false, false]);
      }
    }
  });

  test('the messages in flight are those of the model, and every other one has arrived or is lost', () => {
    for (const { story, board, name } of frames) {
      const sendings = story.events.filter((event) => event.kind === 'sending');
      expect(new Set(sendings.flatMap(({ waiting }) => waiting)), name).toEqual(new Set(board.messages));
      expect(
        story.events.flatMap((event) => ('sending' in event && !event.route ? event.sending : [])).toSorted(),
        name,
      ).toEqual(sendings.flatMap(({ id, waiting }) => (waiting.length === 0 ? id : [])).toSorted());
    }
  });

  test('data is only drawn as lost, on disk or acknowledged if the model agrees', () => {
    for (const { own, before, board, name } of frames) {
      for (const event of own) {
        if (event.kind !== 'fact' && event.kind !== 'arrival') continue;
        const node = board.nodes[event.node]!;
        const { facts = [], row } = node.summary;
        const isOnDisk =
          row?.isOnDisk ?? facts.some((fact) => fact.isOnDisk && /flushed|new|x = [23]/.test(fact.value));
        if (/on disk|in memory|not flushed/.test(event.label)) {
          expect(event.label.includes('on disk'), name).toBe(isOnDisk);
        }
        if (event.label.startsWith('loses')) expect(heldBy(node), name).not.toBe(heldBy(before.nodes[event.node]!));
        if (event.label === ACKNOWLEDGED) expect(node.role, name).toMatch(/got an ack|success|wrote|added|read/);
      }
    }
  });

  test('on a phone, events are drawn in order and no labels collide', () => {
    for (const { story, name } of frames.filter(({ isLast }) => isLast)) {
      const layout = onPhone(story);
      const drawn = [...layout.areas];
      expect(
        drawn.filter(([one, { y }]) => drawn.some(([other, area]) => one.at! < other.at! && y > area.y)),
        name,
      ).toEqual([]);
      expect(listLabelCollisions(layout), name).toEqual([]);
    }
  });

  test('the only partition of a run is drawn as one wall', () => {
    for (const { story, name } of frames.filter(({ isLast }) => isLast)) {
      if (new Set(story.events.flatMap((event) => ('other' in event ? event.at : []))).size !== 1) continue;
      expect(
        onPhone(story).shapes.filter(({ kind }) => kind === 'partition'),
        name,
      ).toHaveLength(1);
    }
  });
});
