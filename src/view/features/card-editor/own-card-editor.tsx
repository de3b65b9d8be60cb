import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { measureCardLength, MAX_CARD_CHARACTERS } from '#content/own-cards/card-limit.ts';
import { findClozeNumbers } from '#content/own-cards/clozes.ts';
import type { Deck } from '#content/compiled.ts';
import { hasFormatting } from '#content/own-cards/markdown-syntax.ts';
import { type CardVariant, ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { listPromptVariants, listCardVariants, type CardText } from '#content/own-cards/own-card.ts';
import { buildImportChangedEvents } from '#study/progress/decks/imports.ts';
import { cardTextToFields, parseTags } from '#study/progress/decks/own-card-fields.ts';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import type { WritingRow } from '#study/progress/writing/writing.ts';
import type { ImportedDeck } from '#study/cards/card-list.ts';
import { type CardEdit, planCardEdit } from '#device/services/cards/card-edit.ts';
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
import { CardPrompt } from '#view/features/cards/card-face.tsx';
import styles from './card-forms.module.css';
import { SelectField, toConceptOptions } from '#view/ui/fields/select-field.tsx';
import { WRITTEN_DECK_NAME } from './deck-names.ts';
import { UnsavedDrafts } from './unsaved-drafts.tsx';
import { OwnCardSide } from '#view/features/cards/own-card-side.tsx';
import { RemovedCardsDialog } from './removed-cards-dialog.tsx';
import { SaveRow } from './save-row.tsx';
import { TextField } from '#view/ui/fields/text-field.tsx';
import { useDraftImages } from './use-draft-images.ts';
import { useOwnCardDraft } from './use-own-card-draft.ts';
import { useSaveEvents } from './use-save-events.tsx';

interface OwnCardEditorProps {
  readonly initialText: CardText;
  /** The stored row that `initialText` came from. If it's absent, saving creates a new card. */
  readonly storedRow?: WritingRow;
  /** The imported deck that a new card goes into, if any. */
  readonly deck?: ImportedDeck | undefined;
  readonly concepts: Deck['concepts'];
  /** `savedMessage` tells the learner what was saved. It's `null` if nothing was. */
  readonly onClose: (savedMessage: string | null) => void;
}

/**
 * The dialog for creating or editing an own card (one that the learner wrote or imported). Its text is kept as a draft
 * until it's saved or discarded.
 */
export function OwnCardEditor({ initialText, storedRow, deck, concepts, onClose }: OwnCardEditorProps) {
  const services = useServices();
  const { save, isSaving, notice: saveNotice } = useSaveEvents();
  const form = useOwnCardDraft(initialText, storedRow);
  // Saving won't replace a later version than the one that the draft started from, because the learner hasn't seen it.
  const { fields, shown: rowAtDraftStart } = form.value;
  const [statusMessage, setStatusMessage] = useState('');
  // An edit that removes reviewed cards waits here while a dialog asks about it.
  const [pendingEdit, setPendingEdit] = useState<CardEdit | null>(null);
  const fieldRefs = { prompt: useRef<HTMLTextAreaElement>(null), answer: useRef<HTMLTextAreaElement>(null) };
  const questionRef = fieldRefs.prompt;
  const lastFocusedSide = useRef<keyof typeof fieldRefs>('prompt');
  const draftImages = useDraftImages();
  useLayoutEffect(() => questionRef.current?.focus(), []);
  useEffect(() => services.navigation.suppressUpdatePrompt(), []);
  const edit = (change: Partial<typeof fields>) => {
    form.change({ ...form.latest(), fields: { ...form.latest().fields, ...change } });
    setStatusMessage('');
  };
  const resumeDraft: typeof form.switchTo = (chosenDraft) => {
    form.switchTo(chosenDraft);
    setStatusMessage('');
    questionRef.current?.focus();
  };
  const hasCloze = findClozeNumbers(fields.prompt).length > 0;
  const cardToSave = toMarkdownIfHasImages({
    ...fields,
    prompt: fields.prompt.trim(),
    answer: fields.answer.trim(),
    isReversed: fields.isReversed && !hasCloze,
    tags: parseTags(fields.tags),
  });
  /**
   * The cards that saving would generate: one per cloze number. Without clozes, there's the front, plus the reverse if
   * requested.
   */
  const variants = listCardVariants(cardToSave);

  /** Turns the words that are selected in the question into a cloze. */
  const hideSelection = () => {
    const { selectionStart: from = 0, selectionEnd: to = 0 } = questionRef.current ?? {};
    if (fields.prompt.slice(from, to).trim() === '') {
      return setStatusMessage('First select the words you want to hide in the question.');
    }
    edit({ prompt: insertCloze(fields.prompt, from, to) });
    setStatusMessage(`“${fields.prompt.slice(from, to).trim()}” is hidden.`);
  };
  /** Inserts the images at the cursor, in the field that last had the focus. */
  const addImages = async (files: readonly File[]) => {
    const side = lastFocusedSide.current;
    const { markdown, words: message } = await draftImages.add(files);
    const sideText = form.latest().fields[side];
    if (markdown !== '') {
      edit({ [side]: insertImageMarkdown(sideText, fieldRefs[side].current?.selectionEnd ?? Infinity, markdown) });
    }
    setStatusMessage(message);
  };
  const getSideProps = (side: keyof typeof fieldRefs) => ({
    value: fields[side],
    elementRef: fieldRefs[side],
    onInput: (value: string) => edit({ [side]: value }),
    onFocus: () => (lastFocusedSide.current = side),
    onFiles: (files: readonly File[]) => void addImages(files),
  });
  const submit = async (): Promise<void> => {
    const error =
      checkRequiredSides(cardToSave, hasCloze) ??
      checkCardLength(cardToSave, storedRow && initialText) ??
      checkTagsLength(cardToSave.tags);
    if (error !== null) return setStatusMessage(error);
    if (!storedRow) return saveCard(cardToSave);
    const cardEdit = await planCardEdit(services.progress, storedRow.key, initialText, cardToSave);
    if (cardEdit.removedCount > 0) setPendingEdit(cardEdit);
    else saveCard(cardEdit.text);
  };
  const saveCard = (text: CardText): void => {
    setPendingEdit(null);
    const version = createVersionId(services);
    // Without Markdown syntax, plain text and Markdown look the same, so leave the card's format (`markup`) unchanged.
    const markup = hasFormatting({ ...text, markup: 'markdown' }) ? text.markup : initialText.markup;
    // A new card uses its first version's ID as its key.
    const writingEdit = buildWritingEdit(
      storedRow?.key ?? version,
      rowAtDraftStart,
      cardTextToFields({ ...text, markup }),
    );
    const deckEvents = deck ? buildImportChangedEvents(deck, version, 'holds', [version]) : [];
    save([...buildTextsWrittenEvents('ownCard', [writingEdit], version), ...deckEvents], () => {
      form.remove();
      closeEditor(
        storedRow
          ? 'Changes saved.'
          : `Added ${formatCount(variants.length, 'card')} to the deck “${deck?.name ?? WRITTEN_DECK_NAME}”.`,
      );
    });
  };
  const closeEditor = (savedMessage: string | null) => {
    draftImages.removeUnused();
    onClose(savedMessage);
  };

  return (
    <Dialog title={storedRow ? 'Edit your card' : 'New card'} isOpen onClose={() => closeEditor(null)}>
      <UnsavedDrafts drafts={form.offered} onChoose={resumeDraft} />
      <DraftNotice draft={form} />
      <TextField label="Question" {...getSideProps('prompt')} />
      <Button onClick={hideSelection}>Hide selected words</Button>
      <TextField label={hasCloze ? 'Note (optional)' : 'Answer'} {...getSideProps('answer')} />
      <ImageButtons isDisabled={draftImages.isAdding} onChoose={(files) => void addImages(files)} />
      <label class={styles.tick}>
        <input
          type="checkbox"
          checked={fields.markup === 'markdown'}
          onChange={() => edit({ markup: fields.markup === '' ? 'markdown' : '' })}
        />
        Use Markdown
      </label>
      <DraftPreview text={cardToSave} />
      <Disclosure summary="Tags, concept and more">
        <label class="field">
          <span>Tags, separated by spaces</span>
          <input
            type="text"
            autocapitalize="none"
            value={fields.tags}
            {...enterKeyProps('done', () => isSaving || draftImages.isAdding || void submit())}
            onInput={(event) => edit({ tags: event.currentTarget.value })}
          />
        </label>
        <SelectField
          label="Concept"
          value={fields.concept}
          options={[['', 'None'], ...toConceptOptions(concepts)]}
          onChange={(concept) => edit({ concept })}
        />
        {!hasCloze && (
          <label class={styles.tick}>
            <input
              type="checkbox"
              checked={fields.isReversed}
              onChange={() => edit({ isReversed: !fields.isReversed })}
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
      {saveNotice}
      <SaveRow statusMessage={statusMessage}>
        <DiscardButton draft={form} />
        <Button variant="go" isDisabled={isSaving || draftImages.isAdding} onClick={() => void submit()}>
          {variants.length > 1 ? `Save ${variants.length} cards` : 'Save'}
        </Button>
      </SaveRow>
      {pendingEdit && (
        <RemovedCardsDialog
          count={pendingEdit.removedCount}
          onSave={() => saveCard(pendingEdit.text)}
          onClose={() => setPendingEdit(null)}
        />
      )}
    </Dialog>
  );
}

const createPreviewCard = (text: CardText, variant: CardVariant) => ({
  id: ownCardId('draft', variant),
  text,
  concept: '',
  module: '',
});

/**
 * Previews cloze cards and formatted cards. It shows up to three variants of the question (only one if the question is
 * long and the card is formatted), and the answer if the card is formatted. A plain card needs no preview, because it
 * looks the same as it's typed.
 */
function DraftPreview({ text }: { readonly text: CardText }) {
  const variants = listPromptVariants(text.prompt);
  const hasCloze = variants[0] !== 'front';
  const isFormatted = hasFormatting(text);
  // Skip very long text, so that accidentally pasting a whole book doesn't make the learner wait for its preview.
  if ((!hasCloze && !isFormatted) || measureCardLength(text) > 3 * MAX_CARD_CHARACTERS) return null;
  return (
    <ol class={`stack ${styles.preview}`} aria-label={hasCloze ? 'Card preview' : 'Preview'}>
      {variants.slice(0, isFormatted && text.prompt.length > 300 ? 1 : 3).map((variant) => (
        <li key={variant}>
          <CardPrompt card={createPreviewCard(text, variant)} isShown={false} />
        </li>
      ))}
      {isFormatted && text.answer !== '' && (
        <li class={styles.back}>
          <OwnCardSide segments={buildCardSides(createPreviewCard(text, 'front'), true).answer} isShown />
        </li>
      )}
    </ol>
  );
}

interface ImageButtonsProps {
  readonly isDisabled: boolean;
  readonly onChoose: (files: readonly File[]) => void;
}

/** The file picker on some phones doesn't offer the camera, so touch screens get a separate button for it. */
function ImageButtons({ isDisabled, onChoose }: ImageButtonsProps) {
  const fileInput = useRef<HTMLInputElement>(null);
  const cameraInput = useRef<HTMLInputElement>(null);
  const handleChange = ({ currentTarget: input }: { readonly currentTarget: HTMLInputElement }) => {
    if (input.files?.length) onChoose([...input.files]);
    // Reset the input, or choosing the same file again wouldn't fire a change event.
    input.value = '';
  };
  return (
    <div class={`buttons ${styles.pictures}`}>
      <Button isDisabled={isDisabled} onClick={() => fileInput.current?.click()}>
        Add image
      </Button>
      {matchMedia('(pointer: coarse)').matches && (
        <Button isDisabled={isDisabled} onClick={() => cameraInput.current?.click()}>
          Take photo
        </Button>
      )}
      <input type="file" accept="image/*" multiple hidden ref={fileInput} onChange={handleChange} />
      <input type="file" accept="image/*" capture="environment" hidden ref={cameraInput} onChange={handleChange} />
    </div>
  );
}
