import type { CheckBank, DrillFamilySummary } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { chooseNextLevel, type DrillAnswer } from '#study/drills/next-level.ts';
import {
  buildDrillMetadata,
  drillLevels,
  parseDrillId,
  type DrillLevel,
  type DrillFactory,
} from '#study/assessment/drill-metadata.ts';
import { loadDrills } from '#device/services/content/load-drills.ts';
import { computeContentDigest, openVisitRecord } from '#device/services/device/visits.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import type { Services } from '#device/services/services.ts';
import type { QuestionProgress } from '#view/features/item/open-item.ts';
import { createModelState } from '#view/features/page/screen-model.ts';
import { createWriteQueue } from '#view/features/saving/write-queue.ts';

/** Drills never run out, so the screen pauses after this many and offers to stop. */
export const DRILLS_PER_SET = 5;

interface DrillState {
  /** `undefined` while the families are loading, and `null` if they are unavailable. */
  readonly drillOf: DrillFactory | null | undefined;
  /** `null` before and after a set. `number` counts from 1 within the set. */
  readonly open: { readonly item: Item; readonly level: DrillLevel; readonly number: number } | null;
  /** What the learner has done in the open drill. */
  readonly work: QuestionProgress | undefined;
  /** The last answers of earlier visits, which set the level to begin with. */
  readonly earlier: readonly DrillAnswer[];
  /** All answers of this visit. */
  readonly answers: readonly DrillAnswer[];
  readonly error: StorageError | null;
}

type DrillVisit = Omit<DrillState, 'drillOf' | 'error'>;

export type DrillModel = ReturnType<typeof createDrillModel>;

export function createDrillModel(services: Services, family: DrillFamilySummary, bank: CheckBank) {
  const { state, set } = createModelState<DrillState>({
    drillOf: undefined,
    open: null,
    work: undefined,
    earlier: [],
    answers: [],
    error: null,
  });
  const queue = createWriteQueue(services, (error) => set({ error }));
  const record = openVisitRecord<DrillVisit>(services.navigation, `drills ${family.id}`, family);
  state.subscribe(({ drillOf, error: _error, ...visit }) => {
    if (drillOf && (visit.open || visit.answers.length > 0)) record.save(visit);
  });

  /**
   * An unfinished set goes on, unless an update has changed its open drill. The result of a finished one is only shown
   * again after Back or a reload.
   */
  const visitToResume = (drillOf: DrillFactory): DrillVisit | undefined => {
    const visit = record.read();
    if (!visit?.open) return record.isReturn() ? visit : undefined;
    const { item } = visit.open;
    const drill = parseDrillId(item.id, [family]);
    return drill &&
      computeContentDigest(drillOf(buildDrillMetadata(family, drill.level, drill.seed))) === computeContentDigest(item)
      ? visit
      : undefined;
  };

  /** The level of the next drill. */
  const level = () => chooseNextLevel([...state.value.earlier, ...state.value.answers]);
  const addAnswer = (isRight: boolean) => {
    const { open, answers } = state.value;
    if (!open) return;
    set({ answers: [...answers, { level: open.level, isRight }] });
    void queue.write([{ kind: 'drillAnswered', family: family.id, level: open.level, isRight }]);
  };

  return {
    state,
    level,
    load: async () => {
      const [drillOf] = await Promise.all([loadDrills(), queue.leftoversWritten]);
      const row = await services.progress.row('practice', 'all');
      const earlier = (row.ok ? (row.value?.drills ?? []) : []).flatMap((answer) =>
        drillLevels
          .filter((each) => answer.family === family.id && answer.level === each)
          .map((each) => ({ ...answer, level: each })),
      );
      set({ drillOf, earlier, ...(drillOf && visitToResume(drillOf)) });
    },

    /** Begins a set, shows its next drill, or ends it. */
    next: () => {
      const { drillOf, open } = state.value;
      if (!drillOf || open?.number === DRILLS_PER_SET) return set({ open: null, work: undefined });
      const item = drillOf(buildDrillMetadata(family, level(), services.newSeed()), { isFresh: true });
      set({ open: { item, level: level(), number: (open?.number ?? 0) + 1 }, work: undefined });
    },

    keepWork: (work: QuestionProgress) => set({ work }),

    right: () => addAnswer(true),

    /** Only the first miss grades the card, so that practising for longer does not set the learner further back. */
    missed: (elapsedMs: number) => {
      const [card] = family.cards;
      const major = bank.cardMajors[card] ?? 1;
      if (state.value.answers.every(({ isRight }) => isRight)) {
        void queue.write([{ kind: 'recallAnswered', card, major, grade: 'again', elapsedMs }]);
      }
      addAnswer(false);
    },

    retry: queue.flush,
  };
}
