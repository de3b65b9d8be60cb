/** What a comparison says. */
import type { NodeId } from '#simulator/protocol.ts';
import { splitsAmong } from '../cut-links.ts';
import type { LabSetUp } from '../lab-set-up.ts';
import { isFault } from '#lab/narration/fault-words.ts';
import { listed } from '#lab/narration/lab-event.ts';
import type { Span } from '../settings.ts';
import { faultWords, timeText } from '../words.ts';
import type { Comparison } from './compare.ts';
import { nounOf, topicOf } from './lanes.ts';
import { sidesOf, type Original, type TimedMove } from './original.ts';
import type { Side } from './parting.ts';
import type { Mark, Timeline } from './timeline.ts';

export const runNames: Readonly<Record<Side, string>> = { own: 'Your run', changed: 'Changed run' };
const inRun: Readonly<Record<Side, string>> = { own: 'your run', changed: 'the changed run' };

export const nodesText = (setUp: LabSetUp, nodes: readonly NodeId[]): string =>
  listed(nodes.map((node) => nounOf(setUp, node)));

export interface Finding {
  /** Where the runs part, or that they do not. */
  readonly sentence: string;
  /** What has happened at that moment. */
  readonly cause: string | null;
  /** The moment to look at. */
  readonly side: Side;
  readonly mark: Mark | null;
}

/** A rule that only one run breaks matters more than anything that the lanes show. */
export function findingOf(comparison: Comparison): Finding {
  const { own, changed, parting, setUp } = comparison;
  const time = (at: number): string => timeText(at, setUp.entry);
  const violation = own.violation ?? changed.violation;
  if (violation && !(own.violation && changed.violation)) {
    const side = own.violation ? 'own' : 'changed';
    const sentence = `Only ${inRun[side]} breaks the rule “${violation.invariant}”, at ${time(violation.at)}.`;
    return { sentence, cause: violation.why, side, mark: violation };
  }
  if (parting === null) return { sentence: agreement(comparison), cause: null, side: 'changed', mark: null };
  const { at, endsAt, side } = parting;
  const when =
    endsAt === null ? `At ${time(at)} the runs part` : `At ${time(at)} the runs part for ${time(endsAt - at)}`;
  const sentence = `${when}. In yours, ${parting.own.clause}. In the changed one, ${parting.changed.clause}.`;
  const { cause } = parting[side];
  return {
    sentence,
    cause: cause && `At that moment in ${inRun[side]}: ${cause}`,
    side,
    mark: parting,
  };
}

/** If the nodes end with a single value, it is worth naming, because the reader may have expected another. */
function agreement({ own: { lanes }, setUp }: Comparison): string {
  const holders = lanes.filter(({ name, stretches }) => name !== '' && stretches.at(-1)?.tone === 'held');
  const [value, ...others] = new Set(holders.map(({ stretches }) => stretches.at(-1)?.label));
  if (value === undefined || others.length > 0) return 'The two timelines never part.';
  const names = nodesText(
    setUp,
    holders.map(({ name }) => setUp.names.indexOf(name)),
  );
  return `The two timelines never part, and in both ${names} ${holders.length > 1 ? 'end' : 'ends'} with “${value}”.`;
}

/** What the reader has to know to trust the comparison. */
export function caveatsOf({ original, change, joins, otherRoles, missedMoves }: Comparison): readonly string[] {
  const sides = sidesOf(original);
  const joined = joins.map(
    (host, index) =>
      `${change.added[index]} is on the side of ${nodesText(original.setUp, sides.find((side) => side.includes(host)) ?? [])}.`,
  );
  const who = (names: readonly string[]): string => `${listed(names) || 'nobody'} ${names.length > 1 ? 'are' : 'is'}`;
  return [
    ...(sides.length > 1 ? joined : []),
    ...(change.group === 'number' && change.note ? [change.note] : []),
    ...(otherRoles
      ? [
          `The first fault hits other roles, because ${who(otherRoles.own)} in charge in your run at that time, and ${who(otherRoles.changed)} in the changed one.`,
        ]
      : []),
    ...(missedMoves > 0
      ? [
          `${missedMoves === 1 ? 'One of your moves was' : `${missedMoves} of your moves were`} not possible in the changed run.`,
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
    if (few.length === 1 && many.length > 1 && many.length === setUp.order.length - 1)
      return `${nodesText(setUp, few)} ${faultWords[kind]}`;
    return `${nodesText(setUp, few)} can ${kind === 'cut' ? 'no longer' : 'again'} reach ${nodesText(setUp, many)}`;
  });
}

export interface Total {
  readonly name: string;
  readonly own: string;
  readonly changed: string;
}

/** Lengths of time are those within the picture, and everything else counts from the beginning. */
export function totalsOf({ own, changed, setUp, span }: Comparison): readonly Total[] {
  const { guide, entry } = setUp;
  const { badTime } = topicOf(setUp);
  const total = (
    name: string,
    measure: (timeline: Timeline) => number,
    text = (value: number) => `${value}`,
  ): Total[] =>
    measure(own) === 0 && measure(changed) === 0
      ? []
      : [{ name, own: text(measure(own)), changed: text(measure(changed)) }];
  const time = (value: number): string => timeText(value, entry);
  const broken = ({ violation }: Timeline): string => violation?.invariant ?? 'none';
  return [
    ...(badTime ? total(badTime, (timeline) => badTimeOf(timeline, span), time) : []),
    ...(guide.picture === 'leases' ? [] : total('Leaders that stepped down', ({ resignations }) => resignations)),
    ...Object.entries(guide.measures ?? {}).flatMap(([name, measure]) => total(name, ({ end }) => measure(end))),
    ...total('Requests answered', ({ requests }) => requests.filter(({ answeredAt }) => answeredAt !== null).length),
    ...(badTime ? [] : total('Longest wait that got an answer', longestWait, time)),
    ...(own.violation || changed.violation
      ? [{ name: 'Rule broken', own: broken(own), changed: broken(changed) }]
      : []),
  ];
}

function badTimeOf({ lanes }: Timeline, [from, until]: Span): number {
  const stretches = lanes[0]?.stretches ?? [];
  return stretches.reduce((sum, { at, tone }, index) => {
    const length = Math.min(stretches[index + 1]?.at ?? until, until) - Math.max(at, from);
    return tone === 'bad' ? sum + Math.max(0, length) : sum;
  }, 0);
}

const longestWait = ({ requests }: Timeline): number =>
  Math.max(0, ...requests.map(({ at, answeredAt }) => (answeredAt ?? at) - at));

export interface Entry extends Mark {
  readonly text: string;
}

/** Everything that a timeline shows, as sentences in the order of time. */
export function entriesOf({ original, setUp, span: [from], ...timelines }: Comparison, side: Side): readonly Entry[] {
  const { lanes, crowns, faults, violation } = timelines[side];
  const shown = lanes.flatMap(({ stretches }) =>
    stretches.filter((_, index) => (stretches[index + 1]?.at ?? Infinity) > from),
  );
  const parts = [
    ...faults.map((mark) => ({ ...mark, text: faultsText(original, mark.at) })),
    ...crowns
      .filter(({ at }) => at >= from)
      .map((mark) => ({ ...mark, text: `${nounOf(setUp, setUp.names.indexOf(mark.name))} takes charge` })),
    ...shown.map(({ at, steps, clause }) => ({ at, steps, text: clause })),
    ...(violation ? [{ ...violation, text: `the rule “${violation.invariant}” is broken` }] : []),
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
