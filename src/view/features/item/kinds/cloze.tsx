import type { ArrangedChoices } from '#study/assessment/item-rules.ts';
import type { ItemAnswer } from '#study/assessment/item-kinds.ts';
import { getCorrectOptionIds } from '#study/assessment/kinds/options.ts';
import type { ItemOf } from '#content/questions/item.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { Prose } from '#view/figures/prose.tsx';
import { CollapsibleOptions } from '#view/ui/answers/other-options.tsx';
import { ChoiceBlank, FilledBlank } from '#view/ui/answers/choice-blank.tsx';
import type { AnswerProps, ItemRenderer } from '../item-renderer.ts';
import { renderOptions, getOptionReasons, getCorrectOptionTexts } from './one-option.tsx';

type ClozeProps = AnswerProps<ItemOf<'cloze'>>;

export const clozeRenderer: ItemRenderer<ItemOf<'cloze'>, ItemAnswer<'cloze'>> = {
  Answer: (props) => (props.isAnswered ? <Reasons {...props} /> : <Choices {...props} />),
  answerIn: ({ pairs: filled }, { blanks }) =>
    blanks.every(({ id }) => filled[id] !== undefined) ? { filled } : undefined,
  rightAnswer: ({ blanks }) => blanks.flatMap(({ options }) => getCorrectOptionTexts(options)),
  reasons: ({ blanks }, { pairs: filled }) => {
    const ofBlanks = blanks.map(({ id, options }) => getOptionReasons(options, [filled[id] ?? '']));
    return {
      mistakes: ofBlanks.flatMap(({ mistakes }) => mistakes),
      corrections: ofBlanks.flatMap(({ corrections }) => corrections),
    };
  },
  below: { heading: 'Fill in the blanks.', Prompt: Sentence },
};

/** The sentence with its gaps, which show the words that were chosen. If there are several gaps, they are numbered. */
function Sentence({ item, shown, draft, isAnswered }: ClozeProps) {
  const { prompt, blanks } = item;
  const gap = (id: string) => {
    const index = blanks.findIndex((blank) => blank.id === id);
    return (
      <FilledBlank
        number={blanks.length > 1 ? index + 1 : undefined}
        options={plainOptions(shown, id)}
        chosen={draft.pairs[id] ?? null}
        right={isAnswered ? getCorrectOptionIds(blanks[index]?.options ?? [])[0] : undefined}
      />
    );
  };
  return <Prose text={prompt} blank={gap} />;
}

/** One list of options for each gap. The lists are below the sentence, because a long option would tear it apart. */
function Choices({ item: { blanks }, shown, draft, onChange }: ClozeProps) {
  return (
    <div class="stack">
      {blanks.map(({ id }, index) => (
        <ChoiceBlank
          key={id}
          label={`Blank ${index + 1} of ${blanks.length}`}
          number={blanks.length > 1 ? index + 1 : undefined}
          options={plainOptions(shown, id)}
          chosen={draft.pairs[id] ?? null}
          onChoose={(option) => onChange({ pairs: { ...draft.pairs, [id]: option } })}
        />
      ))}
    </div>
  );
}

/** The options of a gap as plain text, because a `<select>` cannot show markup. */
const plainOptions = ({ blanks }: ArrangedChoices, id: string) =>
  (blanks[id] ?? []).map((option) => ({ id: option.id, text: markupToPlainText(option.text) }));

/** Why each option of each gap is right or wrong. */
function Reasons({ item: { blanks }, shown, draft }: ClozeProps) {
  return (
    <>
      {blanks.map((blank, index) => (
        <section key={blank.id} class="stack" aria-label={`Blank ${index + 1} of ${blanks.length}`}>
          {blanks.length > 1 && (
            <p class="quiet" aria-hidden="true">
              Blank {index + 1} of {blanks.length}
            </p>
          )}
          <CollapsibleOptions
            options={renderOptions(blank.options, { parts: shown.blanks[blank.id] ?? [] })}
            chosen={[draft.pairs[blank.id] ?? '']}
            right={getCorrectOptionIds(blank.options)}
          />
        </section>
      ))}
    </>
  );
}
