import type { ModuleSummary } from '#content/compiled.ts';
import { moduleState, type ModuleState } from '#study/progress/course/module-state.ts';
import type { Services } from '#device/services/services.ts';
import { loadExtraOffers, type ExtraOffers } from '#view/features/modules/extra-step-offers.ts';
import { sectionMarks, type SectionMarks } from '#view/features/modules/section-status.ts';
import { keepLoading, latestLoad, stateOf } from '#view/features/page/screen-model.ts';
import { readStanding } from '#device/services/study/read-standing.ts';

interface ModulePageState {
  readonly marks: SectionMarks;
  readonly extras: ExtraOffers;
  /** `undefined` until the log has been read. */
  readonly state: ModuleState | undefined;
}

/** Which sections of a module the learner has read or begun, and how the check went. It is updated whenever the log changes. */
export function createModuleModel(
  { progress, content }: Pick<Services, 'progress' | 'content'>,
  module: ModuleSummary,
) {
  const { state, set } = stateOf<ModulePageState>({ marks: new Map(), extras: new Map(), state: undefined });
  const load = latestLoad(async (isLatest) => {
    const standing = await readStanding({ progress, content });
    if (!standing.ok || !isLatest()) return;
    set({ marks: sectionMarks([module], standing.value), state: moduleState(module, standing.value) });
    const extras = await loadExtraOffers(content, standing.value);
    if (isLatest()) set({ extras });
  });
  return { state, watch: () => keepLoading(progress, load, ['section', 'check', 'prompt']) };
}
