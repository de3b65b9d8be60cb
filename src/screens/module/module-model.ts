import { signal } from '@preact/signals';
import type { ModuleSummary } from '#content/compiled.ts';
import type { Services } from '#services/services.ts';
import { keepLoading } from '#features/page/screen-model.ts';

export type SectionMark = 'new' | 'open' | 'read';

/** Which sections of a module the learner has read or begun. It is updated whenever the log changes. */
export function createModuleModel({ progress }: Pick<Services, 'progress'>, module: ModuleSummary) {
  const marks = signal<ReadonlyMap<string, SectionMark> | null>(null);
  const load = async () => {
    const rows = await progress.rows('section');
    if (!rows.ok) return;
    const isRead = new Map(rows.value.map((row) => [row.section, row.isRead]));
    const markOf = (id: string): SectionMark => (isRead.has(id) ? (isRead.get(id) ? 'read' : 'open') : 'new');
    marks.value = new Map([...module.sections, ...module.deeper].map(({ id }) => [id, markOf(id)]));
  };
  return {
    marks,
    watch: () => keepLoading(progress, load, ['section']),
  };
}
