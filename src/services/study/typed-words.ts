import { keepText, keptText } from '#services/device/kept-text.ts';

/** The text of a card, while it is being typed. The form of an own card keeps its other fields here too. */
interface TypedWords {
  readonly card: string;
  readonly prompt: string;
  readonly answer: string;
}

/** What was being typed for `card` in this tab before it was reloaded, or `null`. */
export function typedWords(card: string): TypedWords | null {
  try {
    const kept = JSON.parse(keptText('sessionStorage', 'typedWords') ?? 'null') as TypedWords | null;
    return kept?.card === card ? kept : null;
  } catch {
    return null;
  }
}

/** Keeps what is being typed. Pass `null` when it has been saved or discarded. */
export const keepTypedWords = (words: TypedWords | null): boolean =>
  keepText('sessionStorage', 'typedWords', words && JSON.stringify(words));
