import { findItemMetadata } from '#study/assessment/check-attempt.ts';
import { drawMixedItems, getItemSectionId } from '#study/assessment/mixed-draw.ts';
import type { CheckBank, ModuleSummary } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { isTaught } from '#study/progress/course/played-steps.ts';
import {
  findDrillAfterMiss,
  buildDrillMetadata,
  parseDrillId,
  type DrillFactory,
} from '#study/assessment/drill-metadata.ts';
import { loadDrills } from '#device/services/content/load-drills.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { computeContentDigest, openVisitRecord } from '#device/services/device/visits.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import type { Services } from '#device/services/services.ts';
import type { QuestionProgress } from '#view/features/item/open-item.ts';
import { createModelState } from '#view/features/page/screen-model.ts';
import { createWriteQueue } from '#view/features/saving/write-queue.ts';
import { getFullQuestionText } from '#content/questions/question-text.ts';
import { excludeTwinsOf } from '#study/assessment/twins.ts';
import { readStanding } from '#device/services/study/read-standing.ts';

export interface MixedQuestion {
  readonly item: Item;
  /** The questions that it comes from, either of a module's check or of its deeper sections. */
  readonly bank: CheckBank;
}

interface MixedState {
  /** `null` until the log and the questions have been read. Empty if the learner has not read any section yet. */
  readonly questions: readonly MixedQuestion[] | null;
  /** The index of the open question. After the last one, it is the number of questions. */
  readonly at: number;
  readonly missed: readonly MixedQuestion[];
  /** The drill that is offered because the learner has missed the open question. It does not count as one of the five. */
  readonly extra: { readonly item: Item; readonly isOpen: boolean } | null;
  /** What the learner has done in the question or the drill on the screen. */
  readonly work: QuestionProgress | undefined;
  readonly error: StorageError | null;
}

/** What the device keeps of a round. It names the questions by their ids. */
interface MixedVisit extends Pick<MixedState, 'at' | 'extra' | 'work'> {
  readonly questions: readonly string[];
  /** Tells whether one of the questions has been edited or removed since. */
  readonly digest: string;
  readonly missed: readonly string[];
  readonly seen: readonly string[];
}

const idsOf = (questions: readonly MixedQuestion[]): readonly string[] => questions.map(({ item }) => item.id);
const digestOfRound = (questions: readonly MixedQuestion[]): string =>
  computeContentDigest(questions.map(({ item }) => item));

const answerEvent = ({ item, bank }: MixedQuestion, isRight: boolean) =>
  ({ kind: 'questionAnswered', item: item.id, module: bank.module.id, card: item.card, isRight }) as const;

export type MixedModel = ReturnType<typeof createMixedModel>;

export function createMixedModel(services: Services, modules: readonly ModuleSummary[]) {
  const { content, progress, newSeed } = services;
  const { state, set } = createModelState<MixedState>({
    questions: null,
    at: 0,
    missed: [],
    extra: null,
    work: undefined,
    error: null,
  });
  const queue = createWriteQueue(services, (error) => set({ error }));
  const seen = new Set<string>();
  /** These banks only keep the questions and drills about what the learner has read or played. */
  const missedIds: string[] = [];
  let banks: readonly CheckBank[] = [];
  let drillOf: DrillFactory | null = null;

  const record = openVisitRecord<MixedVisit>(services.navigation, 'mixed five', null);
  state.subscribe(({ questions, at, missed, extra, work }) => {
    if (!questions?.length) return;
    const round = { questions: idsOf(questions), digest: digestOfRound(questions), missed: idsOf(missed) };
    record.save({ ...round, at, extra, work, seen: [...seen] });
  });

  /** Reads only the files with questions about something that was read. A file may be missing while the device is offline. */
  const banksAbout = async (read: ReadonlySet<string>, played: ReadonlySet<string>): Promise<readonly CheckBank[]> => {
    const hasRead = (sections: ModuleSummary['sections']) => sections.some(({ id }) => read.has(id));
    const deeperBank = async (module: string) => (await content.deeper(module))?.bank;
    const files = [
      ...modules.filter(({ sections }) => hasRead(sections)).map(({ id }) => content.check(id)),
      ...modules.filter(({ deeper }) => hasRead(deeper)).map(({ id }) => deeperBank(id)),
    ];
    const whole = await Promise.all(files.map((file) => file.catch(nullIfUnavailable)));
    return whole.flatMap((bank) => {
      if (!bank) return [];
      const isFair = (asked: Pick<Item, 'teaches'>): boolean =>
        isTaught({ section: getItemSectionId(asked), extraStep: bank.extraSteps[asked.teaches] }, read, played);
      return { ...bank, items: bank.items.filter(isFair), drills: bank.drills.filter(isFair) };
    });
  };

  const begin = () => {
    const seed = newSeed();
    const written = banks.flatMap((bank) => bank.items.map((item) => ({ item, bank })));
    const drills = banks.flatMap((bank) =>
      bank.drills.map((family) => ({ item: buildDrillMetadata(family, 2, seed), bank })),
    );
    const drawn = drawMixedItems(
      excludeTwinsOf(
        missedIds,
        written.map(({ item }) => item),
      ),
      seed,
      seen,
      drillOf ? drills.map(({ item }) => item) : [],
      (head) =>
        getFullQuestionText(
          written.find(({ item }) => item === head)?.item ?? drillOf?.(head, { isFresh: true }) ?? { prompt: head.id },
        ),
    );
    const questions = drawn.flatMap((head) => {
      const drill = drills.find(({ item }) => item === head);
      return drill && drillOf
        ? [{ ...drill, item: drillOf(head, { isFresh: true }) }]
        : written.filter(({ item }) => item === head);
    });
    for (const { item } of questions) seen.add(item.id);
    set({ questions, at: 0, missed: [] });
  };

  const questionsWithId = (id: string): readonly MixedQuestion[] =>
    banks.flatMap((bank) => {
      const head = findItemMetadata(id, bank);
      const item = head && (bank.items.find((each) => each === head) ?? drillOf?.(head));
      return item ? { item, bank } : [];
    });

  /** An unfinished round goes on. The result of a finished one is only shown again after Back or a reload. */
  const resumeOrBegin = (): void => {
    const visit = record.read();
    if (!visit || (visit.at >= visit.questions.length && !record.isReturn())) return begin();
    const questions = visit.questions.flatMap(questionsWithId);
    if (digestOfRound(questions) !== visit.digest) return begin();
    for (const id of visit.seen) seen.add(id);
    const { at, extra, work } = visit;
    set({ questions, at, extra, work, missed: questions.filter(({ item }) => visit.missed.includes(item.id)) });
  };

  return {
    state,

    load: async () => {
      await queue.leftoversWritten;
      const [standing, practice] = await Promise.all([readStanding(services), progress.row('practice', 'all')]);
      if (!standing.ok) return set({ error: standing.error });
      if (!practice.ok) return set({ error: practice.error });
      missedIds.push(...(practice.value?.missed ?? []).map(({ item }) => item));
      banks = await banksAbout(standing.value.known, standing.value.played);
      if (banks.some(({ drills }) => drills.length > 0)) drillOf = await loadDrills();
      resumeOrBegin();
    },

    /** Draws five other questions. */
    begin,

    next: () => set({ at: state.value.at + 1, extra: null, work: undefined }),

    keepWork: (work: QuestionProgress) => set({ work }),

    moduleOfDrill: ({ id }: Item): string => banks.find(({ drills }) => parseDrillId(id, drills))?.module.id ?? '',

    askExtra: (item: Item) => set({ extra: { item, isOpen: true }, work: undefined }),

    right: (question: MixedQuestion) => void queue.write([answerEvent(question, true)]),

    /** Brings a missed question back in the next review, and looks for a drill to offer. */
    missed: (question: MixedQuestion, elapsedMs: number) => {
      const { id, card } = question.item;
      missedIds.push(id);
      const head = findDrillAfterMiss(
        question.item,
        banks.flatMap(({ drills }) => drills),
        newSeed(),
      );
      const extra = head && drillOf ? { item: drillOf(head, { isFresh: true }), isOpen: false } : null;
      set({ missed: [...state.value.missed, question], extra });
      const major = question.bank.cardMajors[card] ?? 1;
      void queue.write([
        { kind: 'recallAnswered', card, major, grade: 'again', elapsedMs },
        answerEvent(question, false),
      ]);
    },

    /** Tries the failed write again, and then everything that waits behind it. */
    retry: queue.flush,
  };
}
