/**
 * Simulates a learner who studied before the test began. It uses the app's real services with an in-memory store, so
 * the log is the same as the app would have written. The same calls always produce the same log.
 */
import { computeScore } from '#study/assessment/attempt.ts';
import { getGradeForCheckAnswer, MIN_CORRECT_TO_PASS } from '#study/assessment/check-result.ts';
import { markResponse } from '#study/assessment/mark.ts';
import type { Confidence } from '#study/assessment/response.ts';
import { assert } from '#base/assert.ts';
import { hashText, createRandom } from '#base/random.ts';
import type { Result } from '#base/result.ts';
import type { CheckBank, ModuleContent } from '#content/compiled.ts';
import type { Item } from '#content/questions/item.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { Lesson } from '#content/lessons/lesson.ts';
import type { StepOption } from '#content/actions/action-rules.ts';
import { getReviewQueue } from '#study/planner/review.ts';
import { readCollection } from '#device/services/study/read-collection.ts';
import { listAskOptions } from './step-options.ts';
import { buildSplitSectionEvents } from '#view/features/modules/split-section-events.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { serialiseBackup } from '#device/storage/backup/backup-text.ts';
import { toStudyDay, type Instant } from '#study/scheduling/study-day.ts';
import { getDayBudget } from '#study/planner/day-budget.ts';
import { getStepPromptKey } from '#view/screens/lesson/lesson-answers.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { PROMPT_REVISION, createExplanationEvent } from '#device/services/study/explanation-event.ts';
import { createMemoryStore } from './memory-store.ts';
import { buildItemResponse } from './responses.ts';

const DAY_MS = 86_400_000;

export interface CheckPlan {
  readonly items: readonly Item[];
  /** The number of items to answer. If that's all of them, the check is also finished. */
  readonly answered: number;
  /** The indexes of the items to answer incorrectly. */
  readonly missed?: readonly number[];
}

export type ScriptedLearner = ReturnType<typeof createScriptedLearner>;

/** Creates a learner with an empty log. `now` is the time at which the test begins. */
export function createScriptedLearner(content: ContentService, now: Instant) {
  const random = createRandom(hashText('learner'));
  const progress = createMemoryStore(() => `learner${Math.floor(random() * 1e9).toString(36)}`);
  let time = now;
  const services = { content, progress, clock: { now: () => time } };

  const advanceClock = (seconds: number) => {
    time = { ...time, at: time.at + seconds * 1000 };
  };
  const append = async (...bodies: readonly EventBody[]) => {
    unwrap(await progress.append(bodies, time));
    advanceClock(5);
  };
  const pickRandomGrade = (): Grade => {
    const roll = random();
    return roll < 0.1 ? 'again' : roll < 0.25 ? 'hard' : roll < 0.9 ? 'good' : 'easy';
  };
  const grade = async (card: string, major: number, during: 'review' | 'recall', chosenGrade: Grade) => {
    const preview = unwrap(await previewGrades(services, card, major));
    await append(createCardGradedEvent(preview, chosenGrade, during, 6000));
  };

  /**
   * Answers every card in the day's queue, along with any missed questions that are due for it. Grades are random
   * unless `fixedGrade` is given.
   */
  const reviewCards = async (fixedGrade?: Grade) => {
    const collection = unwrap(await readCollection(services));
    const { entries, due } = getReviewQueue(collection);
    for (const { card } of entries) {
      const cardContent = collection.cards.get(card);
      if (!cardContent) continue;
      const chosenGrade = fixedGrade ?? pickRandomGrade();
      for (const { item, module } of due.missed.filter((miss) => miss.card === card)) {
        await append({ kind: 'questionAnswered', item, module, card, isRight: chosenGrade !== 'again' });
      }
      await grade(card, getMajorRevision(cardContent), 'review', chosenGrade);
    }
  };

  /** Answers a prompt, given its ID or its concept's, and leaves out its first few points. */
  const explain = async (id: string, missedCount = 0) => {
    const prompt = (await content.prompts()).find((candidate) => [candidate.id, candidate.concept].includes(id));
    assert(prompt !== undefined, `there is no prompt for ${id}`);
    const preview = unwrap(await previewGrades(services, prompt.id, PROMPT_REVISION));
    await append(
      createExplanationEvent(
        preview,
        prompt,
        prompt.points.slice(missedCount).map((point) => point.id),
      ),
    );
  };

  return {
    append,
    grade,
    services,

    /** Sets the clock to `daysAgo` days before the test, at the same time of day. */
    goTo: (daysAgo: number) => {
      time = { ...now, at: now.at - daysAgo * DAY_MS };
    },

    reviewCards,

    /** Does the day's review, including its prompts, whose points are all covered. */
    review: async (fixedGrade?: Grade) => {
      await reviewCards(fixedGrade);
      for (const { id } of getDayBudget(unwrap(await readCollection(services))).prompts) await explain(id);
    },

    explain,

    /**
     * Reads a section from its first question through to its recall cards. With `stopAtScreen`, it saves that position,
     * answers the first question and stops.
     */
    read: async (module: ModuleContent, id: string, stopAtScreen?: number) => {
      const section = module.sections.find((candidate) => candidate.id === id);
      assert(section !== undefined, `there is no section ${id}`);
      const location = { section: id, module: section.module };
      const { prompt, options } = getFirstQuestion(section);
      const guess = options[Math.floor(random() * options.length)];
      await append({ kind: 'sectionReached', ...location, screen: stopAtScreen ?? 0 });
      await append({
        kind: 'promptAnswered',
        prompt,
        choice: guess?.id ?? '',
        isRight: guess?.isRight === true,
      });
      if (stopAtScreen !== undefined) return;
      const recallCards = module.recallCards.filter((card) => section.recall.includes(card.id));
      for (const card of recallCards) await grade(card.id, getMajorRevision(card), 'recall', 'good');
      const { sections, deeper } = module.summary;
      await append({ kind: 'sectionRead', ...location }, ...buildSplitSectionEvents([...sections, ...deeper], [id]));
    },

    /** Takes all or part of a module's check. Returns the attempt's ID. */
    takeCheck: async (bank: CheckBank, { items, answered, missed = [] }: CheckPlan) => {
      const module = bank.module.id;
      const attempt = `${module}-${time.at.toString(36)}-1`;
      const getConfidence = (index: number): Confidence =>
        (['sure', 'think', 'sure', 'guess', 'think'] as const)[index % 5] ?? 'think';
      await append({ kind: 'checkStarted', attempt, module, items: items.map(({ id }) => id) });
      const answers: { readonly objective: string; readonly isRight: boolean }[] = [];
      for (const [index, item] of items.slice(0, answered).entries()) {
        const response = buildItemResponse(item, !missed.includes(index));
        const { isRight, score } = markResponse(item, response);
        const major = bank.cardMajors[item.card] ?? 1;
        const preview = unwrap(await previewGrades(services, item.card, major));
        const row = preview.row;
        const cardGrade = getGradeForCheckAnswer({
          isRight,
          confidence: getConfidence(index),
          isIntroduced: row !== undefined && row.memory !== null,
          isDue: row?.dueDay != null && row.dueDay <= toStudyDay(time),
        });
        const gradeEvent = cardGrade && createCardGradedEvent(preview, cardGrade, 'review', 0);
        const outcome = gradeEvent && {
          grade: gradeEvent.grade,
          dueDay: gradeEvent.dueDay,
          memoryBefore: gradeEvent.memoryBefore,
          retention: gradeEvent.retention,
          isCardOnly: true,
        };
        const itemFields = { item: item.id, objective: item.objective, card: item.card, major };
        await append({
          kind: 'checkAnswered',
          attempt,
          module,
          ...itemFields,
          response,
          isRight,
          score,
          confidence: getConfidence(index),
          outcome,
        });
        answers.push({ objective: item.objective, isRight });
        advanceClock(20);
      }
      if (answered < items.length) return attempt;
      const { right, of, passed } = computeScore(answers, MIN_CORRECT_TO_PASS);
      await append({ kind: 'checkFinished', attempt, module, right, of, passed });
      return attempt;
    },

    /** Returns the full log as backup text that the app can restore. */
    backup: async () => {
      const log = unwrap(await progress.events());
      const { device } = unwrap(await progress.summary());
      return serialiseBackup(log, device, now.at);
    },
  };
}

/** Returns the prompt key and options of the first step that has options to choose from. */
function getFirstQuestion(section: Lesson): { prompt: string; options: readonly StepOption[] } {
  const step = section.steps.find(({ ask }) => ask && listAskOptions(ask).length > 0);
  assert(step?.ask !== undefined, `${section.id} asks nothing`);
  return { prompt: getStepPromptKey(section, step), options: listAskOptions(step.ask) };
}

function unwrap<Value>(result: Result<Value, { readonly kind: string }>): Value {
  assert(result.ok, 'a store in memory has no faults');
  return result.value;
}
