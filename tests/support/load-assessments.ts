import { buildCheck } from '#study/assessment/assessment.ts';
import { buildConceptQuiz, buildExam } from '#study/progress/course/build-quizzes.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { loadConceptBanks } from '#view/screens/attempt/quiz/load-assessment.ts';

/** Loads a course's exam, and its checks and quizzes by module ID and concept ID. */
export async function loadAssessments(content: ContentService) {
  const [{ keyConcepts }, questions] = await Promise.all([content.track(), content.quizzes()]);
  const banks = await loadConceptBanks(keyConcepts, questions, content);
  return {
    checks: new Map(banks.map((bank) => [bank.module.id, buildCheck(bank)])),
    quizzes: new Map(keyConcepts.map((concept) => [concept.id, buildConceptQuiz(concept, questions, banks)])),
    exam: buildExam(keyConcepts, questions, banks, await content.cases()),
  };
}
