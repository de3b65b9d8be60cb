import { getQuestionLabel } from '#content/questions/question-text.ts';
import { getParagraphPath } from '#view/features/reading/paragraph-path.ts';
import type { StudyRows } from '#study/planner/collection.ts';
import {
  pickCardsToRevisit,
  findMissedQuestionForCard,
  type DifficultCard,
} from '#study/progress/memory/cards-to-revisit.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { loadQuestion } from '#device/services/study/load-question.ts';

export interface RevisitLink {
  readonly name: string;
  readonly reason: string;
  /** Leads to the step that teaches it. */
  readonly path: string;
}

/** What is worth another look, named after the card or the question that the learner was really asked. */
export function loadRevisitLinks(
  content: ContentService,
  trouble: readonly DifficultCard[],
  studyRows: StudyRows,
): Promise<readonly RevisitLink[]> {
  const looks = pickCardsToRevisit(trouble).map(async ({ card, row }): Promise<RevisitLink> => {
    const asked = findMissedQuestionForCard(row, studyRows.checks, studyRows.practice?.missed ?? []);
    const item = asked && (await loadQuestion(content, asked.module, asked.item));
    const whileSure = `You missed ${item ? 'a question on this' : 'a related question'}, even though you were sure.`;
    return {
      name: getQuestionLabel(item ?? card),
      reason: row.isSureAndWrong ? whileSure : `You missed it on ${row.missedDays} days.`,
      path: item ? getParagraphPath(item.teaches, asked.module) : getParagraphPath(card.paragraph, card.module),
    };
  });
  return Promise.all(looks);
}
