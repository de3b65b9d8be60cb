/**
 * The text that explains a comparison to the learner. It compares their own run (`own` is its timeline, and
 * `original.setUp` its config) with a changed run (`changed` and `setUp`). A timeline's segments each describe a state
 * in a `clause`, and two states count as the same if their clauses are equal.
 */
import { formatList } from '#base/format-list.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { findNetworkSplits } from '../cut-links.ts';
import type { LabConfig } from '../lab-config.ts';
import { isFaultMove } from '#optional/lab/rules/narration/fault-events.ts';
import { labFaultVerbs, formatViolationReason, formatVirtualTime } from '../lab-text.ts';
import { computeComparisonMetrics, differsNotably, type ComparisonMetric } from './metrics.ts';
import { isNetworkChange } from './lab-changes.ts';
import type { RunComparison } from './compare.ts';
import { getNodeNoun } from './lanes.ts';
import { explainNoEffect } from './no-effect.ts';
import { groupNodesByPartition, type OriginalRun, type TimestampedMove } from './original-run.ts';
import type { RunDivergence, ComparisonSide } from './divergence.ts';
import type { TimelineMark, LabTimeline } from './timeline.ts';
import { getUnsafeReason } from './warning.ts';

export const comparedRunLabels: Readonly<Record<ComparisonSide, string>> = { own: 'Your run', changed: 'Changed run' };
const runNouns: Readonly<Record<ComparisonSide, string>> = { own: 'your run', changed: 'the changed run' };

export const formatNodeList = (setUp: LabConfig, nodes: readonly NodeId[]): string =>
  formatList(nodes.map((node) => getNodeNoun(setUp, node)));

export interface ComparisonSummary {
  /** The most important result, or the reason why there isn't one. */
  readonly sentence: string;
  /** Describes what happened at the key moment. */
  readonly cause: string | null;
  /** The run in which the key moment happens. */
  readonly side: ComparisonSide;
  /** The key moment, which is the one the learner should look at. */
  readonly mark: TimelineMark | null;
}

/**
 * Reports, in order of priority: an invariant violation, an effect that clients notice, a difference in how the runs
 * end, or a difference inside the cluster. Unless there's a violation, it starts with a warning if the nodes' roles
 * make the comparison unfair.
 */
export function summariseComparison(comparison: RunComparison): ComparisonSummary {
  const violationSummary = summariseViolation(comparison);
  const summary = violationSummary ?? summariseDifference(comparison);
  if (violationSummary || !comparison.roleMismatch) return summary;
  return { ...summary, sentence: joinSentences(UNFAIR_COMPARISON_MESSAGE, summary.sentence) };
}

const UNFAIR_COMPARISON_MESSAGE =
  'This comparison isn’t fair, because the nodes have different roles when your first fault happens.';

function summariseDifference(comparison: RunComparison): ComparisonSummary {
  const { divergence } = comparison;
  const metricText = describeMetricChange(comparison);
  if (divergence === null) {
    return { sentence: metricText ?? describeNoEffect(comparison), cause: null, side: 'changed', mark: null };
  }
  const { side } = divergence;
  const divergenceText = describeDivergence(comparison, divergence);
  const cause = divergence[side].cause && `At that moment in ${runNouns[side]}: ${divergence[side].cause}`;
  // The divergence goes in `sentence`, after any metric change, if it never ends, or if no metric changed and the runs
  // end differently. Otherwise, it's only given as the cause.
  const isDivergenceTheResult = divergence.endsAt === null || (metricText === null && !haveSameEnding(comparison));
  if (isDivergenceTheResult) {
    return { sentence: joinSentences(metricText, divergenceText), cause, side, mark: divergence };
  }
  return {
    sentence: metricText ?? describeNoEffect(comparison),
    cause: joinSentences(divergenceText, cause),
    side,
    mark: divergence,
  };
}

const joinSentences = (...sentences: readonly (string | null)[]): string => sentences.filter(Boolean).join(' ');

function summariseViolation({ own, changed, setUp }: RunComparison): ComparisonSummary | null {
  const violation = changed.violation ?? own.violation;
  if (violation === null) return null;
  const side = changed.violation ? 'changed' : 'own';
  const formatWhen = ({ at }: TimelineMark): string => `at ${formatVirtualTime(at, setUp.entry)}`;
  const sentence =
    own.violation && changed.violation
      ? `The change doesn’t help, because the changed run violates “${violation.invariant}” ${formatWhen(violation)}, and yours violates ${own.violation.invariant === violation.invariant ? 'it' : `“${own.violation.invariant}”`} ${formatWhen(own.violation)}.`
      : `Only ${runNouns[side]} violates “${violation.invariant}”, ${formatWhen(violation)}.`;
  return { sentence, cause: formatViolationReason(violation.why), side, mark: violation };
}

/** Describes the most important metric that changed noticeably, or returns `null` if none did. */
function describeMetricChange(comparison: RunComparison): string | null {
  const metric = selectRelevantMetrics(comparison).find(differsNotably);
  if (metric === undefined) return null;
  const { subject, own, changed, format } = metric;
  return `${subject} ${changed > own ? 'rises' : 'falls'} from ${format(own)} to ${format(changed)}.`;
}

/** Returns the metrics that the change could plausibly affect. The others mostly differ by chance. */
function selectRelevantMetrics(comparison: RunComparison): readonly ComparisonMetric[] {
  const { change, divergence, own, changed } = comparison;
  const metrics = computeComparisonMetrics(comparison);
  // `badTime` measures time spent in a bad state, and `inside` metrics aren't visible to clients.
  const badTime = metrics.find(({ kind }) => kind === 'badTime');
  if (badTime === undefined || isNetworkChange(change)) {
    return metrics.filter(({ kind }) => kind !== 'inside' || divergence !== null);
  }
  // A `switch` change (such as turning on Pre-Vote) is meant to prevent something, so it had no effect if both runs go
  // through the same states.
  return change.group === 'switch' && getStateSequenceKey(own) === getStateSequenceKey(changed) ? [] : [badTime];
}

/** A key that's equal for two runs if they go through the same states, whatever the timing. */
const getStateSequenceKey = ({ lanes }: LabTimeline): string =>
  lanes
    .flatMap(({ segments }) => segments.map(({ clause }) => clause))
    .filter((clause, index, clauses) => clause !== clauses[index - 1])
    .join();

function describeDivergence({ setUp }: RunComparison, { at, endsAt, own, changed }: RunDivergence): string {
  const formatTime = (value: number): string => formatVirtualTime(value, setUp.entry);
  const durationText = endsAt === null ? '' : ` for ${formatTime(endsAt - at)}`;
  return `At ${formatTime(at)} the runs diverge${durationText}. In your run, ${own.clause}. In the changed run, ${changed.clause}.`;
}

/** Whether every lane that both runs have ends in the same state. */
const haveSameEnding = ({ own, changed }: RunComparison): boolean =>
  own.lanes.every(({ name, segments }) => {
    const changedLane = changed.lanes.find((lane) => lane.name === name);
    return changedLane === undefined || changedLane.segments.at(-1)?.clause === segments.at(-1)?.clause;
  });

function describeNoEffect(comparison: RunComparison): string {
  const opening = comparison.divergence === null ? 'The result is the same' : 'The result is about the same';
  return `${opening}${describeCommonResult(comparison)}. ${explainNoEffect(comparison)}`;
}

/**
 * Describes the outcome that both runs share, as a clause that starts with ": ", or returns `''` if a few words can't
 * sum it up. It's worth stating because the learner may have expected something else.
 */
function describeCommonResult(comparison: RunComparison): string {
  const { original, own, setUp } = comparison;
  const badTime = computeComparisonMetrics(comparison).find(({ kind }) => kind === 'badTime');
  if (badTime) {
    const [originalText, changedText] = [badTime.own, badTime.changed].map(badTime.format);
    const durationsText =
      originalText === changedText
        ? `${originalText} in both runs`
        : `${originalText} in your run and ${changedText} in the changed run`;
    return `: ${badTime.subject.toLowerCase()} is ${durationsText}`;
  }
  // Otherwise, report the final value, provided that all the nodes that end with one (tone `held`) agree on it. Reading
  // `own` is enough, because the callers have established that the runs end alike.
  const lanesWithValue = own.lanes.filter(
    ({ name, segments }) => setUp.names.includes(name) && segments.at(-1)?.tone === 'held',
  );
  const [value, ...otherValues] = new Set(lanesWithValue.map(({ segments }) => segments.at(-1)?.label));
  if (value === undefined || otherValues.length > 0) return '';
  const names = formatNodeList(
    original.setUp,
    lanesWithValue.map(({ name }) => original.setUp.names.indexOf(name)),
  );
  return `: in both runs, ${names} ${lanesWithValue.length > 1 ? 'end' : 'ends'} with “${value}”`;
}

/** Lists the caveats that the learner needs to know about before trusting the comparison. */
export function listComparisonCaveats({
  original,
  change,
  joins,
  roleMismatch,
  missedMoveCount,
}: RunComparison): readonly string[] {
  const partitionGroups = groupNodesByPartition(original);
  // For each added node, `joins` names the existing node whose side of a partition it's on.
  const addedNodeNotes = joins.map(
    (existingNode, index) =>
      `${change.added[index]} is on the same side as ${formatNodeList(original.setUp, partitionGroups.find((group) => group.includes(existingNode)) ?? [])}.`,
  );
  const formatSubjectAndVerb = (names: readonly string[]): string =>
    `${formatList(names) || 'nobody'} ${names.length > 1 ? 'are' : 'is'}`;
  return [
    ...(partitionGroups.length > 1 ? addedNodeNotes : []),
    ...(change.group === 'number' && change.note ? [change.note] : []),
    ...(roleMismatch
      ? [
          `The first fault hits nodes in different roles, because ${formatSubjectAndVerb(roleMismatch.own)} in charge in your run at that time, and ${formatSubjectAndVerb(roleMismatch.changed)} in the changed run.`,
        ]
      : []),
    ...(missedMoveCount > 0
      ? [
          `${missedMoveCount === 1 ? 'One of your moves wasn’t' : `${missedMoveCount} of your moves weren’t`} possible in the changed run.`,
        ]
      : []),
  ];
}

/** Describes all the faults that happen at one time, such as "D is cut off". */
export function describeFaultsAt({ setUp, faults }: OriginalRun, time: number): string {
  const moves = faults.flatMap((fault) => (fault.at === time ? [fault.move] : []));
  const nodeClauses = moves.flatMap((move) =>
    isFaultMove(move) && 'node' in move ? [`${getNodeNoun(setUp, move.node)} ${labFaultVerbs[move.kind]}`] : [],
  );
  const clauses = [
    ...nodeClauses,
    ...describeLinkChanges(setUp, moves, 'cut'),
    ...describeLinkChanges(setUp, moves, 'heal'),
  ];
  return formatList(clauses);
}

/** Returns a clause for each network split that the moves of this kind make or heal. */
function describeLinkChanges(
  labConfig: LabConfig,
  moves: readonly TimestampedMove['move'][],
  kind: 'cut' | 'heal',
): readonly string[] {
  const cuts = moves.flatMap((move) => (move.kind === kind && 'between' in move ? [move.between] : []));
  return findNetworkSplits({ cuts }, labConfig.order).map(({ sides }) => {
    const [smallerSide = [], largerSide = []] = sides.toSorted((a, b) => a.length - b.length);
    // One node against all the others, in a cluster of at least three, reads as "D is cut off".
    if (smallerSide.length === 1 && largerSide.length > 1 && largerSide.length === labConfig.order.length - 1) {
      return `${formatNodeList(labConfig, smallerSide)} ${labFaultVerbs[kind]}`;
    }
    return `${formatNodeList(labConfig, smallerSide)} can ${kind === 'cut' ? 'no longer' : 'once again'} reach ${formatNodeList(labConfig, largerSide)}`;
  });
}

export interface ComparisonTotal {
  readonly name: string;
  readonly own: string;
  readonly changed: string;
}

/**
 * Builds the rows of the totals table: "Known to be unsafe" and "Guarantee violated" if they apply to either run, and
 * then the metrics.
 */
export function listComparisonTotals(comparison: RunComparison): readonly ComparisonTotal[] {
  const { original, setUp, own, changed } = comparison;
  const formatUnsafe = (labConfig: LabConfig): string => (getUnsafeReason(labConfig) === null ? 'no' : 'yes');
  const formatViolation = ({ violation }: LabTimeline): string => violation?.invariant ?? 'none';
  const safetyRow = { name: 'Known to be unsafe', own: formatUnsafe(original.setUp), changed: formatUnsafe(setUp) };
  const violationRow = { name: 'Guarantee violated', own: formatViolation(own), changed: formatViolation(changed) };
  return [
    ...(safetyRow.own === 'yes' || safetyRow.changed === 'yes' ? [safetyRow] : []),
    ...(own.violation || changed.violation ? [violationRow] : []),
    ...computeComparisonMetrics(comparison).map(({ name, format, ...values }) => ({
      name,
      own: format(values.own),
      changed: format(values.changed),
    })),
  ];
}

export interface LabTimelineEntry extends TimelineMark {
  readonly text: string;
}

/**
 * Describes one run's timeline in chronological order, with one sentence per point in time. It leaves out states that
 * ended, and takeovers that happened, before the visible time range.
 */
export function listTimelineEntries(
  { original, setUp, span: [startTime], ...timelines }: RunComparison,
  side: ComparisonSide,
): readonly LabTimelineEntry[] {
  const { lanes, takeovers, faults, violation } = timelines[side];
  const visibleSegments = lanes.flatMap(({ segments }) =>
    segments.filter((_, index) => (segments[index + 1]?.at ?? Infinity) > startTime),
  );
  const entries = [
    ...faults.map((mark) => ({ ...mark, text: describeFaultsAt(original, mark.at) })),
    ...takeovers
      .filter(({ at }) => at >= startTime)
      .map((mark) => ({ ...mark, text: `${getNodeNoun(setUp, setUp.names.indexOf(mark.name))} takes over` })),
    ...visibleSegments.map(({ at, steps, clause }) => ({ at, steps, text: clause })),
    ...(violation ? [{ ...violation, text: `“${violation.invariant}” is violated` }] : []),
  ];
  const entriesByTime = new Map<number, LabTimelineEntry>();
  for (const { at, steps, text } of entries.toSorted((a, b) => a.at - b.at)) {
    const existingEntry = entriesByTime.get(at);
    entriesByTime.set(at, {
      at,
      steps: Math.max(steps, existingEntry?.steps ?? 0),
      text: existingEntry ? `${existingEntry.text}; ${text}` : text,
    });
  }
  return [...entriesByTime.values()].map((entry) => ({
    ...entry,
    text: `At ${formatVirtualTime(entry.at, setUp.entry)}, ${entry.text}.`,
  }));
}
