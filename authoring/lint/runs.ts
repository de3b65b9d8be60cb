/** Lint rules for runs. A run is a sequence of timed events on several nodes, drawn with one lane per node. */
import { allItems, type Course } from '../course.ts';
import { type ContentIssue, type Located, issueAt, issueIf, locateChild } from '../issue.ts';
import { joinJsonPaths } from '../json-path.ts';
import type { Run, RunEvent } from '#content/figures/figure.ts';
import { allBlocks } from '../paragraphs.ts';
import type { Block } from '#content/lessons/section.ts';
import type { LintRule } from './lint-index.ts';

type LintError = readonly [path: string, reason: string];

/**
 * Checks that every event could have happened in the runs of figures, items and the course's opening example (`hook`).
 * Also checks that each figure's prediction can be answered.
 */
export const checkRuns: LintRule = (course) => [
  ...listRuns(course).flatMap((run) => findRunErrors(run.value).map(([path, reason]) => issueAt(run, path, reason))),
  ...allBlocks(course).flatMap(checkFigurePrediction),
];

function listRuns(course: Course): readonly Located<Run>[] {
  const figureRuns = allBlocks(course).flatMap((block) => {
    if (block.value.kind !== 'figure') return [];
    const { again: secondRun } = block.value;
    return [locateChild(block, '', block.value), ...(secondRun ? [locateChild(block, 'again', secondRun)] : [])];
  });
  const itemRuns = allItems(course).flatMap((item) =>
    'run' in item.value ? [locateChild(item, 'run', item.value.run)] : [],
  );
  const { hook } = course.track.value;
  return [...(hook ? [locateChild(course.track, 'hook.run', hook.run)] : []), ...figureRuns, ...itemRuns];
}

/** Returns the run's impossible events and duplicate nodes, with paths relative to the run. */
export function findRunErrors(run: Run): readonly LintError[] {
  const nodeIds = run.nodes.map((node) => node.id);
  const hasDuplicateNode = nodeIds.some((id, index) => nodeIds.indexOf(id) !== index);
  return [
    ...(hasDuplicateNode ? [['', 'a lane is listed more than once'] as const] : []),
    ...run.events.flatMap((event, index) =>
      findEventErrors(event, index, run, new Set(nodeIds)).map(([path, reason]): LintError => [
        joinJsonPaths(`events[${index}]`, path),
        reason,
      ]),
    ),
  ];
}

function findEventErrors(event: RunEvent, index: number, run: Run, nodeIds: ReadonlySet<string>): readonly LintError[] {
  const previousEvent = run.events[index - 1];
  const unknownNodes = listEventNodes(event).filter((node) => !nodeIds.has(node));
  const errors: LintError[] = unknownNodes.map((node) => ['', `there is no lane ${node} in the run`]);
  if (previousEvent !== undefined && previousEvent.at > event.at) {
    errors.push(['', 'events must be in the order of their time']);
  }
  if ('until' in event && event.until <= event.at) errors.push(['until', 'it ends before it begins']);
  if (event.kind !== 'message') return errors;
  if (event.arrives <= event.at) errors.push(['arrives', 'a message must arrive after it was sent']);
  if (event.from === event.to) errors.push(['to', 'a message must go to another lane']);
  if (isDown(run, event.from, event.at)) errors.push(['from', `${event.from} has crashed and cannot send`]);
  // The remaining checks only apply to a message that arrives, not to one that's lost or still in flight.
  if (event.isLost === true || event.isUnderWay === true) return errors;
  if (isDown(run, event.to, event.arrives)) errors.push(['to', `${event.to} has crashed, so the message must be lost`]);
  if (isCut(run, event.from, event.to, event.arrives)) {
    errors.push(['to', 'the link is cut, so the message must be lost']);
  }
  return errors;
}

function listEventNodes(event: RunEvent): readonly string[] {
  if (event.kind === 'message') return [event.from, event.to];
  return event.kind === 'cut' ? event.between : [event.node];
}

/** Whether the node crashed strictly before `time`, and hasn't restarted by then. */
function isDown(run: Run, nodeId: string, time: number): boolean {
  const crashesAndRestarts = run.events.filter(
    (event) => (event.kind === 'crash' || event.kind === 'restart') && event.node === nodeId && event.at < time,
  );
  const restartsNow = run.events.some(
    (event) => event.kind === 'restart' && event.node === nodeId && event.at === time,
  );
  return crashesAndRestarts.at(-1)?.kind === 'crash' && !restartsNow;
}

/** Whether the link between the two nodes is cut at `time`, in either direction. */
function isCut(run: Run, from: string, to: string, time: number): boolean {
  return run.events.some(
    (event) =>
      event.kind === 'cut' &&
      event.at <= time &&
      time < event.until &&
      event.between.includes(from) &&
      event.between.includes(to),
  );
}

function checkFigurePrediction(block: Located<Block>): readonly ContentIssue[] {
  if (block.value.kind !== 'figure') return [];
  const { shownBefore: eventCountBeforeQuestion, events, prediction } = block.value;
  const hasAnswer = prediction.options.some((option) => option.id === prediction.answer);
  return [
    ...issueIf(eventCountBeforeQuestion >= events.length, block, 'shownBefore', 'nothing is left to predict'),
    ...issueIf(!hasAnswer, block, 'prediction.answer', `there is no option ${prediction.answer}`),
  ];
}
