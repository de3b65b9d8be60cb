/**
 * Releases up to 1.4.0 split all non-Markdown text at a standard separator, even if it had a custom separator or was
 * JSON or a plain-text quiz, and 1.5.0 still did that to chat replies. This file links each card to the legacy card
 * that those releases made from the same lines, so that importing the file again updates that card.
 */
import type { FileCard, FileCards } from './file-card.ts';

/**
 * Says when a card takes the identity of the legacy card from its first line, so that it gets the same key as on a
 * device running one of those releases. With `ifAsking`, the legacy identity must contain the start of the card's
 * question, which rules out identities such as `{"id": 1` that also occur in unrelated files.
 */
export type LegacyKeyPolicy = 'always' | 'ifAsking' | 'never';

/**
 * Gives each card that matches a legacy card `formerIdentities` and a `formerText`, and the legacy card's identity if
 * `keyPolicy` allows. `legacy` is the same file as the old parser reads it. Cards with a GUID are left unchanged.
 */
export function linkLegacyCards(
  cards: readonly FileCard[],
  legacy: FileCards,
  keyPolicy: LegacyKeyPolicy,
): readonly FileCard[] {
  const unansweredCards = legacy.remarks.flatMap(({ row, card }) => (card ? { ...card, row } : []));
  const legacyCardsByLine = new Map<number, FileCard>(
    [...unansweredCards, ...legacy.cards].map((card) => [card.row.line, card]),
  );
  const lastLine = [...legacyCardsByLine.keys()].reduce((max, line) => Math.max(max, line), 0);
  const answeredCards = new Set(legacy.cards);
  return cards.map((card, index) => {
    const { line } = card.row;
    // JSON can have many cards on one line, and those releases only read the start of it.
    if (cards[index - 1]?.row.line === line) return card;
    // A card's lines run up to the start of the next card.
    const lineCount = Math.max(1, (cards[index + 1]?.row.line ?? lastLine + 1) - line);
    const candidates = Array.from(
      { length: lineCount },
      (_, offset) => legacyCardsByLine.get(line + offset) ?? [],
    ).flat();
    const match =
      keyPolicy === 'always'
        ? (legacyCardsByLine.get(line) ?? candidates[0])
        : findLikeliestMatch(candidates, card, answeredCards);
    if (!match || card.hasId) return card;
    const policyAllowsKey =
      keyPolicy === 'always' ||
      (keyPolicy === 'ifAsking' && identityHasQuestionStart(card.text.prompt, match.identity));
    const usesLegacyIdentity = policyAllowsKey && answeredCards.has(match) && match.row.line === line;
    const identity = usesLegacyIdentity ? match.identity : card.identity;
    const allIdentities = [card.identity, match.identity, ...(card.formerIdentities ?? [])];
    const formerIdentities = [...new Set(allIdentities)].filter((otherIdentity) => otherIdentity !== identity);
    return {
      ...card,
      identity,
      formerIdentities,
      formerText: keyPolicy === 'ifAsking' ? match.text : (card.formerText ?? match.text),
    };
  });
}

/**
 * Whether the identity contains the question up to its first comma, semicolon, double quote, backslash or line break.
 */
const identityHasQuestionStart = (question: string, identity: string): boolean =>
  identity.includes(/^[^,;"\\\n]+/.exec(question)?.[0] ?? question);

/**
 * Releases up to 1.5.0 skipped a multiple-choice question if an earlier one had the same wording and answer key. This
 * gives such a question its own identity, based on its full text. It can't keep the shared identity, because keys
 * depend on a card's position among those that share one, so the later cards' keys would change.
 */
export function disambiguateQuizIdentities(cards: readonly FileCard[]): readonly FileCard[] {
  const firstContentByLegacyContent = new Map<string, string>();
  return cards.map((card) => {
    const { formerText, ...rest } = card;
    if (!card.row.quiz || !formerText || card.hasId) return card;
    const legacyContent = `${card.identity}\n${formerText.answer}`;
    const content = `\n${card.text.prompt}\n${card.text.answer}`;
    if (!firstContentByLegacyContent.has(legacyContent)) firstContentByLegacyContent.set(legacyContent, content);
    return firstContentByLegacyContent.get(legacyContent) === content ? card : { ...rest, identity: content };
  });
}

/**
 * Each line of a multi-line card may have become its own legacy card. Prefers the one whose row contains the question,
 * and then any with an answer, because those without one were only imported on request.
 */
function findLikeliestMatch(
  candidates: readonly FileCard[],
  { text: { prompt } }: FileCard,
  answeredCards: ReadonlySet<FileCard>,
): FileCard | undefined {
  const answeredCandidates = candidates.filter((card) => answeredCards.has(card));
  return (
    answeredCandidates.find(({ row }) => row.cells.join('').includes(prompt)) ?? answeredCandidates[0] ?? candidates[0]
  );
}
