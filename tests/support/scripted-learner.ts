/**
 * Simulates a learner who studied before the test began. It uses the app's own services with a store in memory, so the
 * log is the same as the app would have written. The same calls always give the same log.
 */
import { getGradeForCheckAnswer, computeCheckResult } from '#study/assessment/check-result.ts';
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
import { serialiseBackup } from '#device/storage/backup-text.ts';
import { toStudyDay, type Instant } from '#study/scheduling/study-day.ts';
import { getStepPromptKey } from '#view/screens/lesson/lesson-answers.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import { createMemoryStore } from './memory-store.ts';
import { buildItemResponse } from './responses.ts';

const DAY_MS = 86_400_000;

export interface CheckPlan {
  readonly items: readonly Item[];
  /** How many of the items are answered. If all are, the check is finished. */
  readonly answered: number;
  /** The indexes of the items that are answered wrongly. */
  readonly missed?: readonly number[];
}

export type ScriptedLearner = ReturnType<typeof createScriptedLearner>;

/** `now` is the moment at which the test begins. The log is still empty. */
export function createScriptedLearner(content: ContentService, now: Instant) {
  const random = createRandom(hashText('learner'));
  const progress = createMemoryStore(() => `learner${Math.floor(random() * 1e9).toString(36)}`);
  let time = now;
  const services = { content, progress, clock: { now: () => time } };

  const pass = (seconds: number) => {
    time = { ...time, at: time.at + seconds * 1000 };
  };
  const append = async (...bodies: readonly EventBody[]) => {
    valueOf(await progress.append(bodies, time));
    pass(5);
  };
  const usualGrade = (): Grade => {
    const drawn = random();
    return drawn < 0.1 ? 'again' : drawn < 0.25 ? 'hard' : drawn < 0.9 ? 'good' : 'easy';
  };
  const grade = async (card: string, major: number, during: 'review' | 'recall', given: Grade) => {
    const preview = valueOf(await previewGrades(services, card, major));
    await append(createCardGradedEvent(preview, given, during, 6000));
  };

  return {
    append,
    grade,
    services,

    /** Sets the clock to the same time of day, some days before the test. */
    goTo: (daysAgo: number) => {
      time = { ...now, at: now.at - daysAgo * DAY_MS };
    },

    /** Answers all cards of the day's queue, and the missed questions in their places. */
    review: async (given?: Grade) => {
      const collection = valueOf(await readCollection(services));
      const { entries, due } = getReviewQueue(collection);
      for (const { card } of entries) {
        const found = collection.cards.get(card);
        if (!found) continue;
        const chosen = given ?? usualGrade();
        for (const { item, module } of due.missed.filter((miss) => miss.card === card)) {
          await append({ kind: 'questionAnswered', item, module, card, isRight: chosen !== 'again' });
        }
        await grade(card, getMajorRevision(found), 'review', chosen);
      }
    },

    /** Reads a section from its first question to its recall prompts, or up to the place that is saved as `until`. */
    read: async (module: ModuleContent, id: string, until?: number) => {
      const section = module.sections.find((candidate) => candidate.id === id);
      assert(section !== undefined, `there is no section ${id}`);
      const place = { section: id, module: section.module };
      const { prompt, options } = firstQuestionOf(section);
      const guess = options[Math.floor(random() * options.length)];
      await append({ kind: 'sectionReached', ...place, screen: until ?? 0 });
      await append({
        kind: 'promptAnswered',
        prompt,
        choice: guess?.id ?? '',
        isRight: guess?.isRight === true,
      });
      if (until !== undefined) return;
      const recalled = module.recallCards.filter((card) => section.recall.includes(card.id));
      for (const card of recalled) await grade(card.id, getMajorRevision(card), 'recall', 'good');
      const { sections, deeper } = module.summary;
      await append({ kind: 'sectionRead', ...place }, ...buildSplitSectionEvents([...sections, ...deeper], [id]));
    },

    /** Takes all or part of a module's check. Returns the id of the attempt. */
    takeCheck: async (bank: CheckBank, { items, answered, missed = [] }: CheckPlan) => {
      const module = bank.module.id;
      const attempt = `${module}-${time.at.toString(36)}-1`;
      const confidence = (index: number): Confidence =>
        (['sure', 'think', 'sure', 'guess', 'think'] as const)[index % 5] ?? 'think';
      await append({ kind: 'checkStarted', attempt, module, items: items.map(({ id }) => id) });
      const answers: { readonly objective: string; readonly isRight: boolean }[] = [];
      for (const [index, item] of items.slice(0, answered).entries()) {
        const response = buildItemResponse(item, !missed.includes(index));
        const { isRight, score } = markResponse(item, response);
        const major = bank.cardMajors[item.card] ?? 1;
        const preview = valueOf(await previewGrades(services, item.card, major));
        const row = preview.row;
        const given = getGradeForCheckAnswer({
          isRight,
          confidence: confidence(index),
          isIntroduced: row !== undefined && row.memory !== null,
          isDue: row?.dueDay != null && row.dueDay <= toStudyDay(time),
        });
        const graded = given && createCardGradedEvent(preview, given, 'review', 0);
        const outcome = graded && {
          grade: graded.grade,
          dueDay: graded.dueDay,
          memoryBefore: graded.memoryBefore,
          retention: graded.retention,
          isCardOnly: true,
        };
        const about = { item: item.id, objective: item.objective, card: item.card, major };
        await append({
          kind: 'checkAnswered',
          attempt,
          module,
          ...about,
          response,
          isRight,
          score,
          confidence: confidence(index),
          outcome,
        });
        answers.push({ objective: item.objective, isRight });
        pass(20);
      }
      if (answered < items.length) return attempt;
      const { right, of, passed } = computeCheckResult(answers);
      await append({ kind: 'checkFinished', attempt, module, right, of, passed });
      return attempt;
    },

    /** The whole log, as a backup that the app can restore. */
    backup: async () => {
      const log = valueOf(await progress.events());
      const { device } = valueOf(await progress.summary());
      return serialiseBackup(log, device, now.at);
    },
  };
}

/** The first step that has something to choose. */
function firstQuestionOf(section: Lesson): { prompt: string; options: readonly StepOption[] } {
  const step = section.steps.find(({ ask }) => ask && listAskOptions(ask).length > 0);
  assert(step?.ask !== undefined, `${section.id} asks nothing`);
  return { prompt: getStepPromptKey(section, step), options: listAskOptions(step.ask) };
}

function valueOf<Value>(result: Result<Value, { readonly kind: string }>): Value {
  assert(result.ok, 'a store in memory has no faults');
  return result.value;
}
