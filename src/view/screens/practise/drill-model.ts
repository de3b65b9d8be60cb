/**
 * The model for practising one drill family. A drill is a question generated from a seed, and its level is its
 * difficulty, from 1 to 3.
 */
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
import { computeContentDigest, openVisitRecord } from '#device/services/browser/visits.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { Services } from '#device/services/services.ts';
import type { QuestionProgress } from '#view/features/item/open-item.ts';
import { createModelState } from '#view/features/page/screen-model.ts';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';

/** Drills are generated endlessly, so the screen pauses after this many and offers to stop. */
export const DRILLS_PER_SET = 5;

interface DrillState {
  /** Generates drills. It's `undefined` while the generators are loading, and `null` if they're unavailable. */
  readonly createDrill: DrillFactory | null | undefined;
  /** The current drill, or `null` before and after a set. `number` is its 1-based position in the set. */
  readonly open: { readonly item: Item; readonly level: DrillLevel; readonly number: number } | null;
  /** The learner's progress on the current drill. */
  readonly work: QuestionProgress | undefined;
  /** The most recent answers from earlier visits, which determine the starting level. */
  readonly earlier: readonly DrillAnswer[];
  /** Every answer from this visit. */
  readonly answers: readonly DrillAnswer[];
  readonly error: StorageError | null;
}

/** The part of the state that's saved on the device, so that a set can be resumed. */
type DrillVisit = Omit<DrillState, 'createDrill' | 'error'>;

export type DrillModel = ReturnType<typeof createDrillModel>;

export function createDrillModel(services: Services, family: DrillFamilySummary, bank: CheckBank) {
  const { state, set } = createModelState<DrillState>({
    createDrill: undefined,
    open: null,
    work: undefined,
    earlier: [],
    answers: [],
    error: null,
  });
  const queue = createWriteQueue(services, (error) => set({ error }));
  const visitRecord = openVisitRecord<DrillVisit>(services.navigation, `drills ${family.id}`, family);
  state.subscribe(({ createDrill, error: _error, ...visit }) => {
    if (createDrill && (visit.open || visit.answers.length > 0)) visitRecord.save(visit);
  });

  /**
   * Returns the saved visit if it should be resumed. An unfinished set is resumed unless an app update has changed its
   * current drill. A finished set's result is only shown again after Back or a reload.
   */
  const findVisitToResume = (createDrill: DrillFactory): DrillVisit | undefined => {
    const visit = visitRecord.read();
    if (!visit?.open) return visitRecord.isReturn() ? visit : undefined;
    const { item } = visit.open;
    const parsedId = parseDrillId(item.id, [family]);
    // Regenerate the drill from its ID, and check that it still matches the saved one.
    return parsedId &&
      computeContentDigest(createDrill(buildDrillMetadata(family, parsedId.level, parsedId.seed))) ===
        computeContentDigest(item)
      ? visit
      : undefined;
  };

  const getNextLevel = () => chooseNextLevel([...state.value.earlier, ...state.value.answers]);
  const addAnswer = (isRight: boolean) => {
    const { open: currentDrill, answers } = state.value;
    if (!currentDrill) return;
    set({ answers: [...answers, { level: currentDrill.level, isRight }] });
    void queue.write([{ kind: 'drillAnswered', family: family.id, level: currentDrill.level, isRight }]);
  };

  return {
    state,
    getNextLevel,
    load: async () => {
      const [createDrill] = await Promise.all([loadDrills(), queue.leftoversWritten]);
      const practiceRow = await services.progress.row('practice', 'all');
      // Keep this family's answers. Matching them against `drillLevels` narrows each stored level to a `DrillLevel`.
      const earlier = (practiceRow.ok ? (practiceRow.value?.drills ?? []) : []).flatMap((answer) =>
        drillLevels
          .filter((level) => answer.family === family.id && answer.level === level)
          .map((level) => ({ ...answer, level })),
      );
      set({ createDrill, earlier, ...(createDrill && findVisitToResume(createDrill)) });
    },

    /** Starts a set, shows its next drill, or ends it. */
    next: () => {
      const { createDrill, open: currentDrill } = state.value;
      if (!createDrill || currentDrill?.number === DRILLS_PER_SET) return set({ open: null, work: undefined });
      const item = createDrill(buildDrillMetadata(family, getNextLevel(), services.newSeed()), { isFresh: true });
      set({ open: { item, level: getNextLevel(), number: (currentDrill?.number ?? 0) + 1 }, work: undefined });
    },

    saveProgress: (work: QuestionProgress) => set({ work }),

    recordCorrect: () => addAnswer(true),

    /**
     * Records a wrong answer. Only the visit's first miss grades the family's first card as "again", so that practising
     * for longer isn't penalised.
     */
    recordMiss: (elapsedMs: number) => {
      const [cardId] = family.cards;
      const majorRevision = bank.cardMajors[cardId] ?? 1;
      // This check has to come before `addAnswer`, which adds the miss to `answers`.
      if (state.value.answers.every(({ isRight }) => isRight)) {
        void queue.write([{ kind: 'recallAnswered', card: cardId, major: majorRevision, grade: 'again', elapsedMs }]);
      }
      addAnswer(false);
    },

    retry: queue.flush,
  };
}
