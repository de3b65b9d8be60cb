import type { VNode } from 'preact';
import { QuestionBanner } from '#features/questions/question-banner.tsx';
import { QuestionsTable } from '#features/questions/questions-table.tsx';
import { KeyCard } from '#features/reading/key-card.tsx';
import { conceptsEnding, type LessonData } from './lesson-places.ts';

/** The questions to ask that a section hands over, or all of them at the close of the course. */
export function HandedOver({ content: { questions, summary }, section }: LessonData): VNode {
  if (summary.deeper.some(({ id, isClosing }) => isClosing && id === section.id))
    return <QuestionsTable questions={questions} />;
  return (
    <>
      {questions
        .filter((question) => question.section === section.id)
        .map((question) => (
          <QuestionBanner key={question.id} question={question} isExplained />
        ))}
    </>
  );
}

/** A card can fill a phone's screen, so a question that the section hands over stands above it, and the card's own is left out. */
export const EndingCards = (lesson: LessonData): VNode => (
  <>
    <HandedOver {...lesson} />
    {conceptsEnding(lesson).map((concept, index) => (
      <KeyCard key={concept.id} concept={concept} questions={[]} heading={index === 0 ? 'h1' : 'h2'} isEnding />
    ))}
  </>
);
