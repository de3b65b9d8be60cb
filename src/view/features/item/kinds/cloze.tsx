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
  Answer: (props) => (props.isAnswered ? <BlankExplanations {...props} /> : <BlankSelects {...props} />),
  draftToAnswer: ({ pairs: filled }, { blanks }) =>
    blanks.every(({ id }) => filled[id] !== undefined) ? { filled } : undefined,
  getCorrectAnswer: ({ blanks }) => blanks.flatMap(({ options }) => getCorrectOptionTexts(options)),
  reasons: ({ blanks }, { pairs: filled }) => {
    const reasonsByBlank = blanks.map(({ id, options }) => getOptionReasons(options, [filled[id] ?? '']));
    return {
      mistakes: reasonsByBlank.flatMap(({ mistakes }) => mistakes),
      corrections: reasonsByBlank.flatMap(({ corrections }) => corrections),
    };
  },
  separatePrompt: { heading: 'Fill in the blanks.', Prompt: ClozeSentence },
};

/** The sentence with its blanks, which show the chosen options. If there are several blanks, they're numbered. */
function ClozeSentence({ item, shown, draft, isAnswered }: ClozeProps) {
  const { prompt, blanks } = item;
  const renderBlank = (id: string) => {
    const index = blanks.findIndex((blank) => blank.id === id);
    return (
      <FilledBlank
        number={blanks.length > 1 ? index + 1 : undefined}
        options={getPlainTextOptions(shown, id)}
        chosen={draft.pairs[id] ?? null}
        right={isAnswered ? getCorrectOptionIds(blanks[index]?.options ?? [])[0] : undefined}
      />
    );
  };
  return <Prose text={prompt} blank={renderBlank} />;
}

/** One list of options for each blank. The lists go below the sentence, because a long option would break it up. */
function BlankSelects({ item: { blanks }, shown, draft, onChange }: ClozeProps) {
  return (
    <div class="stack">
      {blanks.map(({ id }, index) => (
        <ChoiceBlank
          key={id}
          label={`Blank ${index + 1} of ${blanks.length}`}
          number={blanks.length > 1 ? index + 1 : undefined}
          options={getPlainTextOptions(shown, id)}
          chosen={draft.pairs[id] ?? null}
          onChoose={(option) => onChange({ pairs: { ...draft.pairs, [id]: option } })}
        />
      ))}
    </div>
  );
}

/** Returns a blank's options as plain text, because a `<select>` can't show markup. */
const getPlainTextOptions = ({ blanks }: ArrangedChoices, id: string) =>
  (blanks[id] ?? []).map((option) => ({ id: option.id, text: markupToPlainText(option.text) }));

/** Explains why each blank's options are correct or wrong. */
function BlankExplanations({ item: { blanks }, shown, draft }: ClozeProps) {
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
