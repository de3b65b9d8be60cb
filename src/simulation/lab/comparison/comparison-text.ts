/** What a comparison says. */
import { formatList } from '#base/format-list.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { findNetworkSplits } from '../cut-links.ts';
import type { LabConfig } from '../lab-config.ts';
import { isFaultMove } from '#simulation/lab/narration/fault-events.ts';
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
const inRun: Readonly<Record<ComparisonSide, string>> = { own: 'your run', changed: 'the changed run' };

export const formatNodeList = (setUp: LabConfig, nodes: readonly NodeId[]): string =>
  formatList(nodes.map((node) => getNodeNoun(setUp, node)));

export interface ComparisonSummary {
  /** The result that matters most, or why there is none. */
  readonly sentence: string;
  /** What has happened at the moment to look at. */
  readonly cause: string | null;
  /** The moment to look at. */
  readonly side: ComparisonSide;
  readonly mark: TimelineMark | null;
}

/** A broken rule matters most, then what clients feel, then how the runs end, and then what happens inside the cluster. */
export function summariseComparison(comparison: RunComparison): ComparisonSummary {
  const broken = brokenRuleOf(comparison);
  const finding = broken ?? differenceOf(comparison);
  if (broken || !comparison.otherRoles) return finding;
  return { ...finding, sentence: joined(UNFAIR, finding.sentence) };
}

const UNFAIR = 'This comparison isn’t fair, because the nodes have different roles when your first fault happens.';

function differenceOf(comparison: RunComparison): ComparisonSummary {
  const { parting } = comparison;
  const result = resultOf(comparison);
  if (parting === null) return { sentence: result ?? noEffect(comparison), cause: null, side: 'changed', mark: null };
  const { side } = parting;
  const parts = partingText(comparison, parting);
  const cause = parting[side].cause && `At that moment in ${inRun[side]}: ${parting[side].cause}`;
  const isPartingTheResult = parting.endsAt === null || (result === null && !endAlike(comparison));
  if (isPartingTheResult) return { sentence: joined(result, parts), cause, side, mark: parting };
  return { sentence: result ?? noEffect(comparison), cause: joined(parts, cause), side, mark: parting };
}

const joined = (...sentences: readonly (string | null)[]): string => sentences.filter(Boolean).join(' ');

function brokenRuleOf({ own, changed, setUp }: RunComparison): ComparisonSummary | null {
  const violation = changed.violation ?? own.violation;
  if (violation === null) return null;
  const side = changed.violation ? 'changed' : 'own';
  const when = ({ at }: TimelineMark): string => `at ${formatVirtualTime(at, setUp.entry)}`;
  const sentence =
    own.violation && changed.violation
      ? `The change doesn’t help, because the changed run violates “${violation.invariant}” ${when(violation)}, and yours violates ${own.violation.invariant === violation.invariant ? 'it' : `“${own.violation.invariant}”`} ${when(own.violation)}.`
      : `Only ${inRun[side]} violates “${violation.invariant}”, ${when(violation)}.`;
  return { sentence, cause: formatViolationReason(violation.why), side, mark: violation };
}

function resultOf(comparison: RunComparison): string | null {
  const amount = candidatesOf(comparison).find(differsNotably);
  if (amount === undefined) return null;
  const { subject, own, changed, text } = amount;
  return `${subject} ${changed > own ? 'rises' : 'falls'} from ${text(own)} to ${text(changed)}.`;
}

/** The amounts that may be the result of a change. The others mostly differ by chance. */
function candidatesOf(comparison: RunComparison): readonly ComparisonMetric[] {
  const { change, parting, own, changed } = comparison;
  const amounts = computeComparisonMetrics(comparison);
  const badTime = amounts.find(({ kind }) => kind === 'badTime');
  if (badTime === undefined || isNetworkChange(change)) {
    return amounts.filter(({ kind }) => kind !== 'inside' || parting !== null);
  }
  // A switch is meant to prevent something, and it has not done so if the same things happen in both runs.
  return change.group === 'switch' && storyOf(own) === storyOf(changed) ? [] : [badTime];
}

const storyOf = ({ lanes }: LabTimeline): string =>
  lanes
    .flatMap(({ stretches }) => stretches.map(({ clause }) => clause))
    .filter((clause, index, all) => clause !== all[index - 1])
    .join();

function partingText({ setUp }: RunComparison, { at, endsAt, own, changed }: RunDivergence): string {
  const time = (value: number): string => formatVirtualTime(value, setUp.entry);
  const length = endsAt === null ? '' : ` for ${time(endsAt - at)}`;
  return `At ${time(at)} the runs diverge${length}. In your run, ${own.clause}. In the changed run, ${changed.clause}.`;
}

const endAlike = ({ own, changed }: RunComparison): boolean =>
  own.lanes.every(({ name, stretches }) => {
    const other = changed.lanes.find((lane) => lane.name === name);
    return other === undefined || other.stretches.at(-1)?.clause === stretches.at(-1)?.clause;
  });

function noEffect(comparison: RunComparison): string {
  const same = comparison.parting === null ? 'The result is the same' : 'The result is about the same';
  return `${same}${commonResult(comparison)}. ${explainNoEffect(comparison)}`;
}

/** What both runs come to, if a few words can say it. It is worth naming, because the reader may have expected something else. */
function commonResult(comparison: RunComparison): string {
  const { original, own, setUp } = comparison;
  const badTime = computeComparisonMetrics(comparison).find(({ kind }) => kind === 'badTime');
  if (badTime) {
    const [before, after] = [badTime.own, badTime.changed].map(badTime.text);
    const lengths =
      before === after ? `${before} in both runs` : `${before} in your run and ${after} in the changed run`;
    return `: ${badTime.subject.toLowerCase()} is ${lengths}`;
  }
  const holders = own.lanes.filter(
    ({ name, stretches }) => setUp.names.includes(name) && stretches.at(-1)?.tone === 'held',
  );
  const [value, ...others] = new Set(holders.map(({ stretches }) => stretches.at(-1)?.label));
  if (value === undefined || others.length > 0) return '';
  const names = formatNodeList(
    original.setUp,
    holders.map(({ name }) => original.setUp.names.indexOf(name)),
  );
  return `: in both runs, ${names} ${holders.length > 1 ? 'end' : 'ends'} with “${value}”`;
}

/** What the reader has to know to trust the comparison. */
export function listComparisonCaveats({
  original,
  change,
  joins,
  otherRoles,
  missedMoves,
}: RunComparison): readonly string[] {
  const sides = groupNodesByPartition(original);
  const newcomers = joins.map(
    (host, index) =>
      `${change.added[index]} is on the same side as ${formatNodeList(original.setUp, sides.find((side) => side.includes(host)) ?? [])}.`,
  );
  const who = (names: readonly string[]): string =>
    `${formatList(names) || 'nobody'} ${names.length > 1 ? 'are' : 'is'}`;
  return [
    ...(sides.length > 1 ? newcomers : []),
    ...(change.group === 'number' && change.note ? [change.note] : []),
    ...(otherRoles
      ? [
          `The first fault hits nodes in different roles, because ${who(otherRoles.own)} in charge in your run at that time, and ${who(otherRoles.changed)} in the changed run.`,
        ]
      : []),
    ...(missedMoves > 0
      ? [
          `${missedMoves === 1 ? 'One of your moves wasn’t' : `${missedMoves} of your moves weren’t`} possible in the changed run.`,
        ]
      : []),
  ];
}

/** All faults of one moment, such as "D is cut off". */
export function describeFaultsAt({ setUp, faults }: OriginalRun, at: number): string {
  const moves = faults.flatMap((fault) => (fault.at === at ? [fault.move] : []));
  const ofNodes = moves.flatMap((move) =>
    isFaultMove(move) && 'node' in move ? [`${getNodeNoun(setUp, move.node)} ${labFaultVerbs[move.kind]}`] : [],
  );
  const parts = [...ofNodes, ...linkClauses(setUp, moves, 'cut'), ...linkClauses(setUp, moves, 'heal')];
  return formatList(parts);
}

function linkClauses(
  setUp: LabConfig,
  moves: readonly TimestampedMove['move'][],
  kind: 'cut' | 'heal',
): readonly string[] {
  const cuts = moves.flatMap((move) => (move.kind === kind && 'between' in move ? [move.between] : []));
  return findNetworkSplits({ cuts }, setUp.order).map(({ sides }) => {
    const [few = [], many = []] = sides.toSorted((one, other) => one.length - other.length);
    if (few.length === 1 && many.length > 1 && many.length === setUp.order.length - 1) {
      return `${formatNodeList(setUp, few)} ${labFaultVerbs[kind]}`;
    }
    return `${formatNodeList(setUp, few)} can ${kind === 'cut' ? 'no longer' : 'once again'} reach ${formatNodeList(setUp, many)}`;
  });
}

export interface ComparisonTotal {
  readonly name: string;
  readonly own: string;
  readonly changed: string;
}

/** What is known about the set-ups comes before what their two runs have shown. */
export function listComparisonTotals(comparison: RunComparison): readonly ComparisonTotal[] {
  const { original, setUp, own, changed } = comparison;
  const unsafe = (each: LabConfig): string => (getUnsafeReason(each) === null ? 'no' : 'yes');
  const broken = ({ violation }: LabTimeline): string => violation?.invariant ?? 'none';
  const safety = { name: 'Known to be unsafe', own: unsafe(original.setUp), changed: unsafe(setUp) };
  const rule = { name: 'Guarantee violated', own: broken(own), changed: broken(changed) };
  return [
    ...(safety.own === 'yes' || safety.changed === 'yes' ? [safety] : []),
    ...(own.violation || changed.violation ? [rule] : []),
    ...computeComparisonMetrics(comparison).map(({ name, text, ...values }) => ({
      name,
      own: text(values.own),
      changed: text(values.changed),
    })),
  ];
}

export interface LabTimelineEntry extends TimelineMark {
  readonly text: string;
}

/** Everything that a timeline shows, as sentences in the order of time. */
export function listTimelineEntries(
  { original, setUp, span: [from], ...timelines }: RunComparison,
  side: ComparisonSide,
): readonly LabTimelineEntry[] {
  const { lanes, takeovers, faults, violation } = timelines[side];
  const shown = lanes.flatMap(({ stretches }) =>
    stretches.filter((_, index) => (stretches[index + 1]?.at ?? Infinity) > from),
  );
  const parts = [
    ...faults.map((mark) => ({ ...mark, text: describeFaultsAt(original, mark.at) })),
    ...takeovers
      .filter(({ at }) => at >= from)
      .map((mark) => ({ ...mark, text: `${getNodeNoun(setUp, setUp.names.indexOf(mark.name))} takes over` })),
    ...shown.map(({ at, steps, clause }) => ({ at, steps, text: clause })),
    ...(violation ? [{ ...violation, text: `“${violation.invariant}” is violated` }] : []),
  ];
  const byTime = new Map<number, LabTimelineEntry>();
  for (const { at, steps, text } of parts.toSorted((one, other) => one.at - other.at)) {
    const earlier = byTime.get(at);
    byTime.set(at, {
      at,
      steps: Math.max(steps, earlier?.steps ?? 0),
      text: earlier ? `${earlier.text}; ${text}` : text,
    });
  }
  return [...byTime.values()].map((entry) => ({
    ...entry,
    text: `At ${formatVirtualTime(entry.at, setUp.entry)}, ${entry.text}.`,
  }));
}
