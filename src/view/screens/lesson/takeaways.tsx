import type { VNode } from 'preact';
import { QuestionBanner } from '#view/features/questions/question-banner.tsx';
import { QuestionsTable } from '#view/features/questions/questions-table.tsx';
import { KeyConceptCard } from '#view/features/reading/key-concept-card.tsx';
import { listEndingConcepts, type LessonData } from './lesson-positions.ts';

/**
 * Shows the "questions to ask" (the course's checklist for reviewing a design) that this section introduces. The
 * course's closing section shows all of them.
 */
export function TakeawayQuestions({ content: { questions, summary }, section }: LessonData): VNode {
  if (summary.deeper.some(({ id, isClosing }) => isClosing && id === section.id)) {
    return <QuestionsTable questions={questions} />;
  }
  return (
    <>
      {questions
        .filter((question) => question.section === section.id)
        .map((question) => (
          <QuestionBanner key={question.id} question={question} showsReason />
        ))}
    </>
  );
}

/**
 * The key concept cards at the end of a section. The cards don't list their concepts' questions here. Instead, the
 * first card shows the section's takeaway questions, so that each question appears only once.
 */
export function EndingConceptCards(lesson: LessonData): VNode {
  const questions = lesson.content.questions.filter(({ section }) => section === lesson.section.id);
  return (
    <>
      {listEndingConcepts(lesson).map((concept, index) => (
        <KeyConceptCard
          key={concept.id}
          concept={concept}
          questions={index === 0 ? questions : []}
          heading={index === 0 ? 'h1' : 'h2'}
          isAtSectionEnd
        />
      ))}
    </>
  );
}
