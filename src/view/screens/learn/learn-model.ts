import { signal } from '@preact/signals';
import type { ModuleSummary, TrackIndex } from '#content/compiled.ts';
import { buildDayOverview } from '#study/planner/day-overview.ts';
import { computeModuleState, type ModuleState } from '#study/progress/course/module-state.ts';
import type { Services } from '#device/services/services.ts';
import { loadExtraStepOffers, type ExtraStepOffers } from '#view/features/modules/extra-step-offers.ts';
import { getSectionStatuses, type SectionStatuses } from '#view/features/modules/section-status.ts';
import { loadAndWatch, createLatestLoader } from '#view/features/page/screen-model.ts';
import { readStudyRows } from '#device/services/study/read-collection.ts';

interface LearnState {
  readonly isLoaded: boolean;
  readonly isCoursePassed: boolean;
  readonly states: ReadonlyMap<string, ModuleState>;
  readonly marks: SectionStatuses;
  readonly extras: ExtraStepOffers;
  /** The module whose sections are listed. `undefined` once nothing is left to do. */
  readonly open: ModuleSummary | undefined;
}

/** How much of each module the learner has done. It is updated whenever the log changes. */
export function createLearnModel({ progress, content, clock }: Services, { modules }: TrackIndex) {
  const open = modules.find(({ status }) => status === 'complete');
  let extras: ExtraStepOffers = new Map();
  const state = signal<LearnState>({
    isLoaded: false,
    isCoursePassed: false,
    states: new Map(),
    marks: new Map(),
    extras,
    open,
  });

  const load = createLatestLoader(async (isLatest) => {
    const rows = await readStudyRows({ progress, content, clock });
    if (!isLatest()) return;
    if (!rows.ok) {
      state.value = { ...state.value, isLoaded: true };
      return;
    }
    const standing = rows.value;
    const { step } = buildDayOverview({ modules, rows: standing, deck: null, index: null, now: clock.now() }).plan;
    const marks = getSectionStatuses(modules, standing);
    const show = () => {
      state.value = {
        isLoaded: true,
        states: new Map(modules.map((each) => [each.id, computeModuleState(each, standing)])),
        marks,
        extras,
        isCoursePassed: standing.isCoursePassed,
        open: step?.kind === 'section' && step.section.isClosing ? undefined : step?.module,
      };
    };
    // The extra steps are known only after the whole deck has been loaded. Until then, the model shows what it knew before.
    show();
    const offers = await loadExtraStepOffers(content, standing);
    if (!isLatest()) return;
    extras = offers;
    show();
  });

  return { state, watch: () => loadAndWatch(progress, load) };
}
