import { useEffect } from 'preact/hooks';
import { MIN_CORRECT_TO_PASS } from '#study/assessment/check-result.ts';
import { ITEMS_PER_CHECK } from '#study/assessment/check-size.ts';
import type { CheckBank, ModuleSummary } from '#content/compiled.ts';
import { useServices } from '#device/services/services.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { QuestionBeads } from '#view/features/item/question-round.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { CheckItemView } from './check-item-view.tsx';
import type { OpenCheckItem } from './check-item.ts';
import { createCheckModel, type CheckModel } from './check-model.ts';
import { isFirstPassSaved } from './check-state.ts';
import { PastAnswer } from './past-answer.tsx';
import { RetryMissed } from './retry-missed.tsx';
import { AttemptResult } from './attempt-result.tsx';
import { CheckStart } from './check-start.tsx';

interface CheckData {
  readonly bank: CheckBank;
  readonly sections: ModuleSummary['sections'];
  readonly deeper: ModuleSummary['deeper'];
  readonly hasRevisionSheet: boolean;
  /** The other modules that have a check. */
  readonly others: readonly ModuleSummary[];
}

export const checkScreen: Screen<CheckData> = {
  isFocused: true,
  load: async ({ module = '' }, content) => {
    const [bank, { modules }] = await Promise.all([content.check(module), content.track()]);
    if (!bank) return undefined;
    const at = modules.findIndex(({ id }) => id === module);
    const others = modules.filter(({ id, items }) => id !== module && items > 0);
    return {
      bank,
      sections: modules[at]?.sections ?? [],
      deeper: modules[at]?.deeper ?? [],
      hasRevisionSheet: modules[at]?.hasRevisionSheet === true,
      others,
    };
  },
  title: ({ bank }) => `Check ${bank.module.id}: ${bank.module.title}`,
  View: CheckView,
};

function CheckView({ data: { bank, sections, deeper, hasRevisionSheet, others } }: { readonly data: CheckData }) {
  const services = useServices();
  const model = useScreenModel(() => createCheckModel(services, bank, [...sections, ...deeper]));
  const { open, attempt, unsavedCount, page, passedModules, readSections, error } = model.state.value;
  const isLastCheck = others.every(({ id }) => passedModules.has(id));
  const unread = sections.filter(({ id }) => readSections?.has(id) === false);
  const isOpen = open !== null;
  const isSaving = !isOpen && unsavedCount > 0 && error === null;
  const finished = !open && !isSaving ? attempt : null;
  const isInAttempt = finished !== null && page !== 'result';
  const goOn =
    isLastCheck && isFirstPassSaved(model.state.value) ? () => services.navigation.go('/you/finished/') : model.next;
  usePageInAddress(model);
  const showsQuestion = isOpen || isInAttempt;
  useEffect(() => (showsQuestion ? services.navigation.holdUpdates() : undefined), [showsQuestion]);

  return (
    <StudyFrame
      hue={bank.module.hue}
      header={
        <PageHeader
          title={`Check ${bank.module.id}`}
          isHeading={!open && !isInAttempt}
          back={{ path: `/learn/${bank.module.id}/`, name: bank.module.title }}
          end={finished ? undefined : `pass mark ${MIN_CORRECT_TO_PASS} of ${ITEMS_PER_CHECK}`}
        />
      }
      progress={open && <Progress model={model} open={open} />}
    >
      <ContinuedElsewhere model={model} />
      {open && (
        <CheckItemView
          key={`${attempt?.attempt} ${open.item.id}`}
          bank={bank}
          model={model}
          open={open}
          onNext={goOn}
        />
      )}
      {/*
        The result appears when it has been saved. If saving fails, it appears together with a notice that says so.
      */}
      {isSaving && <p class="quiet">Saving your answers.</p>}
      {finished && page === 'result' && (
        <AttemptResult key={finished.attempt} unread={unread} model={model} attempt={finished} />
      )}
      {finished && page === 'retry' && (
        <RetryMissed key={finished.attempt} unread={unread} model={model} attempt={finished} />
      )}
      {finished && typeof page === 'number' && (
        <PastAnswer key={`${finished.attempt} ${page}`} bank={bank} model={model} attempt={finished} number={page} />
      )}
      {!open && !attempt && <CheckStart {...{ unread, bank, hasRevisionSheet, model }} />}
      <StorageNotice error={error} onRetry={() => void model.retry()} />
    </StudyFrame>
  );
}

/** Explains why the screen has moved on by itself. */
function ContinuedElsewhere({ model }: { readonly model: CheckModel }) {
  const { isContinuedElsewhere, attempt, page } = model.state.value;
  const isShown = isContinuedElsewhere && attempt !== null && page === 'result';
  const words = attempt?.result
    ? 'You finished this check in another tab or on another device.'
    : 'You continued in another tab or on another device, and those answers count.';
  useEffect(() => void (isShown && announce(words)), [isShown, words]);
  return isShown ? <Notice>{words}</Notice> : null;
}

/** Shows how far the attempt is. The beads only count answers that have been saved. */
function Progress({ model, open }: { readonly model: CheckModel; readonly open: OpenCheckItem }) {
  const { attempt, unsavedCount } = model.state.value;
  if (!attempt) return null;
  const index = attempt.items.indexOf(open.item.id);
  const number = index < 0 ? attempt.answers.length : index + 1;
  const kept = attempt.answers.length - unsavedCount;
  return (
    <QuestionBeads
      count={attempt.items.length}
      answers={attempt.answers.slice(0, kept).map(({ isRight }) => isRight)}
      at={number - 1}
      label={`Question ${number} of ${attempt.items.length}, ${kept} answered`}
    />
  );
}

/**
 * Keeps the #hash of the address in step with the screen. It names an answered item or the result of an attempt, so the
 * learner returns to the same position after reading a section, and a reload does not change what is shown.
 */
function usePageInAddress(model: CheckModel) {
  const { navigation } = useServices();
  const isLoaded = model.state.value.attempts !== null;
  useEffect(() => void model.load(navigation.currentUrl().fragment), []);
  useUrlSync({
    fragment: isLoaded ? model.fragment.value : undefined,
    onChange: ({ fragment }) => model.openFragment(fragment),
  });
}
