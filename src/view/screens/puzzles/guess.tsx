import { useState } from 'preact/hooks';
import { Prose } from '#figures/prose.tsx';
import { AnsweredOptions } from '#ui/answers/answered-options.tsx';
import { TryList } from '#ui/answers/try-list.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { Icon } from '#ui/styles/icon.tsx';
import { plainText } from '#content/text/markup.ts';
import { useCollection } from '#features/memory/use-collection.ts';
import { whenAskedAgain } from '#planner/returns.ts';
import { focusGoal } from './goal.tsx';
import styles from './guess.module.css';
import type { StageProps } from './stage-props.ts';

/** The line has room for so many letters of a question. Half a question is of no use, so a longer one waits in the dialog. */
const LONGEST_IN_LINE = 72;

/** One line below the story that offers a guess until the first move. */
export function Guess({ model, roundInPlay: { round } }: StageProps) {
  const [isOpen, setOpen] = useState(false);
  const { prompt, options } = round.prediction;
  const question = plainText(prompt);
  const invitation = question.length > LONGEST_IN_LINE ? 'What do you expect in this round?' : question;
  const keep = (chosen: string): void => {
    model.predict(chosen);
    announce('Guess saved. You’ll find out at the end.');
    // The line that opened the dialog is gone by then, so the focus has nothing to return to.
    requestAnimationFrame(focusGoal);
  };
  return (
    <>
      <button type="button" class={styles.guessLine} onClick={() => setOpen(true)}>
        <span>
          <b>Guess first</b> {invitation}
        </span>
        <Icon name="chevron" />
      </button>
      <Dialog title="Your guess" isOpen={isOpen} onClose={() => setOpen(false)}>
        <p class={styles.question}>
          {round.change !== undefined && <Prose text={`${round.change} `} />}
          <Prose as="strong" text={prompt} />
        </p>
        <TryList options={options.map(({ id, text }) => ({ id, text: <Prose text={text} /> }))} onTap={keep} />
        <p class="quiet">You’ll find out at the end of the round.</p>
      </Dialog>
    </>
  );
}

/** What became of the guess, if the player made one. */
export function GuessVerdict({ model }: Pick<StageProps, 'model'>) {
  const { round, prediction } = model.state.value;
  const option = round.prediction.options.find(({ id }) => id === prediction?.choice);
  if (!prediction || !option) return null;
  const { id } = option;
  const text = (
    <>
      <b>Your guess:</b> <Prose text={option.text} />
    </>
  );
  const why = !prediction.isRight && (
    <>
      <Prose text={option.why} />
      <CardReturn card={model.card} />
    </>
  );
  return <AnsweredOptions options={[{ id, text, why }]} chosen={[id]} right={prediction.isRight ? [id] : []} />;
}

function CardReturn({ card }: { readonly card: string }) {
  const collection = useCollection();
  const when = collection && whenAskedAgain(collection, card);
  return when ? <> A card about this comes back {when}.</> : null;
}
