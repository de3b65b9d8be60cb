/**
 * Checks that a finding's timeline matches the model's states, for every design model. It uses both the runs that the
 * search finds and random runs.
 */
import { describe, expect, test } from 'vitest';
import { hashText, createRandom } from '#base/random.ts';
import { computeAnswer, buildFinding, type Finding } from '#optional/design/rules/answers.ts';
import { createHarmFinder } from '#optional/design/rules/harm-finder.ts';
import type { AnyHarmSearch, DesignModel } from '#optional/design/rules/model.ts';
import { ACKNOWLEDGED } from '#optional/design/rules/step-events.ts';
import { listMarkablePhrases } from '#view/figures/board-model/marks.ts';
import { computeTimelineWidth } from '#view/figures/timeline/lane-names.tsx';
import { layOutInOrder, type TimelineLayout } from '#view/figures/timeline/lay-out-in-order.ts';
import type { TimelineData, TimelineEvent } from '#view/figures/timeline/events.ts';
import { findingToTimeline } from '#optional/design/screens/tool/finding-to-timeline.ts';
import type { BoardNode } from '#simulation/simulator/board.ts';
import { allDesignModels, sampleOfferedSettings } from '#tests/optional/design/rules/configs.ts';
import { listLabelCollisions } from '#tests/view/figures/timeline/fixed-runs.ts';

const SAMPLED_CONFIG_COUNT = process.env['WHOLE_SWEEPS'] ? 150 : 10;

/**
 * Generates a run of up to ten moves, each of which changes the state. It favours moves that aren't faults, because
 * most moves are faults and a uniform choice would rarely get as far as a write.
 */
function generateRandomRun({ system }: AnyHarmSearch, random: () => number): Finding {
  const moves: unknown[] = [];
  for (let state = system.init(); moves.length < 10; state = system.apply(state, moves.at(-1))) {
    const effectiveMoves = system
      .moves(state)
      .filter((move) => system.key(system.apply(state, move)) !== system.key(state));
    const nonFaultMoves = effectiveMoves.filter((move) => system.faultOf(move, state) === null);
    const candidates = nonFaultMoves.length > 0 && random() < 0.7 ? nonFaultMoves : effectiveMoves;
    if (candidates.length === 0) break;
    moves.push(candidates[Math.floor(random() * candidates.length)]);
  }
  return buildFinding({ system, isHarmed: () => true, outcome: () => '' }, moves);
}

/**
 * For each question in a sample of configurations, returns the runs that a one-fault search finds and two random runs.
 */
function collectRuns(model: DesignModel): readonly Finding[] {
  const random = createRandom(hashText(model.id));
  return sampleOfferedSettings(model, SAMPLED_CONFIG_COUNT).flatMap((settings) => {
    const finder = createHarmFinder(model, { model: model.id, settings, ruledOut: [] });
    return model.questions.flatMap((question) => {
      const search = finder.searches[question.id];
      if (!search) return [];
      const { servers, others, zone } = computeAnswer(finder, question, 1);
      return [servers, ...others, zone, generateRandomRun(search, random), generateRandomRun(search, random)].filter(
        (run) => run !== null,
      );
    });
  });
}

/** Returns the status that the timeline shows for a node after these events. */
function getDrawnStatus(events: readonly TimelineEvent[], node: number): BoardNode['status'] {
  const lastStatusEvent = events.findLast(
    (event) => ['crash', 'pause', 'recovery'].includes(event.kind) && 'node' in event && event.node === node,
  );
  if (lastStatusEvent?.kind === 'pause') return 'paused';
  return lastStatusEvent?.kind === 'crash' ? 'down' : 'up';
}

/** Whether the timeline shows the link between the two nodes in `ends` as cut after these events. */
const isDrawnCut = (events: readonly TimelineEvent[], ...ends: readonly number[]): boolean =>
  events.findLast((event) => 'other' in event && ends.includes(event.node) && ends.includes(event.other))?.kind ===
  'cut';

const layOutForPhone = (timeline: TimelineData): TimelineLayout =>
  layOutInOrder(timeline, computeTimelineWidth({ widthPx: 340, scale: 1, isMeasured: true }, timeline.lanes.length));

const serialiseNodeData = ({ summary: { facts, row } }: BoardNode): string => JSON.stringify([facts, row]);

describe.each(allDesignModels)('in the runs of $id', (model) => {
  // One frame for each step of each run. `timeline` is the timeline up to that step, `own` has only that step's events,
  // `before` is the previous board, and `name` identifies the frame if an assertion fails.
  const frames = collectRuns(model).flatMap((run) =>
    run.steps.map((step, index) => {
      // Add a dummy step, so that the timeline never includes the note that ends a complete run.
      const timeline = findingToTimeline({ ...run, steps: [...run.steps, step] }, index + 1, '');
      const stepEvents = timeline.events.filter(({ move }) => move === index + 1);
      const previousBoard = run.steps[index - 1]?.board ?? run.start;
      return {
        ...step,
        timeline,
        own: stepEvents,
        before: previousBoard,
        isLast: index === run.steps.length - 1,
        name: timeline.moves.join('. '),
      };
    }),
  );

  test('every step draws something, and a fault is only called a crash or a pause if it is one', () => {
    expect(frames.length).toBeGreaterThan(100);
    for (const { own: stepEvents, fault, name } of frames) {
      expect(stepEvents.length, name).toBeGreaterThan(0);
      expect(
        stepEvents.some(({ label }) => label.includes('crashes')),
        name,
      ).toBe(fault === 'crash');
      if (stepEvents.some(({ kind }) => kind === 'pause')) expect(fault, name).toBe('pause');
    }
  });

  test('a lane keeps its name, and is drawn as down, paused or in charge exactly when it is', () => {
    for (const { timeline, board, name } of frames) {
      // A node is drawn as in charge if it has a fact that lasts until the end of the timeline.
      const nodesDrawnInCharge = timeline.events.flatMap((event) =>
        event.kind === 'fact' && event.untilMove === Infinity ? event.node : [],
      );
      expect(
        timeline.names.map((lane, node) => [
          lane,
          getDrawnStatus(timeline.events, node),
          nodesDrawnInCharge.includes(node),
        ]),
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
    const downNodes = frames.flatMap(({ board }) => board.nodes.filter(({ status }) => status === 'down'));
    expect(downNodes.map(({ role }) => role).join()).not.toMatch(/leader|primary|master|sync/);
  });

  test.runIf(['outbox', 'retry', 'lock'].includes(model.id))('no node shows a raw request or an empty value', () => {
    const phrases = new Set(frames.flatMap(({ board }) => board.nodes.flatMap(listMarkablePhrases)));
    expect([...phrases].filter((phrase) => /→| (0|empty)$/.test(phrase))).toEqual([]);
  });

  test('two running nodes are drawn as partitioned exactly when they are', () => {
    for (const { timeline, board, name } of frames) {
      const runningNodes = timeline.lanes.filter((node) => board.nodes[node]!.status !== 'down');
      const links = runningNodes.flatMap((nodeA) =>
        runningNodes.filter((nodeB) => nodeA < nodeB).map((nodeB) => [nodeA, nodeB]),
      );
      expect(
        links.filter((link) => isDrawnCut(timeline.events, ...link)),
        name,
      ).toEqual(links.filter((link) => board.cuts?.some((cut) => cut.every((end) => link.includes(end)))));
    }
  });

  test('a message only arrives at a running node, from another running node that can reach it', () => {
    for (const { timeline, own: stepEvents, name } of frames) {
      for (const event of stepEvents) {
        if (event.kind !== 'arrival') continue;
        const { from, node } = event;
        const earlierEvents = timeline.events.slice(0, timeline.events.indexOf(event));
        expect(
          [
            getDrawnStatus(earlierEvents, from),
            getDrawnStatus(earlierEvents, node),
            isDrawnCut(earlierEvents, from, node),
            from === node,
          ],
          name,
        ).toEqual(['up', 'up', false, false]);
      }
    }
  });

  test('the messages in flight match the model’s, and every other message has arrived or been lost', () => {
    for (const { timeline, board, name } of frames) {
      const sendings = timeline.events.filter((event) => event.kind === 'sending');
      expect(new Set(sendings.flatMap(({ waiting }) => waiting)), name).toEqual(new Set(board.messages));
      expect(
        timeline.events.flatMap((event) => ('sending' in event && !event.route ? event.sending : [])).toSorted(),
        name,
      ).toEqual(sendings.flatMap(({ id, waiting }) => (waiting.length === 0 ? id : [])).toSorted());
    }
  });

  test('data is only drawn as lost, on disk or acknowledged if the model agrees', () => {
    for (const { own: stepEvents, before: previousBoard, board, name } of frames) {
      for (const event of stepEvents) {
        if (event.kind !== 'fact' && event.kind !== 'arrival') continue;
        const node = board.nodes[event.node]!;
        const { facts = [], row } = node.summary;
        const isOnDisk =
          row?.isOnDisk ?? facts.some((fact) => fact.isOnDisk && /flushed|new|x = [23]/.test(fact.value));
        if (/on disk|in memory|not flushed/.test(event.label)) {
          expect(event.label.includes('on disk'), name).toBe(isOnDisk);
        }
        if (event.label.startsWith('loses')) {
          expect(serialiseNodeData(node), name).not.toBe(serialiseNodeData(previousBoard.nodes[event.node]!));
        }
        if (event.label === ACKNOWLEDGED) expect(node.role, name).toMatch(/got an ack|success|wrote|added|read/);
      }
    }
  });

  test('on a phone, events are drawn in order and no labels collide', () => {
    for (const { timeline, name } of frames.filter(({ isLast }) => isLast)) {
      const layout = layOutForPhone(timeline);
      const drawnEvents = [...layout.areas];
      // No event may be drawn below a later one.
      expect(
        drawnEvents.filter(([event, { y }]) =>
          drawnEvents.some(([otherEvent, otherArea]) => event.at! < otherEvent.at! && y > otherArea.y),
        ),
        name,
      ).toEqual([]);
      expect(listLabelCollisions(layout), name).toEqual([]);
    }
  });

  test('a run’s only partition is drawn as one shape, however many links it cuts', () => {
    for (const { timeline, name } of frames.filter(({ isLast }) => isLast)) {
      // Only check runs in which all the link events happen at the same time.
      if (new Set(timeline.events.flatMap((event) => ('other' in event ? event.at : []))).size !== 1) continue;
      expect(
        layOutForPhone(timeline).shapes.filter(({ kind }) => kind === 'partition'),
        name,
      ).toHaveLength(1);
    }
  });
});
