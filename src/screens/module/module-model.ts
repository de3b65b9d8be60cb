import { signal } from '@preact/signals';
import type { ModuleSummary } from '#content/compiled.ts';
import { knownSections } from '#progress/known-sections.ts';
import { moduleState, type ModuleState } from '#progress/module-state.ts';
import type { Services } from '#services/services.ts';
import { keepLoading } from '#features/page/screen-model.ts';

export type SectionMark = 'new' | 'open' | 'read' | 'known';

/** Which sections of a module the learner has read or begun, and how the check went. It is updated whenever the log changes. */
export function createModuleModel({ progress }: Pick<Services, 'progress'>, module: ModuleSummary) {
  const marks = signal<ReadonlyMap<string, SectionMark> | null>(null);
  const state = signal<ModuleState | null>(null);
  const load = async () => {
    const [rows, checks] = await Promise.all([progress.rows('section'), progress.rows('check')]);
    if (!rows.ok || !checks.ok) return;
    const known = knownSections([module], rows.value, checks.value);
    const markOf = (id: string): SectionMark => {
      const row = rows.value.find(({ section }) => section === id);
      if (row?.isRead && !row.isSkipped) return 'read';
      if (known.has(id)) return 'known';
      return row && row.screen > 0 ? 'open' : 'new';
    };
    state.value = moduleState(module, rows.value, checks.value, new Set());
    marks.value = new Map([...module.sections, ...module.deeper].map(({ id }) => [id, markOf(id)]));
  };
  return {
    marks,
    state,
    watch: () => keepLoading(progress, load, ['section', 'check']),
  };
}
