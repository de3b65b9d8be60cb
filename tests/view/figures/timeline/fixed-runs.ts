/** The runs that a course draws without a board, and what must hold for the drawing of any run. */
import { runSimulation } from '#authoring/parse/run-simulation.ts';
import { expandRuns } from '#authoring/parse/expand-runs.ts';
import type { Run } from '#content/figures/figure.ts';
import type { HistoryOperation } from '#content/reference/models.ts';
import { historyToRun } from '#view/figures/model-map/model-history.ts';
import { findSceneCollisions } from '#view/figures/pictures/collisions.ts';
import type { StoryLayout } from '#view/figures/timeline/lay-out-story.ts';
import { createPlaybackLayout } from '#view/figures/timeline/playback.ts';
import { runToStory } from '#view/figures/timeline/run-to-story.ts';
import { recordToRun } from '#view/figures/transcript/record-to-run.ts';
import { getPinnedCourse, filterPinnedJson } from '#tests/support/pinned-course.ts';

export interface NamedRun {
  readonly name: string;
  readonly run: Run;
}

export const listFixedRuns = (): readonly NamedRun[] =>
  [...getPinnedCourse().writtenFiles].flatMap(([path, json]) => {
    const named = (run: Run, index: number): NamedRun => ({ name: `${path.split('/').at(-1)} ${index + 1}`, run });
    if (path.includes('/records/')) return [recordToRun(json as never) ?? []].flat().map(named);
    const filled = expandRuns(filterPinnedJson(json), runSimulation);
    if (!filled.ok) throw new Error(`A simulation in ${path} fails.`);
    return runsIn(filled.value).map(named);
  });

function runsIn(json: unknown): readonly Run[] {
  if (typeof json !== 'object' || json === null) return [];
  if ('operations' in json && 'forbiddenBy' in json) return [historyToRun(json.operations as HistoryOperation[])];
  return [...('nodes' in json && 'events' in json ? [json as Run] : []), ...Object.values(json).flatMap(runsIn)];
}

export const PHONE_TIMELINE_WIDTH = 294;

export const layOutFixedRun = (run: Run, width = PHONE_TIMELINE_WIDTH, known = run.events.length): StoryLayout =>
  createPlaybackLayout(runToStory(run, known), width)(known);

/** The labels that cover each other or leave the canvas. */
export function listLabelCollisions({ scene, shapes, width, height }: StoryLayout): readonly string[] {
  const inShapes = shapes.flatMap(({ at: [x, y], size, lines = [] }) =>
    lines.map((text, index) => ({
      text,
      at: [x + size[0] / 2, y + size[1] / 2 + 13 * (index - (lines.length - 1) / 2)] as [number, number],
    })),
  );
  return findSceneCollisions({ scene: { ...scene, notes: [...scene.notes!, ...inShapes] }, width, height }).map(
    ({ shape, other }) => `${shape.name} ${other?.name ?? 'outside'}`,
  );
}

/** The pairs of things on one lane that are drawn in another order than they happened. */
export function findMisorderedEvents(run: Run): readonly string[] {
  const story = runToStory(run);
  const { heights } = layOutFixedRun(run);
  const points = run.events.flatMap((event, index) => {
    const own = story.events.flatMap((drawn, place) =>
      drawn.move === index + 1 && drawn.kind !== 'sending' ? { drawn, y: heights[place]! } : [],
    );
    const { drawn, y } = own[0]!;
    const { at, text } = event;
    if (event.kind === 'cut') return [];
    if (event.kind !== 'message') {
      return own.map((point, isEnd) => ({
        text,
        lane: event.node,
        at: isEnd && 'until' in event ? event.until : at,
        y: point.y,
      }));
    }
    const sending = story.events.findIndex(
      (other) => other.kind === 'sending' && 'sending' in drawn && other.id === drawn.sending,
    );
    const sent = { text, lane: event.from, at, y: heights[sending]! };
    return event.isLost || event.isUnderWay ? [sent] : [sent, { text, lane: event.to, at: event.arrives, y }];
  });
  return points.flatMap((one) =>
    points.flatMap((other) =>
      one.lane === other.lane && one.at < other.at && !(one.y < other.y) ? `${one.text} / ${other.text}` : [],
    ),
  );
}
