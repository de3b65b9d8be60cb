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
  /** The link's text, which names the card or question. */
  readonly name: string;
  readonly reason: string;
  /** The path of the step that teaches the card or question. */
  readonly path: string;
}

/**
 * Builds the "Worth another look" links. Each is named after the card or question that the learner was actually asked.
 */
export function loadRevisitLinks(
  content: ContentService,
  difficultCards: readonly DifficultCard[],
  studyRows: StudyRows,
): Promise<readonly RevisitLink[]> {
  const linkPromises = pickCardsToRevisit(difficultCards).map(async ({ card, row }): Promise<RevisitLink> => {
    const missedQuestion = findMissedQuestionForCard(row, studyRows.checks, studyRows.practice?.missed ?? []);
    const item = missedQuestion && (await loadQuestion(content, missedQuestion.module, missedQuestion.item));
    const sureButWrongReason = `You missed ${item ? 'a question on this' : 'a related question'}, even though you were sure.`;
    return {
      name: getQuestionLabel(item ?? card),
      reason: row.isSureAndWrong ? sureButWrongReason : `You missed it on ${row.missedDays} days.`,
      path: item
        ? getParagraphPath(item.teaches, missedQuestion.module)
        : getParagraphPath(card.paragraph, card.module),
    };
  });
  return Promise.all(linkPromises);
}
