import { nounFor } from '#base/plural.ts';
import type { DesignAnswer } from '#simulation/design/answers.ts';
import type { SettingValues } from '#simulation/design/model.ts';
import { differencesOf } from './alternative-text.ts';
import { settingLine } from './finding-text.ts';
import { operationsWords } from './no-alternative-text.ts';
import type { Design } from './load-design.ts';
import { decisiveAlternative, easiestFindingId, firstAlternative, isComparing } from './risk-alternatives.ts';
import type { DesignReport } from './use-design-report.ts';

/** What fits in the space that the panel reserves on a phone. The comparison lists every setting. */
const MOST_CHARACTERS = 105;
/** Naming one of a pair would suggest that changing it alone is enough. */
const FEWEST_NAMED = 2;

/**
 * Names the learner's own values behind a harm, or returns `null` while searching. Other values only appear in a
 * comparison, with their cost and pitfall.
 */
export function causingSettings(
  design: Design,
  settings: SettingValues,
  report: DesignReport,
  answer: DesignAnswer,
): string | null {
  const alternative = firstAlternative(report, answer, easiestFindingId(answer));
  if (!alternative && isComparing(report)) return null;
  if (!alternative) {
    return operationsWords(design.model, settings)
      ? 'Nothing that we compare prevents this, but it can depend on how you restart or promote servers.'
      : 'We found no setting or placement on our list that prevents this.';
  }
  const differences = differencesOf(design, settings, alternative).filter(({ isAssumed }) => !isAssumed);
  const all = differences.flatMap(({ setting, yours }) => (yours === undefined ? [] : settingLine(setting, yours)));
  const named = all.filter(
    (_, index) => index < FEWEST_NAMED || all.slice(0, index + 1).join().length <= MOST_CHARACTERS,
  );
  const list = `${named.join('; ')}.`;
  // Of several settings, one may only make up for the cost of another.
  if (differences.length === 1 && decisiveAlternative(report, answer)) {
    return `Your setting that causes this in the model:\n${list}`;
  }
  const share = named.length < all.length ? ' include' : '';
  return `Your relevant ${nounFor(all.length, 'setting')}${share}:\n${list}`;
}
