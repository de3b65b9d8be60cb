/**
 * Draws a comparison's two runs on one time axis, as lanes of coloured bars. Using the drawing takes sight and a
 * pointer, so `ComparisonPanel` also lists the same entries as buttons.
 */
import type { VNode } from 'preact';
import type { RunComparison } from '#optional/lab/rules/comparison/compare.ts';
import {
  describeFaultsAt,
  comparedRunLabels,
  type LabTimelineEntry,
} from '#optional/lab/rules/comparison/comparison-text.ts';
import { getTimelineTopic } from '#optional/lab/rules/comparison/lanes.ts';
import type { ComparisonSide } from '#optional/lab/rules/comparison/divergence.ts';
import {
  getFirstFaultMark,
  type TimelineMark,
  type LaneSegment,
  type LabTimeline,
} from '#optional/lab/rules/comparison/timeline.ts';
import { formatVirtualTime } from '#optional/lab/rules/lab-text.ts';
import { Crown } from '#view/ui/drawing/shapes.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { getTermHue } from '#content/figures/term-hues.ts';
import styles from './comparison.module.css';

interface ComparisonTimelinesProps {
  readonly comparison: RunComparison;
  /** The moments of each run that the learner can jump to. */
  readonly entries: Readonly<Record<ComparisonSide, readonly LabTimelineEntry[]>>;
  /** The moment that the sentence above the timelines is about. */
  readonly highlight: { readonly side: ComparisonSide; readonly at: number } | null;
  /** Called to show one of the two runs on the board, at the given moment. */
  readonly onOpen: (side: ComparisonSide, mark: TimelineMark) => void;
}

/** Converts a time to its position on the axis, from 0 to 1. Times outside the axis are clamped. */
type TimeScale = (time: number) => number;

const toPercent = (fraction: number): string => `${fraction * 100}%`;
/** Fault numbers would overlap if they were closer together than this fraction of the axis. */
const MIN_FAULT_GAP_FRACTION = 0.08;
/** On a phone, one letter takes up about this fraction of the axis. */
const LETTER_WIDTH_FRACTION = 0.026;
/** A node's value can be long, so it's shown if this many letters fit. Other labels are shown in full or not at all. */
const MIN_VALUE_LETTERS = 5;

export function ComparisonTimelines({ comparison, entries, highlight, onOpen }: ComparisonTimelinesProps) {
  const { original, setUp, span, own, changed } = comparison;
  const [from, until] = span;
  const scale: TimeScale = (time) => Math.max(0, Math.min(1, (time - from) / (until - from)));
  const lanes = [...own.lanes, ...changed.lanes];
  const heldValues = [
    ...new Set(
      lanes.flatMap(({ segments }) => segments.flatMap(({ tone, label }) => (tone === 'held' ? [label] : []))),
    ),
  ];
  const faultGroups = groupNearbyFaults(own.faults, scale);
  // Only mark the requests' outcomes if a client with a lane has a failed request.
  const showsOutcomes = [...own.requests, ...changed.requests].some(
    ({ hasFailed, client }) => hasFailed && lanes.some(({ name }) => name === client),
  );
  const maxNameLength = Math.max(...lanes.map(({ name }) => name.length));
  const openNearest = (side: ComparisonSide, position: number): void => {
    const distanceTo = ({ at }: TimelineMark): number => Math.abs(scale(at) - position);
    const [nearest] = entries[side].toSorted((a, b) => distanceTo(a) - distanceTo(b));
    if (nearest) onOpen(side, nearest);
  };
  return (
    <div
      class={styles.timelines}
      style={{ '--names': maxNameLength === 0 ? '0px' : `${Math.min(maxNameLength, 9) + 1.5}ch` }}
    >
      <p class={styles.topic}>
        {getTimelineTopic(setUp).title}
        {heldValues.length > 1 && ', where equal states share a colour'}.
        {showsOutcomes && ' A request succeeds at ✓, and is rejected or times out at ✕.'} Tap to watch.
      </p>
      {(['own', 'changed'] as const).map((side) => (
        <div key={side} class={styles.run}>
          <button
            type="button"
            data-print="yes"
            class={styles.name}
            onClick={() => onOpen(side, getFirstFaultMark(comparison[side]))}
          >
            <span class="hidden-text">Watch: </span>
            {comparedRunLabels[side]}
            <Icon name="chevron" />
          </button>
          <Lanes
            timeline={comparison[side]}
            highlightTime={highlight?.side === side ? highlight.at : null}
            onTap={(position) => openNearest(side, position)}
            {...{ scale, heldValues, showsOutcomes }}
          />
        </div>
      ))}
      <div class={styles.axis} aria-hidden="true">
        {faultGroups.map(([firstFault], index) => (
          <b key={index} class={styles.number} style={{ left: toPercent(scale(firstFault?.at ?? 0)) }}>
            {index + 1}
          </b>
        ))}
        <span>{formatVirtualTime(from, setUp.entry)}</span>
        <span>{formatVirtualTime(until, setUp.entry)}</span>
      </div>
      {faultGroups.length > 0 && (
        <ol class={styles.faults} aria-label="Faults in both runs">
          {faultGroups.map((group, index) => (
            <li key={index}>
              <b class={styles.number} aria-hidden="true">
                {index + 1}
              </b>
              {group
                .map(({ at }) => `${formatVirtualTime(at, setUp.entry)}: ${describeFaultsAt(original, at)}.`)
                .join(' ')}
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}

interface LanesProps {
  readonly timeline: LabTimeline;
  readonly scale: TimeScale;
  /** The labels of both runs' `held` segments, such as stored values. A label's index here decides its colour. */
  readonly heldValues: readonly string[];
  readonly showsOutcomes: boolean;
  readonly highlightTime: number | null;
  /** Called with the tap's position on the axis, from 0 to 1. */
  readonly onTap: (position: number) => void;
}

function Lanes({
  timeline: { lanes, takeovers, faults, requests },
  scale,
  heldValues,
  showsOutcomes,
  highlightTime,
  onTap,
}: LanesProps) {
  const styleAtTime = (time: number) => ({ left: toPercent(scale(time)) });
  // Only draw crowns if there's a `good` segment, in which a Raft cluster can commit. A lock's lane already names its
  // holder, so crowns would only repeat that.
  const elections = lanes.some(({ segments }) => segments.some(({ tone }) => tone === 'good')) ? takeovers : [];
  const handleTap = ({ clientX, currentTarget }: MouseEvent): void => {
    const { left, width } = (currentTarget as HTMLElement).getBoundingClientRect();
    onTap((clientX - left) / width);
  };
  return (
    <div class={styles.lanes} aria-hidden="true" data-timeline data-single={lanes.length === 1} onClick={handleTap}>
      {lanes.map(({ name, segments }) => (
        <div key={name} class={styles.lane}>
          <span class={styles.node}>{name}</span>
          {segments.map((segment, index) => (
            <Bar
              key={index}
              {...{ segment, heldValues }}
              from={scale(segment.at)}
              until={scale(segments[index + 1]?.at ?? Infinity)}
            />
          ))}
          {showsOutcomes && <Outcomes requests={requests.filter(({ client }) => client === name)} scale={scale} />}
        </div>
      ))}
      {faults.map((fault) => (
        <i key={fault.at} class={styles.fault} style={styleAtTime(fault.at)} />
      ))}
      {elections
        .filter((election) => scale(election.at) > 0)
        .map((election, index) => (
          <svg key={index} class={styles.crown} style={styleAtTime(election.at)} viewBox="-10 -8 20 16">
            <Crown at={[0, 0]} />
          </svg>
        ))}
      {highlightTime !== null && <i class={styles.found} style={styleAtTime(highlightTime)} />}
    </div>
  );
}

const Outcomes = ({ requests, scale }: Pick<LabTimeline, 'requests'> & Pick<LanesProps, 'scale'>): VNode => (
  <>
    {requests.map(
      ({ endedAt, hasFailed }, index) =>
        endedAt !== null &&
        scale(endedAt) > 0 && (
          <span key={index} class={styles.outcome} data-failed={hasFailed} style={{ left: toPercent(scale(endedAt)) }}>
            <Icon name={hasFailed ? 'cross' : 'check'} />
          </span>
        ),
    )}
  </>
);

interface BarProps {
  readonly segment: LaneSegment;
  readonly heldValues: readonly string[];
  /** The bar's start and end on the axis, from 0 to 1. */
  readonly from: number;
  readonly until: number;
}

function Bar({ segment: { label, tone }, heldValues, from, until }: BarProps) {
  if (until === from) return null;
  const lettersNeeded = tone === 'held' ? Math.min(label.length, MIN_VALUE_LETTERS) : label.length;
  return (
    <span
      class={styles.bar}
      data-tone={tone}
      // The offset of 3 starts the cycle of colours at indigo.
      data-hue={tone === 'held' ? getTermHue(3 + heldValues.indexOf(label)) : undefined}
      style={{ left: toPercent(from), width: toPercent(until - from) }}
    >
      {until - from >= (lettersNeeded + 1) * LETTER_WIDTH_FRACTION && <span>{label}</span>}
    </span>
  );
}

/** Groups the faults that are close together on the axis. Each group shares one number. */
function groupNearbyFaults(faults: readonly TimelineMark[], scale: TimeScale): readonly (readonly TimelineMark[])[] {
  const groups: TimelineMark[][] = [];
  for (const fault of faults) {
    const lastGroup = groups.at(-1);
    if (lastGroup?.[0] && scale(fault.at) - scale(lastGroup[0].at) < MIN_FAULT_GAP_FRACTION) lastGroup.push(fault);
    else groups.push([fault]);
  }
  return groups;
}
