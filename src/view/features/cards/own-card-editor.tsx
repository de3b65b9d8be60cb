import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { measureCardLength, MAX_CARD_CHARACTERS } from '#content/own-cards/card-limit.ts';
import { findClozeNumbers } from '#content/own-cards/clozes.ts';
import type { Deck } from '#content/compiled.ts';
import { hasFormatting } from '#content/own-cards/markdown-escapes.ts';
import { type CardVariant, ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { listPromptVariants, listCardVariants, type CardText } from '#content/own-cards/own-card.ts';
import { cardTextToFields, parseTags } from '#study/progress/decks/own-card-fields.ts';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import type { WritingRow } from '#study/progress/writing/writing.ts';
import { useServices } from '#device/services/services.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { enterKeyProps } from '#view/ui/controls/enter-key.ts';
import { DiscardButton, DraftNotice } from '#view/features/writing/draft-controls.tsx';
import {
  checkCardLength,
  checkRequiredSides,
  checkTagsLength,
  insertCloze,
  insertImageMarkdown,
  toMarkdownIfHasImages,
} from './card-draft.ts';
import { CardPrompt } from './card-face.tsx';
import styles from './card-forms.module.css';
import { SelectField, toConceptOptions } from './select-field.tsx';
import { WRITTEN_DECK_NAME } from './deck-names.ts';
import { UnsavedDrafts } from './unsaved-drafts.tsx';
import { OwnCardSide } from './own-card-side.tsx';
import { SaveRow } from './save-row.tsx';
import { TextField } from './text-field.tsx';
import { useDraftImages } from './use-draft-images.ts';
import { useOwnCardDraft } from './use-own-card-draft.ts';
import { useSaveEvents } from './use-save-events.tsx';

interface OwnCardEditorProps {
  readonly start: CardText;
  /** The row that `start` was read from. Without it, a new card is made. */
  readonly writing?: WritingRow;
  readonly concepts: Deck['concepts'];
  /** `saved` is the sentence that tells the learner what was saved, or `null` if nothing was. */
  readonly onClose: (saved: string | null) => void;
}

/** Writes or changes a card of the learner's own. What is typed stays as a draft until it is saved or discarded. */
export function OwnCardEditor({ start, writing, concepts, onClose }: OwnCardEditorProps) {
  const services = useServices();
  const { save, isSaving, notice } = useSaveEvents();
  const form = useOwnCardDraft(start, writing);
  const { fields: draft, shown } = form.value;
  const [advice, setAdvice] = useState('');
  const fields = { prompt: useRef<HTMLTextAreaElement>(null), answer: useRef<HTMLTextAreaElement>(null) };
  const question = fields.prompt;
  const lastSide = useRef<keyof typeof fields>('prompt');
  const pictures = useDraftImages();
  useLayoutEffect(() => question.current?.focus(), []);
  useEffect(() => services.navigation.holdUpdates(), []);
  const edit = (change: Partial<typeof draft>) => {
    form.change({ ...form.latest(), fields: { ...form.latest().fields, ...change } });
    setAdvice('');
  };
  const goOnWith: typeof form.goOnWith = (chosen) => {
    form.goOnWith(chosen);
    setAdvice('');
    question.current?.focus();
  };
  const hasGap = findClozeNumbers(draft.prompt).length > 0;
  const text = toMarkdownIfHasImages({
    ...draft,
    prompt: draft.prompt.trim(),
    answer: draft.answer.trim(),
    isReversed: draft.isReversed && !hasGap,
    tags: parseTags(draft.tags),
  });
  const parts = listCardVariants(text);

  const hide = () => {
    const { selectionStart: from = 0, selectionEnd: to = 0 } = question.current ?? {};
    if (draft.prompt.slice(from, to).trim() === '') {
      return setAdvice('First select the words you want to hide in the question.');
    }
    edit({ prompt: insertCloze(draft.prompt, from, to) });
    setAdvice(`“${draft.prompt.slice(from, to).trim()}” is hidden.`);
  };
  /** The pictures go where the learner has typed last. */
  const addPictures = async (files: readonly File[]) => {
    const side = lastSide.current;
    const { markdown, words } = await pictures.add(files);
    const typed = form.latest().fields[side];
    if (markdown !== '')
      edit({ [side]: insertImageMarkdown(typed, fields[side].current?.selectionEnd ?? Infinity, markdown) });
    setAdvice(words);
  };
  const sideProps = (side: keyof typeof fields) => ({
    value: draft[side],
    elementRef: fields[side],
    onInput: (value: string) => edit({ [side]: value }),
    onFocus: () => (lastSide.current = side),
    onFiles: (files: readonly File[]) => void addPictures(files),
  });
  const submit = () => {
    const error =
      checkRequiredSides(text, hasGap) ?? checkCardLength(text, writing && start) ?? checkTagsLength(text.tags);
    if (error !== null) return setAdvice(error);
    const version = createVersionId(services);
    // A card keeps its markup for as long as it has nothing to format.
    const markup = hasFormatting({ ...text, markup: 'markdown' }) ? text.markup : start.markup;
    const edited = buildWritingEdit(writing?.key ?? version, shown, cardTextToFields({ ...text, markup }));
    save(buildTextsWrittenEvents('ownCard', [edited], version), () => {
      form.remove();
      close(
        writing ? 'Changes saved.' : `Added ${formatCount(parts.length, 'card')} to the deck “${WRITTEN_DECK_NAME}”.`,
      );
    });
  };
  const close = (saved: string | null) => {
    pictures.removeUnused();
    onClose(saved);
  };

  return (
    <Dialog title={writing ? 'Edit your card' : 'New card'} isOpen onClose={() => close(null)}>
      <UnsavedDrafts drafts={form.offered} onChoose={goOnWith} />
      <DraftNotice draft={form} />
      <TextField label="Question" {...sideProps('prompt')} />
      <Button onClick={hide}>Hide selected words</Button>
      <TextField label={hasGap ? 'Note (optional)' : 'Answer'} {...sideProps('answer')} />
      <ImageButtons isDisabled={pictures.isAdding} onChoose={(files) => void addPictures(files)} />
      <label class={styles.tick}>
        <input
          type="checkbox"
          checked={draft.markup === 'markdown'}
          onChange={() => edit({ markup: draft.markup === '' ? 'markdown' : '' })}
        />
        Use Markdown
      </label>
      <DraftPreview text={text} />
      <Disclosure summary="Tags, concept and more">
        <label class="field">
          <span>Tags, separated by spaces</span>
          <input
            type="text"
            autocapitalize="none"
            value={draft.tags}
            {...enterKeyProps('done', () => isSaving || pictures.isAdding || submit())}
            onInput={(event) => edit({ tags: event.currentTarget.value })}
          />
        </label>
        <SelectField
          label="Concept"
          value={draft.concept}
          options={[['', 'None'], ...toConceptOptions(concepts)]}
          onChange={(concept) => edit({ concept })}
        />
        {!hasGap && (
          <label class={styles.tick}>
            <input
              type="checkbox"
              checked={draft.isReversed}
              onChange={() => edit({ isReversed: !draft.isReversed })}
            />
            Add a reversed card
          </label>
        )}
        <p class="quiet">
          With Markdown, you can write **bold**, *italics*, lists, tables, links, and formulas such as $2^n$. On any
          card, put code between backticks, as in `ls`, and a block of code between two lines of three backticks. Blanks
          with the same number are hidden together.
        </p>
      </Disclosure>
      {notice}
      <SaveRow statusMessage={advice}>
        <DiscardButton draft={form} />
        <Button variant="go" isDisabled={isSaving || pictures.isAdding} onClick={submit}>
          {parts.length > 1 ? `Save ${parts.length} cards` : 'Save'}
        </Button>
      </SaveRow>
    </Dialog>
  );
}

const cardOf = (text: CardText, part: CardVariant) => ({ id: ownCardId('draft', part), text, concept: '', module: '' });

/** Shows how a card with gaps is asked, and how a formatted one looks. A plain card looks as it is typed. */
function DraftPreview({ text }: { readonly text: CardText }) {
  const parts = listPromptVariants(text.prompt);
  const hasGap = parts[0] !== 'front';
  const isFormatted = hasFormatting(text);
  // Whoever pastes a whole book by mistake should not have to wait for its preview.
  if ((!hasGap && !isFormatted) || measureCardLength(text) > 3 * MAX_CARD_CHARACTERS) return null;
  return (
    <ol class={`stack ${styles.preview}`} aria-label={hasGap ? 'Card preview' : 'Preview'}>
      {parts.slice(0, isFormatted && text.prompt.length > 300 ? 1 : 3).map((part) => (
        <li key={part}>
          <CardPrompt card={cardOf(text, part)} isShown={false} />
        </li>
      ))}
      {isFormatted && text.answer !== '' && (
        <li class={styles.back}>
          <OwnCardSide segments={buildCardSides(cardOf(text, 'front'), true).answer} isShown />
        </li>
      )}
    </ol>
  );
}

interface ImageButtonsProps {
  readonly isDisabled: boolean;
  readonly onChoose: (files: readonly File[]) => void;
}

/** The picker of some phones does not offer the camera, so a touch screen gets a button for it. */
function ImageButtons({ isDisabled, onChoose }: ImageButtonsProps) {
  const files = useRef<HTMLInputElement>(null);
  const camera = useRef<HTMLInputElement>(null);
  const choose = ({ currentTarget: input }: { readonly currentTarget: HTMLInputElement }) => {
    if (input.files?.length) onChoose([...input.files]);
    // Otherwise, there would be no event when the learner chooses the same file again.
    input.value = '';
  };
  return (
    <div class={`buttons ${styles.pictures}`}>
      <Button isDisabled={isDisabled} onClick={() => files.current?.click()}>
        Add image
      </Button>
      {matchMedia('(pointer: coarse)').matches && (
        <Button isDisabled={isDisabled} onClick={() => camera.current?.click()}>
          Take photo
        </Button>
      )}
      <input type="file" accept="image/*" multiple hidden ref={files} onChange={choose} />
      <input type="file" accept="image/*" capture="environment" hidden ref={camera} onChange={choose} />
    </div>
  );
}
