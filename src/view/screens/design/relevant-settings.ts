import { pluralise } from '#base/plural.ts';
import type { DesignAnswer } from '#simulation/design/answers.ts';
import type { SettingValues } from '#simulation/design/model.ts';
import { listSettingDifferences } from './alternative-text.ts';
import { formatSettingLine } from './finding-text.ts';
import { describeOperationsCaveat } from './no-alternative-text.ts';
import type { LoadedDesign } from './load-design.ts';
import {
  findDecisiveAlternative,
  getEasiestFindingId,
  findPreferredAlternative,
  isComparing,
} from './risk-alternatives.ts';
import type { DesignReport } from './use-design-report.ts';

/** What fits in the space that the panel reserves on a phone. The comparison lists every setting. */
const MOST_CHARACTERS = 105;
/** Naming one of a pair would suggest that changing it alone is enough. */
const FEWEST_NAMED = 2;

/**
 * Names the learner's own values behind a harm, or returns `null` while searching. Other values only appear in a
 * comparison, with their cost and pitfall.
 */
export function describeRelevantSettings(
  design: LoadedDesign,
  settings: SettingValues,
  report: DesignReport,
  answer: DesignAnswer,
): string | null {
  const alternative = findPreferredAlternative(report, answer, getEasiestFindingId(answer));
  if (!alternative && isComparing(report)) return null;
  if (!alternative) {
    return describeOperationsCaveat(design.model, settings)
      ? 'Nothing that we compare prevents this, but it can depend on how you restart or promote servers.'
      : 'We found no setting or placement on our list that prevents this.';
  }
  const differences = listSettingDifferences(design, settings, alternative).filter(({ isAssumed }) => !isAssumed);
  const all = differences.flatMap(({ setting, currentLabel }) =>
    currentLabel === undefined ? [] : formatSettingLine(setting, currentLabel),
  );
  const named = all.filter(
    (_, index) => index < FEWEST_NAMED || all.slice(0, index + 1).join().length <= MOST_CHARACTERS,
  );
  const list = `${named.join('; ')}.`;
  // Of several settings, one may only make up for the cost of another.
  if (differences.length === 1 && findDecisiveAlternative(report, answer)) {
    return `Your setting that causes this in the model:\n${list}`;
  }
  const share = named.length < all.length ? ' include' : '';
  return `Your relevant ${pluralise(all.length, 'setting')}${share}:\n${list}`;
}
