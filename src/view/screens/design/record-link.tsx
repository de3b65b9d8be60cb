import type { DesignPage } from '#content/compiled.ts';
import type { Finding, FindingId } from '#simulation/design/answers.ts';
import type { DesignConfig } from '#simulation/design/model.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { formatSeenOn } from '#view/figures/transcript/seen-on.ts';
import { href } from '#device/services/device/navigation-service.ts';
import type { LoadedDesign } from './load-design.ts';

interface RecordLinkProps {
  readonly design: Pick<LoadedDesign, 'model' | 'page'>;
  readonly setUp: DesignConfig;
  readonly id: FindingId;
  readonly finding: Finding;
}

type DesignRecord = DesignPage['records'][number];

/** Links to the nearest run on real servers. It says "Seen on" only if both the settings and the moves were the same. */
export function RecordLink({ design: { model, page }, setUp, id, finding }: RecordLinkProps) {
  const played = finding.steps.map(({ move }) => JSON.stringify(move)).join();
  const differences = ({ settings, moves }: DesignRecord): number => {
    // A recording does not name the settings that were added after it.
    const recorded = completeSettings(model, settings);
    return (
      model.settings.filter((one) => recorded[one.id] !== setUp.settings[one.id]).length +
      Number(moves.join() !== played)
    );
  };
  const [record] = page.records
    .filter(({ question, scope }) => question === id.question && scope === id.scope)
    .toSorted((one, other) => differences(one) - differences(other));
  if (!record) return null;
  return (
    <a href={href(`/learn/records/${record.id}/`)}>
      {differences(record) === 0 ? formatSeenOn(record) : `A similar run on ${record.system} ${record.version}`}
    </a>
  );
}
