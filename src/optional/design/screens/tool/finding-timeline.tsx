import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Finding } from '#optional/design/rules/answers.ts';
import { StateStrip, StateStripRows } from '#view/figures/timeline/state-strip.tsx';
import type { StripConfig } from '#view/figures/timeline/strip-lines.ts';
import { Timeline } from '#view/figures/timeline/timeline.tsx';
import { findingToTimeline } from './finding-to-timeline.ts';

interface FindingTimelineProps {
  readonly finding: Finding;
  /** How many steps have been played. */
  readonly step: number;
  /** The name of the harm, which is shown at the end of the run. */
  readonly harm: string;
}

const STRIP_CONFIG: StripConfig = { timelineOptions: {}, showsDisk: true };

/** With more lanes, the state strip uses rows, because columns would be too narrow for their text on a phone. */
const MAX_STRIP_COLUMNS = 5;

/** A timeline of the steps so far, above a strip that shows each node's current state. */
export function FindingTimeline({ finding, step, harm }: FindingTimelineProps): VNode {
  const timeline = useMemo(() => findingToTimeline(finding, step, harm), [finding, step, harm]);
  const boards = [finding.start, ...finding.steps.map(({ board }) => board)];
  const Strip = timeline.lanes.length > MAX_STRIP_COLUMNS ? StateStripRows : StateStrip;
  return (
    <Timeline timeline={timeline} title="The run so far" scrolls>
      <Strip
        state={boards[step] ?? finding.start}
        before={boards[step - 1]}
        lanes={timeline.lanes}
        config={STRIP_CONFIG}
      />
    </Timeline>
  );
}
