import { useState } from 'preact/hooks';
import type { DeckCard } from '#content/compiled.ts';
import { LONGEST_OWN_WORDS_CHARACTERS } from '#progress/limits.ts';
import { keepTypedWords, typedWords, type TypedWords } from '#services/study/typed-words.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import type { ReviewModel } from './review-model.ts';
import styles from './review-screen.module.css';

export interface RewordDialogProps {
  readonly card: DeckCard;
  readonly model: ReviewModel;
  readonly onClose: () => void;
}

/** Lets the learner put a card into their own words. */
export function RewordDialog({ card, model, onClose }: RewordDialogProps) {
  const [words, setWords] = useState(() => {
    const { prompt, answer = '' } = typedWords(card.id) ?? model.wordsOf(card);
    return { card: card.id, prompt, answer };
  });
  const { prompt, answer } = words;
  const edit = (change: Partial<TypedWords>) => {
    const typed = { ...words, ...change };
    setWords(typed);
    // Keep the text outside the dialog too, so that a reload does not lose it.
    keepTypedWords(typed);
  };
  const close = () => {
    keepTypedWords(null);
    onClose();
  };
  const save = (newPrompt: string, newAnswer: string) => {
    void model.reword(newPrompt, newAnswer);
    close();
  };
  return (
    <Dialog
      title="In your words"
      isOpen
      onClose={close}
      actions={
        <>
          <Button onClick={() => save('', '')}>Restore the original</Button>
          <Button variant="go" isOff={prompt.trim() === ''} onClick={() => save(prompt.trim(), answer.trim())}>
            Save
          </Button>
        </>
      }
    >
      <label class={`field ${styles.field}`}>
        <span>Question</span>
        <textarea
          rows={3}
          maxLength={LONGEST_OWN_WORDS_CHARACTERS}
          value={prompt}
          onInput={(event) => edit({ prompt: event.currentTarget.value })}
        />
      </label>
      <label class={`field ${styles.field}`}>
        <span>Answer</span>
        <textarea
          rows={3}
          maxLength={LONGEST_OWN_WORDS_CHARACTERS}
          value={answer}
          onInput={(event) => edit({ answer: event.currentTarget.value })}
        />
      </label>
    </Dialog>
  );
}
