import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Finding } from '#simulation/design/answers.ts';
import { StateStrip, StateStripRows } from '#view/figures/timeline/state-strip.tsx';
import type { StripConfig } from '#view/figures/timeline/strip-lines.ts';
import { Timeline } from '#view/figures/timeline/timeline.tsx';
import { buildFindingStory } from './finding-story.ts';

interface FindingTimelineProps {
  readonly finding: Finding;
  /** How many steps have been played. */
  readonly step: number;
  readonly harm: string;
}

const STRIP: StripConfig = { telling: {}, showsDisk: true };

/** On a phone, more columns would be too narrow for their words. */
const MOST_COLUMNS = 5;

/** The steps so far, above what each node holds now. */
export function FindingTimeline({ finding, step, harm }: FindingTimelineProps): VNode {
  const story = useMemo(() => buildFindingStory(finding, step, harm), [finding, step, harm]);
  const boards = [finding.start, ...finding.steps.map(({ board }) => board)];
  const Strip = story.lanes.length > MOST_COLUMNS ? StateStripRows : StateStrip;
  return (
    <Timeline story={story} title="The run so far" scrolls>
      <Strip state={boards[step] ?? finding.start} before={boards[step - 1]} lanes={story.lanes} setting={STRIP} />
    </Timeline>
  );
}
