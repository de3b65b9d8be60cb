import type { PlayedMoment, PlayedOption } from '#content/compiled.ts';
import { plainText } from '#content/markup.ts';
import { verdictWords } from '#figures/player/verdict-words.ts';
import { Prose } from '#figures/prose.tsx';
import { digitKeys, useShortcuts } from '#ui/controls/shortcuts.ts';
import { shortcutsEnabled } from '#ui/controls/shortcuts-enabled.ts';
import { useFocus } from '#ui/layout/focus.ts';
import { announce } from '#ui/layout/live-region.tsx';
import { Icon } from '#ui/styles/icon.tsx';
import { nameOfPart, openEvidence, openOption } from './outage-play.ts';
import styles from './outage-screen.module.css';
import type { OutageModel } from './use-outage.ts';

interface QuestionProps {
  readonly model: OutageModel;
  readonly moment: PlayedMoment;
  readonly question: NonNullable<PlayedMoment['question']>;
}

/** A diagnosis or a choice of remedy, which is never scored. Afterwards, each option explains itself when it is tapped. */
export function Question({ model, moment, question }: QuestionProps) {
  const words = useFocus<HTMLDivElement>(model.focusKey);
  const answer = model.play.answers[question.id];
  const open = openOption(model.outage, model.play);
  const right = question.options.find(({ isRight }) => isRight);
  const tap = (option: PlayedOption): void => {
    model.choose(option);
    if (answer !== undefined) announce(plainText(`${headOf(option, answer, moment)} ${option.why}`));
  };
  const { options } = question;
  useShortcuts(digitKeys(options.length, (index) => options[index] && tap(options[index])));
  return (
    <>
      <div ref={words} class={styles.words} data-asks>
        {open ? (
          <div class={styles.note} data-tone={open.isRight ? 'right' : 'wrong'}>
            <p class="kicker">
              {headOf(open, answer, moment)} {open.id === answer && <span class="quiet">Try the others too. </span>}
            </p>
            <Prose as="p" text={open.why} />
            {right && open !== right && <p class="hidden-text"> The answer is “{plainText(right.text)}”.</p>}
          </div>
        ) : (
          <Findings model={model} moment={moment} />
        )}
        <h2 class={styles.prompt} hidden={open !== undefined}>
          <Prose text={question.prompt} />
        </h2>
      </div>
      <div class={styles.options} role="group" aria-label="Your answer">
        {options.map((option, index) => (
          <button
            key={option.id}
            type="button"
            data-print="yes"
            aria-current={option === open || undefined}
            data-tone={answer !== undefined && toneOf(option, answer)}
            onClick={() => tap(option)}
          >
            {answer !== undefined && <Mark isRight={option.isRight === true} />}
            <span>{plainText(option.text)}</span>
            {shortcutsEnabled.value && (
              <kbd class="key end" aria-hidden="true">
                {index + 1}
              </kbd>
            )}
          </button>
        ))}
      </div>
    </>
  );
}

function headOf({ id, isRight = false }: PlayedOption, answer: string | undefined, { stage }: PlayedMoment): string {
  if (id === answer) return verdictWords(isRight);
  if (stage === 'diagnosis') return isRight ? 'This is the answer.' : 'This is ruled out.';
  return isRight ? 'This is the best choice.' : 'This is a worse choice.';
}

function toneOf({ id, isRight }: PlayedOption, answer: string): string {
  if (isRight) return 'right';
  return id === answer ? 'wrong' : 'other';
}

const Mark = ({ isRight }: { readonly isRight: boolean }) => (
  <>
    <span class={styles.mark}>
      <Icon name={isRight ? 'check' : 'cross'} />
    </span>
    <span class="hidden-text">{isRight ? 'Correct: ' : 'Incorrect: '}</span>
  </>
);

/** What the reader has to go on: the evidence that is open, or else the words of the moment. */
function Findings({ model: { outage, play }, moment }: Omit<QuestionProps, 'question'>) {
  const evidence = openEvidence(outage, play);
  const all = moment.question?.evidence ?? [];
  if (evidence)
    return (
      <div class={styles.note}>
        <p class="kicker">
          You look at {nameOfPart(outage, evidence.part)}{' '}
          <span class="quiet">
            {play.seen.length} of {all.length} seen{' '}
          </span>
        </p>
        <Prose as="p" text={evidence.text} />
      </div>
    );
  if (all.length > 0)
    return (
      <div class={styles.note} data-tone="empty">
        <p>
          Tap the parts of the diagram to see what you would have found there.{' '}
          <span class="hidden-text">Their buttons come before this text. </span>
        </p>
      </div>
    );
  return (
    <>
      {moment.texts.length > 0 && <p class="kicker">Time to decide </p>}
      {moment.time && <span class="hidden-text">{moment.time}. </span>}
      {moment.texts.map((text) => (
        <Prose key={text} as="p" class={styles.told} text={`${text} `} />
      ))}
    </>
  );
}
