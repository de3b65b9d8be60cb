/**
 * Lists the course's fixed runs, and provides layout checks that apply to any run. A fixed run is scripted or recorded,
 * so the learner watches it instead of choosing moves on a board.
 */
import { runSimulation } from '#authoring/parse/run-simulation.ts';
import { expandRuns } from '#authoring/parse/expand-runs.ts';
import type { Run } from '#content/figures/figure.ts';
import type { HistoryOperation } from '#content/reference/models.ts';
import { historyToRun } from '#view/figures/model-map/model-history.ts';
import { findPictureCollisions } from '#view/figures/pictures/collisions.ts';
import type { TimelineLayout } from '#view/figures/timeline/lay-out-in-order.ts';
import { createPlaybackLayout } from '#view/figures/timeline/playback.ts';
import { runToTimeline } from '#view/figures/timeline/run-to-timeline.ts';
import { recordToRun } from '#view/figures/transcript/record-to-run.ts';
import { getPinnedCourse, filterPinnedJson } from '#tests/support/pinned-course.ts';

export interface NamedRun {
  readonly name: string;
  readonly run: Run;
}

export const listFixedRuns = (): readonly NamedRun[] =>
  [...getPinnedCourse().writtenFiles].flatMap(([path, json]) => {
    const toNamedRun = (run: Run, index: number): NamedRun => ({ name: `${path.split('/').at(-1)} ${index + 1}`, run });
    // A record has at most one run.
    if (path.includes('/records/')) return [recordToRun(json as never) ?? []].flat().map(toNamedRun);
    const expandResult = expandRuns(filterPinnedJson(json), runSimulation);
    if (!expandResult.ok) throw new Error(`A simulation in ${path} fails.`);
    return findRuns(expandResult.value).map(toNamedRun);
  });

/** Finds every run in a content file, at any depth. A consistency model's history counts as a run too. */
function findRuns(json: unknown): readonly Run[] {
  if (typeof json !== 'object' || json === null) return [];
  if ('operations' in json && 'forbiddenBy' in json) return [historyToRun(json.operations as HistoryOperation[])];
  return [...('nodes' in json && 'events' in json ? [json as Run] : []), ...Object.values(json).flatMap(findRuns)];
}

export const PHONE_TIMELINE_WIDTH = 294;

/** Lays out the run as it looks when its first `visibleCount` events are shown. */
export const layOutFixedRun = (
  run: Run,
  width = PHONE_TIMELINE_WIDTH,
  visibleCount = run.events.length,
): TimelineLayout => createPlaybackLayout(runToTimeline(run, visibleCount), width)(visibleCount);

/** Lists the labels that overlap each other or extend past the canvas. */
export function listLabelCollisions({ pixels, shapes, width, height }: TimelineLayout): readonly string[] {
  // Turn the text inside shapes into notes, centred and 13 units apart, so that it's checked too.
  const shapeLabels = shapes.flatMap(({ at: [x, y], size, lines = [] }) =>
    lines.map((text, index) => ({
      text,
      at: [x + size[0] / 2, y + size[1] / 2 + 13 * (index - (lines.length - 1) / 2)] as [number, number],
    })),
  );
  return findPictureCollisions({ pixels: { ...pixels, notes: [...pixels.notes!, ...shapeLabels] }, width, height }).map(
    ({ shape, other }) => `${shape.name} ${other?.name ?? 'outside'}`,
  );
}

/**
 * Finds pairs of events on the same lane that aren't drawn in the order they happened, as "earlier / later" strings.
 */
export function findMisorderedEvents(run: Run): readonly string[] {
  const timeline = runToTimeline(run);
  const { eventYs } = layOutFixedRun(run);
  // Give each event one point for each place where it touches a lane, with its time (`at`) and its drawn position
  // (`y`).
  const points = run.events.flatMap((event, index) => {
    const drawnEvents = timeline.events.flatMap((timelineEvent, eventIndex) =>
      timelineEvent.move === index + 1 && timelineEvent.kind !== 'sending'
        ? { drawn: timelineEvent, y: eventYs[eventIndex]! }
        : [],
    );
    const { drawn: firstDrawn, y } = drawnEvents[0]!;
    const { at, text } = event;
    if (event.kind === 'cut') return [];
    if (event.kind !== 'message') {
      // An event that lasts has a second point, at its end.
      return drawnEvents.map((point, pointIndex) => ({
        text,
        lane: event.node,
        at: pointIndex && 'until' in event ? event.until : at,
        y: point.y,
      }));
    }
    const sendingIndex = timeline.events.findIndex(
      (candidate) => candidate.kind === 'sending' && 'sending' in firstDrawn && candidate.id === firstDrawn.sending,
    );
    const sendPoint = { text, lane: event.from, at, y: eventYs[sendingIndex]! };
    return event.isLost || event.isUnderWay ? [sendPoint] : [sendPoint, { text, lane: event.to, at: event.arrives, y }];
  });
  return points.flatMap((a) =>
    points.flatMap((b) => (a.lane === b.lane && a.at < b.at && !(a.y < b.y) ? `${a.text} / ${b.text}` : [])),
  );
}
