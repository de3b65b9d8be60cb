import type { ModuleSummary } from '#content/compiled.ts';
import { computeModuleState, type ModuleState } from '#study/progress/course/module-state.ts';
import type { Services } from '#device/services/services.ts';
import { loadExtraStepOffers, type ExtraStepOffers } from '#view/features/modules/extra-step-offers.ts';
import { getSectionStatuses, type SectionStatuses } from '#view/features/modules/section-status.ts';
import { loadAndWatch, createLatestLoader, createModelState } from '#view/features/page/screen-model.ts';
import { readStanding } from '#device/services/study/read-standing.ts';

interface ModulePageState {
  /** Each section's status, by section ID. */
  readonly statuses: SectionStatuses;
  /** The unplayed extra steps of finished sections, by section ID. */
  readonly extras: ExtraStepOffers;
  /** The learner's progress in the module, or `undefined` until the log has been read. */
  readonly state: ModuleState | undefined;
}

/**
 * Tracks which of a module's sections the learner has read or started, and their check result. Updates when the log
 * changes.
 */
export function createModuleModel(
  { progress, content }: Pick<Services, 'progress' | 'content'>,
  module: ModuleSummary,
) {
  const { state, set } = createModelState<ModulePageState>({
    statuses: new Map(),
    extras: new Map(),
    state: undefined,
  });
  const load = createLatestLoader(async (isLatest) => {
    const standing = await readStanding({ progress, content });
    if (!standing.ok || !isLatest()) return;
    set({ statuses: getSectionStatuses([module], standing.value), state: computeModuleState(module, standing.value) });
    const extras = await loadExtraStepOffers(content, standing.value);
    if (isLatest()) set({ extras });
  });
  return { state, watch: () => loadAndWatch(progress, load, ['section', 'check', 'prompt']) };
}
