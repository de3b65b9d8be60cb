import { isDeepEqual } from '#base/deep-equal.ts';
import type { DesignPage } from '#content/compiled.ts';
import type { Finding, FindingId } from '#optional/design/rules/answers.ts';
import type { DesignConfig } from '#optional/design/rules/model.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import { formatSeenOn } from '#view/figures/transcript/seen-on.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import type { LoadedDesign } from './load-design.ts';

interface RecordLinkProps {
  readonly design: Pick<LoadedDesign, 'model' | 'page'>;
  readonly setUp: DesignConfig;
  readonly findingId: FindingId;
  readonly finding: Finding;
}

type DesignRecord = DesignPage['records'][number];

/**
 * Links to the most similar run that was recorded on real servers, if this question and scope have any. The link only
 * says "Seen on" if both the settings and the moves were the same.
 */
export function RecordLink({ design: { model, page }, setUp, findingId, finding }: RecordLinkProps) {
  const findingMoves = finding.steps.map(({ move }) => move);
  /** Counts the settings that differ, plus one if the moves differ. */
  const countDifferences = ({ settings, moves }: DesignRecord): number => {
    // A recording doesn't include the settings that were added to the model later.
    const recordedSettings = completeSettings(model, settings);
    const recordedMoves = moves.map((json): unknown => JSON.parse(json));
    return (
      model.settings.filter((setting) => recordedSettings[setting.id] !== setUp.settings[setting.id]).length +
      Number(!isDeepEqual(recordedMoves, findingMoves))
    );
  };
  const [record] = page.records
    .filter(({ question, scope }) => question === findingId.question && scope === findingId.scope)
    .toSorted((a, b) => countDifferences(a) - countDifferences(b));
  if (!record) return null;
  return (
    <a href={href(`/learn/records/${record.id}/`)}>
      {countDifferences(record) === 0 ? formatSeenOn(record) : `A similar run on ${record.system} ${record.version}`}
    </a>
  );
}
