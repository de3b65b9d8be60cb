import { nameOfQuestion } from '#content/questions/question-text.ts';
import { pathOfParagraph } from '#view/features/reading/paragraph-path.ts';
import type { StudyRows } from '#study/planner/collection.ts';
import { anotherLook, questionBehind, type Look } from '#study/progress/memory/cards-to-revisit.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { loadQuestion } from '#device/services/study/load-question.ts';

export interface NamedLook {
  readonly name: string;
  readonly reason: string;
  /** Leads to the step that teaches it. */
  readonly path: string;
}

/** What is worth another look, named after the card or the question that the learner was really asked. */
export function loadLooks(
  content: ContentService,
  trouble: readonly Look[],
  studyRows: StudyRows,
): Promise<readonly NamedLook[]> {
  const looks = anotherLook(trouble).map(async ({ card, row }): Promise<NamedLook> => {
    const asked = questionBehind(row, studyRows.checks, studyRows.practice?.missed ?? []);
    const item = asked && (await loadQuestion(content, asked.module, asked.item));
    const whileSure = `You missed ${item ? 'a question on this' : 'a related question'}, even though you were sure.`;
    return {
      name: nameOfQuestion(item ?? card),
      reason: row.isSureAndWrong ? whileSure : `You missed it on ${row.missedDays} days.`,
      path: item ? pathOfParagraph(item.teaches, asked.module) : pathOfParagraph(card.paragraph, card.module),
    };
  });
  return Promise.all(looks);
}
