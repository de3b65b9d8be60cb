import { useEffect, useState } from 'preact/hooks';
import type { Card } from '#content/questions/card.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { Lesson } from '#content/lessons/lesson.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { useAnswerClock } from '#view/features/page/answer-clock.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { CardFace } from '#view/features/cards/card-face.tsx';
import { CardSurface } from '#view/features/cards/card-surface.tsx';
import { isDoubleTap } from '#view/features/cards/double-tap.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { announceUndo } from '#view/features/cards/card-shortcuts.ts';
import { RecallButtons } from '#view/features/cards/recall-buttons.tsx';
import type { LessonModel } from './lesson-model.ts';
import styles from './lesson-screen.module.css';

/**
 * Asks the learner to recall the section's two or three key points, one at a time. These become its first flashcards.
 * If there are none left to ask, this finishes the section.
 */
export function RecallPrompts({ section, model }: { readonly section: Lesson; readonly model: LessonModel }) {
  const card = model.recallCards[model.state.value.recalled.length];
  useEffect(() => {
    if (!card) model.finish();
  }, [card]);
  if (!card) return null;
  const cardNumber = model.state.value.recalled.length + 1;
  const kicker = `Flashcard ${cardNumber} of ${model.recallCards.length}`;
  return <RecallPrompt key={card.id} card={card} kicker={kicker} title={section.title} model={model} />;
}

interface RecallPromptProps {
  readonly card: Card;
  readonly kicker: string;
  readonly title: string;
  readonly model: LessonModel;
}

function RecallPrompt({ card, kicker, title, model }: RecallPromptProps) {
  const readClockMs = useAnswerClock();
  const [askedAtMs] = useState(readClockMs);
  const [answerShownAtMs, setAnswerShownAtMs] = useState(-Infinity);
  const isAnswerShown = model.state.value.cardShownOn !== null;

  const showAnswer = () => {
    setAnswerShownAtMs(readClockMs());
    model.revealRecallAnswer();
  };
  const submitGrade = (grade: Grade) => {
    const nowMs = readClockMs();
    if (!isAnswerShown || isDoubleTap(answerShownAtMs, nowMs)) return;
    void model.gradeRecall(card.id, getMajorRevision(card), grade, Math.round(nowMs - askedAtMs));
  };
  const isFirstPrompt = model.state.value.recalled.length === 0;

  return (
    <>
      <article class={styles.recall}>
        <h1 class="hidden-text">{title}</h1>
        <CardSurface kicker={kicker}>
          <CardFace card={card} isShown={isAnswerShown} takesFocus />
        </CardSurface>
      </article>
      <StudyFooter onBack={model.back} secondary={<UndoRecall model={model} isIcon />}>
        <RecallButtons
          {...{ isShown: isAnswerShown, isFirst: isFirstPrompt, show: showAnswer }}
          answer={(isKnown) => submitGrade(isKnown ? 'good' : 'again')}
        />
      </StudyFooter>
    </>
  );
}

/**
 * A button that undoes the last answer, with the shortcuts U and Z as in a review. Renders nothing unless a prompt has
 * been answered since the page opened.
 */
export function UndoRecall({ model, isIcon }: { readonly model: LessonModel; readonly isIcon?: boolean }) {
  const lastRecall = model.state.value.recalled.at(-1);
  const undo = () => {
    if (lastRecall?.reversal) announceUndo();
    model.undoRecall();
  };
  useShortcuts({ u: undo, z: undo });
  // `reversal` is `undefined` for a grade from a restored visit, and `null` while the grade is being saved.
  if (lastRecall?.reversal === undefined) return null;
  if (isIcon) {
    return (
      <IconButton icon="undo" label="Undo my last answer" isDisabled={lastRecall.reversal === null} onClick={undo} />
    );
  }
  return (
    <Button variant="quiet" isDisabled={lastRecall.reversal === null} onClick={undo}>
      <Icon name="undo" /> Undo my last answer
    </Button>
  );
}
