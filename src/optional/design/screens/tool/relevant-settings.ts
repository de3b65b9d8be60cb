import { pluralise } from '#base/plural.ts';
import type { DesignAnswer } from '#optional/design/rules/answers.ts';
import type { SettingValues } from '#optional/design/rules/model.ts';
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

/** This much text fits in the space that the panel reserves on a phone. The comparison lists every setting anyway. */
const MAX_LIST_CHARACTERS = 105;
/**
 * This many settings are listed however long they are, because naming only one of a pair would suggest that changing it
 * alone is enough.
 */
const MIN_LISTED_SETTINGS = 2;

/**
 * Names the learner's current settings that contribute to a harm, which are those that the preferred alternative
 * changes. If there's no such alternative, says so, or returns `null` while the search could still find one.
 *
 * It never suggests other values: those only appear in a comparison, alongside their cost and pitfalls.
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
  const allLines = differences.flatMap(({ setting, currentLabel }) =>
    currentLabel === undefined ? [] : formatSettingLine(setting, currentLabel),
  );
  const listedLines = allLines.filter(
    (_, index) => index < MIN_LISTED_SETTINGS || allLines.slice(0, index + 1).join().length <= MAX_LIST_CHARACTERS,
  );
  const list = `${listedLines.join('; ')}.`;
  // Only name a cause if a single setting differs. With several, one may just offset the cost of another.
  if (differences.length === 1 && findDecisiveAlternative(report, answer)) {
    return `Your setting that causes this in the model:\n${list}`;
  }
  const suffix = listedLines.length < allLines.length ? ' include' : '';
  return `Your relevant ${pluralise(allLines.length, 'setting')}${suffix}:\n${list}`;
}
