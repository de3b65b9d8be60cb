import { signal } from '@preact/signals';
import type { TrackIndex } from '#content/compiled.ts';
import { moduleState, type ModuleState } from '#progress/module-state.ts';
import { readMemories } from '#services/study/concept-memories.ts';
import type { ConceptMemory } from '#scheduling/concept-memory.ts';
import type { Services } from '#services/services.ts';
import { keepLoading } from '#features/page/screen-model.ts';

/** How much of each module the learner has done. It is updated whenever the log changes. */
export function createLearnModel({ progress, content, clock }: Services, track: TrackIndex) {
  const states = signal<ReadonlyMap<string, ModuleState> | null>(null);
  const readSections = signal<ReadonlySet<string>>(new Set());

  let durable: ReadonlySet<string> = new Set();

  /** A load that began earlier but ends later has older data, so it shows nothing. */
  let loads = 0;

  const load = async () => {
    const turn = ++loads;
    const [sections, checks] = await Promise.all([progress.rows('section'), progress.rows('check')]);
    if (!sections.ok || !checks.ok || turn !== loads) return;
    readSections.value = new Set(sections.value.filter(({ isRead }) => isRead).map(({ section }) => section));
    const show = () => {
      states.value = new Map(
        track.modules.map((module) => [module.id, moduleState(module, sections.value, checks.value, durable)]),
      );
    };
    // Which concepts are durable is known only after the whole deck has been loaded. Until then, the model shows what
    // it knew before.
    show();
    const memories = await readMemories({ progress, content, clock });
    if (memories === null || turn !== loads) return;
    const isDurable = ([, { stage }]: readonly [string, ConceptMemory]) => stage === 'durable';
    durable = new Set([...memories.concepts].filter(isDurable).map(([concept]) => concept));
    show();
  };

  return {
    states,
    readSections,
    watch: () => keepLoading(progress, load),
  };
}
