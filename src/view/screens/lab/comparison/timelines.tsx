/** The two runs on one axis of time. The picture is for eyes and fingers, and the same entries are also listed as buttons. */
import type { VNode } from 'preact';
import type { RunComparison } from '#simulation/lab/comparison/compare.ts';
import {
  describeFaultsAt,
  comparedRunLabels,
  type LabTimelineEntry,
} from '#simulation/lab/comparison/comparison-text.ts';
import { getTimelineTopic } from '#simulation/lab/comparison/lanes.ts';
import type { ComparisonSide } from '#simulation/lab/comparison/divergence.ts';
import {
  getFirstFaultMark,
  type TimelineMark,
  type LaneSegment,
  type LabTimeline,
} from '#simulation/lab/comparison/timeline.ts';
import { formatVirtualTime } from '#simulation/lab/lab-text.ts';
import { Crown } from '#view/ui/drawing/shapes.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { getTermHue } from '#content/figures/term-hues.ts';
import styles from './comparison.module.css';

interface TimelinesProps {
  readonly comparison: RunComparison;
  readonly entries: Readonly<Record<ComparisonSide, readonly LabTimelineEntry[]>>;
  /** The moment that the sentence above the picture is about. */
  readonly highlight: { readonly side: ComparisonSide; readonly at: number } | null;
  readonly onOpen: (side: ComparisonSide, mark: TimelineMark) => void;
}

/** Where a time lies on the axis, from 0 to 1. */
type Scale = (at: number) => number;

const percent = (share: number): string => `${share * 100}%`;
/** Numbers that are closer than this share of the axis would cover each other. */
const CLOSEST = 0.08;
/** On a phone, a letter takes about this share of the axis. */
const LETTER = 0.026;
/** What a node holds can be long, and its beginning is worth showing. Any other label is shown whole or not at all. */
const LEAST_LETTERS = 5;

export function ComparisonTimelines({ comparison, entries, highlight, onOpen }: TimelinesProps) {
  const { original, setUp, span, own, changed } = comparison;
  const [from, until] = span;
  const scale: Scale = (at) => Math.max(0, Math.min(1, (at - from) / (until - from)));
  const lanes = [...own.lanes, ...changed.lanes];
  const held = [
    ...new Set(
      lanes.flatMap(({ stretches }) => stretches.flatMap(({ tone, label }) => (tone === 'held' ? [label] : []))),
    ),
  ];
  const faults = grouped(own.faults, scale);
  const showsOutcomes = [...own.requests, ...changed.requests].some(
    ({ hasFailed, client }) => hasFailed && lanes.some(({ name }) => name === client),
  );
  const longestName = Math.max(...lanes.map(({ name }) => name.length));
  const openNearest = (side: ComparisonSide, share: number): void => {
    const distance = ({ at }: TimelineMark): number => Math.abs(scale(at) - share);
    const [nearest] = entries[side].toSorted((one, other) => distance(one) - distance(other));
    if (nearest) onOpen(side, nearest);
  };
  return (
    <div
      class={styles.timelines}
      style={{ '--names': longestName === 0 ? '0px' : `${Math.min(longestName, 9) + 1.5}ch` }}
    >
      <p class={styles.topic}>
        {getTimelineTopic(setUp).title}
        {held.length > 1 && ', where equal states share a colour'}.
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
            onTap={(share) => openNearest(side, share)}
            {...{ scale, held, showsOutcomes }}
          />
        </div>
      ))}
      <div class={styles.axis} aria-hidden="true">
        {faults.map(([first], index) => (
          <b key={index} class={styles.number} style={{ left: percent(scale(first?.at ?? 0)) }}>
            {index + 1}
          </b>
        ))}
        <span>{formatVirtualTime(from, setUp.entry)}</span>
        <span>{formatVirtualTime(until, setUp.entry)}</span>
      </div>
      {faults.length > 0 && (
        <ol class={styles.faults} aria-label="Faults in both runs">
          {faults.map((group, index) => (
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
  readonly scale: Scale;
  /** All values of both runs, so that equal ones get the same colour. */
  readonly held: readonly string[];
  readonly showsOutcomes: boolean;
  readonly highlightTime: number | null;
  readonly onTap: (share: number) => void;
}

function Lanes({
  timeline: { lanes, takeovers, faults, requests },
  scale,
  held,
  showsOutcomes,
  highlightTime,
  onTap,
}: LanesProps) {
  const at = (time: number) => ({ left: percent(scale(time)) });
  // Where a lane names who holds the lock, crowns would only repeat it.
  const elections = lanes.some(({ stretches }) => stretches.some(({ tone }) => tone === 'good')) ? takeovers : [];
  const tap = ({ clientX, currentTarget }: MouseEvent): void => {
    const { left, width } = (currentTarget as HTMLElement).getBoundingClientRect();
    onTap((clientX - left) / width);
  };
  return (
    <div class={styles.lanes} aria-hidden="true" data-timeline data-single={lanes.length === 1} onClick={tap}>
      {lanes.map(({ name, stretches }) => (
        <div key={name} class={styles.lane}>
          <span class={styles.node}>{name}</span>
          {stretches.map((stretch, index) => (
            <Bar
              key={index}
              {...{ stretch, held }}
              from={scale(stretch.at)}
              until={scale(stretches[index + 1]?.at ?? Infinity)}
            />
          ))}
          {showsOutcomes && <Outcomes requests={requests.filter(({ client }) => client === name)} scale={scale} />}
        </div>
      ))}
      {faults.map((fault) => (
        <i key={fault.at} class={styles.fault} style={at(fault.at)} />
      ))}
      {elections
        .filter((crown) => scale(crown.at) > 0)
        .map((crown, index) => (
          <svg key={index} class={styles.crown} style={at(crown.at)} viewBox="-10 -8 20 16">
            <Crown at={[0, 0]} />
          </svg>
        ))}
      {highlightTime !== null && <i class={styles.found} style={at(highlightTime)} />}
    </div>
  );
}

const Outcomes = ({ requests, scale }: Pick<LabTimeline, 'requests'> & Pick<LanesProps, 'scale'>): VNode => (
  <>
    {requests.map(
      ({ endedAt, hasFailed }, index) =>
        endedAt !== null &&
        scale(endedAt) > 0 && (
          <span key={index} class={styles.outcome} data-failed={hasFailed} style={{ left: percent(scale(endedAt)) }}>
            <Icon name={hasFailed ? 'cross' : 'check'} />
          </span>
        ),
    )}
  </>
);

interface BarProps {
  readonly stretch: LaneSegment;
  readonly held: readonly string[];
  readonly from: number;
  readonly until: number;
}

function Bar({ stretch: { label, tone }, held, from, until }: BarProps) {
  if (until === from) return null;
  const letters = tone === 'held' ? Math.min(label.length, LEAST_LETTERS) : label.length;
  return (
    <span
      class={styles.bar}
      data-tone={tone}
      data-hue={tone === 'held' ? getTermHue(3 + held.indexOf(label)) : undefined}
      style={{ left: percent(from), width: percent(until - from) }}
    >
      {until - from >= (letters + 1) * LETTER && <span>{label}</span>}
    </span>
  );
}

/** Faults that follow each other closely share one number. */
function grouped(faults: readonly TimelineMark[], scale: Scale): readonly (readonly TimelineMark[])[] {
  const groups: TimelineMark[][] = [];
  for (const fault of faults) {
    const last = groups.at(-1);
    if (last?.[0] && scale(fault.at) - scale(last[0].at) < CLOSEST) last.push(fault);
    else groups.push([fault]);
  }
  return groups;
}
