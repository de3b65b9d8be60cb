import type { VNode } from 'preact';
import type { CheckBank, ModuleSummary } from '#content/compiled.ts';
import { buildCheck } from '#study/assessment/assessment.ts';
import { MIN_CORRECT_TO_PASS } from '#study/assessment/check-result.ts';
import { ITEMS_PER_CHECK } from '#study/assessment/check-size.ts';
import { useServices } from '#device/services/services.ts';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { AttemptFrame } from '../attempt-frame.tsx';
import { createAttemptModel } from '../attempt-model.ts';
import { CheckResult } from './check-result.tsx';
import { CheckStart } from './check-start.tsx';
import { RetryMissed } from './retry-missed.tsx';

interface CheckData {
  readonly bank: CheckBank;
  readonly sections: ModuleSummary['sections'];
  readonly hasRevisionSheet: boolean;
  /** The other modules that have a check. */
  readonly otherModules: readonly ModuleSummary[];
}

export const checkScreen: Screen<CheckData> = {
  isFocused: true,
  activity: 'check',
  load: async ({ module = '' }, content) => {
    const [bank, { modules }] = await Promise.all([content.check(module), content.track()]);
    if (!bank) return undefined;
    const moduleIndex = modules.findIndex(({ id }) => id === module);
    const otherModules = modules.filter(({ id, checkItemCount }) => id !== module && checkItemCount > 0);
    return {
      bank,
      sections: modules[moduleIndex]?.sections ?? [],
      hasRevisionSheet: modules[moduleIndex]?.hasRevisionSheet === true,
      otherModules,
    };
  },
  title: ({ bank }) => `Check ${bank.module.id}: ${bank.module.title}`,
  View: CheckView,
};

function CheckView({ data: { bank, sections, hasRevisionSheet, otherModules } }: { readonly data: CheckData }): VNode {
  const services = useServices();
  const { id: moduleId, title, hue } = bank.module;
  const model = useScreenModel(() => createAttemptModel(services, buildCheck(bank)));
  const { attempt: shownAttempt, unsavedCount, page, passedModules, readSections } = model.state.value;
  // `readSections` is `null` if it isn't known, in which case no section counts as unread.
  const unreadSections = sections.filter(({ id }) => readSections?.has(id) === false);
  // `passedModules` was read before the attempt, so this is false for later passes, and on a return to this one.
  const isFirstPassSaved = shownAttempt?.result?.passed && !passedModules.has(moduleId) && unsavedCount === 0;
  const completesCourse = isFirstPassSaved && otherModules.every(({ id }) => passedModules.has(id));
  const ResultPage = page === 'retry' ? RetryMissed : CheckResult;
  return (
    <AttemptFrame
      model={model}
      title={`Check ${moduleId}`}
      back={{ path: `/learn/${moduleId}/`, name: title }}
      hue={hue}
      note={`pass mark ${MIN_CORRECT_TO_PASS} of ${ITEMS_PER_CHECK}`}
      onNext={completesCourse ? () => services.navigation.go('/you/finished/') : undefined}
      renderResult={(attempt) => (
        <ResultPage key={attempt.attempt} {...{ bank, sections, unreadSections, model, attempt }} />
      )}
    >
      <CheckStart {...{ unreadSections, bank, hasRevisionSheet, model }} />
    </AttemptFrame>
  );
}
