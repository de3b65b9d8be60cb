/** What a comparison says. */
import { listed } from '#base/format-list.ts';
import type { NodeId } from '#simulation/simulator/protocol.ts';
import { splitsAmong } from '../cut-links.ts';
import type { LabSetUp } from '../lab-config.ts';
import { isFault } from '#simulation/lab/narration/fault-events.ts';
import { faultWords, sentenceOf, timeText } from '../lab-text.ts';
import { amountsOf, differsNotably, type Amount } from './metrics.ts';
import { isOfNetwork } from './lab-changes.ts';
import type { Comparison } from './compare.ts';
import { nounOf } from './lanes.ts';
import { whyNoEffect } from './no-effect.ts';
import { nodeGroupsOf, type Original, type TimedMove } from './original-run.ts';
import type { Parting, Side } from './divergence.ts';
import type { Mark, Timeline } from './timeline.ts';
import { dangerOf } from './warning.ts';

export const runNames: Readonly<Record<Side, string>> = { own: 'Your run', changed: 'Changed run' };
const inRun: Readonly<Record<Side, string>> = { own: 'your run', changed: 'the changed run' };

export const nodesText = (setUp: LabSetUp, nodes: readonly NodeId[]): string =>
  listed(nodes.map((node) => nounOf(setUp, node)));

export interface Finding {
  /** The result that matters most, or why there is none. */
  readonly sentence: string;
  /** What has happened at the moment to look at. */
  readonly cause: string | null;
  /** The moment to look at. */
  readonly side: Side;
  readonly mark: Mark | null;
}

/** A broken rule matters most, then what clients feel, then how the runs end, and then what happens inside the cluster. */
export function findingOf(comparison: Comparison): Finding {
  const broken = brokenRuleOf(comparison);
  const finding = broken ?? differenceOf(comparison);
  if (broken || !comparison.otherRoles) return finding;
  return { ...finding, sentence: joined(UNFAIR, finding.sentence) };
}

const UNFAIR = 'This comparison isn’t fair, because the nodes have different roles when your first fault happens.';

function differenceOf(comparison: Comparison): Finding {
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

function brokenRuleOf({ own, changed, setUp }: Comparison): Finding | null {
  const violation = changed.violation ?? own.violation;
  if (violation === null) return null;
  const side = changed.violation ? 'changed' : 'own';
  const when = ({ at }: Mark): string => `at ${timeText(at, setUp.entry)}`;
  const sentence =
    own.violation && changed.violation
      ? `The change doesn’t help, because the changed run violates “${violation.invariant}” ${when(violation)}, and yours violates ${own.violation.invariant === violation.invariant ? 'it' : `“${own.violation.invariant}”`} ${when(own.violation)}.`
      : `Only ${inRun[side]} violates “${violation.invariant}”, ${when(violation)}.`;
  return { sentence, cause: sentenceOf(violation.why), side, mark: violation };
}

function resultOf(comparison: Comparison): string | null {
  const amount = candidatesOf(comparison).find(differsNotably);
  if (amount === undefined) return null;
  const { subject, own, changed, text } = amount;
  return `${subject} ${changed > own ? 'rises' : 'falls'} from ${text(own)} to ${text(changed)}.`;
}

/** The amounts that may be the result of a change. The others mostly differ by chance. */
function candidatesOf(comparison: Comparison): readonly Amount[] {
  const { change, parting, own, changed } = comparison;
  const amounts = amountsOf(comparison);
  const badTime = amounts.find(({ kind }) => kind === 'badTime');
  if (badTime === undefined || isOfNetwork(change)) {
    return amounts.filter(({ kind }) => kind !== 'inside' || parting !== null);
  }
  // A switch is meant to prevent something, and it has not done so if the same things happen in both runs.
  return change.group === 'switch' && storyOf(own) === storyOf(changed) ? [] : [badTime];
}

const storyOf = ({ lanes }: Timeline): string =>
  lanes
    .flatMap(({ stretches }) => stretches.map(({ clause }) => clause))
    .filter((clause, index, all) => clause !== all[index - 1])
    .join();

function partingText({ setUp }: Comparison, { at, endsAt, own, changed }: Parting): string {
  const time = (value: number): string => timeText(value, setUp.entry);
  const length = endsAt === null ? '' : ` for ${time(endsAt - at)}`;
  return `At ${time(at)} the runs diverge${length}. In your run, ${own.clause}. In the changed run, ${changed.clause}.`;
}

const endAlike = ({ own, changed }: Comparison): boolean =>
  own.lanes.every(({ name, stretches }) => {
    const other = changed.lanes.find((lane) => lane.name === name);
    return other === undefined || other.stretches.at(-1)?.clause === stretches.at(-1)?.clause;
  });

function noEffect(comparison: Comparison): string {
  const same = comparison.parting === null ? 'The result is the same' : 'The result is about the same';
  return `${same}${commonResult(comparison)}. ${whyNoEffect(comparison)}`;
}

/** What both runs come to, if a few words can say it. It is worth naming, because the reader may have expected something else. */
function commonResult(comparison: Comparison): string {
  const { original, own, setUp } = comparison;
  const badTime = amountsOf(comparison).find(({ kind }) => kind === 'badTime');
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
  const names = nodesText(
    original.setUp,
    holders.map(({ name }) => original.setUp.names.indexOf(name)),
  );
  return `: in both runs, ${names} ${holders.length > 1 ? 'end' : 'ends'} with “${value}”`;
}

/** What the reader has to know to trust the comparison. */
export function caveatsOf({ original, change, joins, otherRoles, missedMoves }: Comparison): readonly string[] {
  const sides = nodeGroupsOf(original);
  const newcomers = joins.map(
    (host, index) =>
      `${change.added[index]} is on the same side as ${nodesText(original.setUp, sides.find((side) => side.includes(host)) ?? [])}.`,
  );
  const who = (names: readonly string[]): string => `${listed(names) || 'nobody'} ${names.length > 1 ? 'are' : 'is'}`;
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
export function faultsText({ setUp, faults }: Original, at: number): string {
  const moves = faults.flatMap((fault) => (fault.at === at ? [fault.move] : []));
  const ofNodes = moves.flatMap((move) =>
    isFault(move) && 'node' in move ? [`${nounOf(setUp, move.node)} ${faultWords[move.kind]}`] : [],
  );
  const parts = [...ofNodes, ...linkClauses(setUp, moves, 'cut'), ...linkClauses(setUp, moves, 'heal')];
  return listed(parts);
}

function linkClauses(setUp: LabSetUp, moves: readonly TimedMove['move'][], kind: 'cut' | 'heal'): readonly string[] {
  const cuts = moves.flatMap((move) => (move.kind === kind && 'between' in move ? [move.between] : []));
  return splitsAmong({ cuts }, setUp.order).map(({ sides }) => {
    const [few = [], many = []] = sides.toSorted((one, other) => one.length - other.length);
    if (few.length === 1 && many.length > 1 && many.length === setUp.order.length - 1) {
      return `${nodesText(setUp, few)} ${faultWords[kind]}`;
    }
    return `${nodesText(setUp, few)} can ${kind === 'cut' ? 'no longer' : 'once again'} reach ${nodesText(setUp, many)}`;
  });
}

export interface Total {
  readonly name: string;
  readonly own: string;
  readonly changed: string;
}

/** What is known about the set-ups comes before what their two runs have shown. */
export function comparedTotals(comparison: Comparison): readonly Total[] {
  const { original, setUp, own, changed } = comparison;
  const unsafe = (each: LabSetUp): string => (dangerOf(each) === null ? 'no' : 'yes');
  const broken = ({ violation }: Timeline): string => violation?.invariant ?? 'none';
  const safety = { name: 'Known to be unsafe', own: unsafe(original.setUp), changed: unsafe(setUp) };
  const rule = { name: 'Guarantee violated', own: broken(own), changed: broken(changed) };
  return [
    ...(safety.own === 'yes' || safety.changed === 'yes' ? [safety] : []),
    ...(own.violation || changed.violation ? [rule] : []),
    ...amountsOf(comparison).map(({ name, text, ...values }) => ({
      name,
      own: text(values.own),
      changed: text(values.changed),
    })),
  ];
}

export interface Entry extends Mark {
  readonly text: string;
}

/** Everything that a timeline shows, as sentences in the order of time. */
export function timelineEntries(
  { original, setUp, span: [from], ...timelines }: Comparison,
  side: Side,
): readonly Entry[] {
  const { lanes, crowns, faults, violation } = timelines[side];
  const shown = lanes.flatMap(({ stretches }) =>
    stretches.filter((_, index) => (stretches[index + 1]?.at ?? Infinity) > from),
  );
  const parts = [
    ...faults.map((mark) => ({ ...mark, text: faultsText(original, mark.at) })),
    ...crowns
      .filter(({ at }) => at >= from)
      .map((mark) => ({ ...mark, text: `${nounOf(setUp, setUp.names.indexOf(mark.name))} takes over` })),
    ...shown.map(({ at, steps, clause }) => ({ at, steps, text: clause })),
    ...(violation ? [{ ...violation, text: `“${violation.invariant}” is violated` }] : []),
  ];
  const byTime = new Map<number, Entry>();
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
    text: `At ${timeText(entry.at, setUp.entry)}, ${entry.text}.`,
  }));
}
