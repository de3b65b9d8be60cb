/**
 * Releases up to 1.4.0 split every text that wasn't Markdown at a standard separator, even if it had a custom one, or
 * was JSON or a plain quiz, and 1.5.0 still did that to a chat reply. This links each card to the card that they made
 * from its lines, so that a new import updates it.
 */
import type { FileCard, FileCards } from './file-card.ts';

/**
 * Says when a card takes the identity of the former card from its first line, so that a device on such a release gives
 * it the same key. An identity such as `{"id": 1` occurs in unrelated files too, which `ifAsking` rules out.
 */
export type LegacyKeyPolicy = 'always' | 'ifAsking' | 'never';

export function linkLegacyCards(
  cards: readonly FileCard[],
  former: FileCards,
  keptKeys: LegacyKeyPolicy,
): readonly FileCard[] {
  const unanswered = former.remarks.flatMap(({ row, card }) => (card ? { ...card, row } : []));
  const byLine = new Map<number, FileCard>([...unanswered, ...former.cards].map((card) => [card.row.line, card]));
  const lastLine = [...byLine.keys()].reduce((last, line) => Math.max(last, line), 0);
  const answered = new Set(former.cards);
  return cards.map((card, at) => {
    const { line } = card.row;
    // JSON can have many cards in one line, of which those releases only read the start.
    if (cards[at - 1]?.row.line === line) return card;
    const length = Math.max(1, (cards[at + 1]?.row.line ?? lastLine + 1) - line);
    const within = Array.from({ length }, (_, offset) => byLine.get(line + offset) ?? []).flat();
    const match = keptKeys === 'always' ? (byLine.get(line) ?? within[0]) : likeliestOf(within, card, answered);
    if (!match || card.hasId) return card;
    const keepsKeys =
      keptKeys === 'always' || (keptKeys === 'ifAsking' && hasStartOf(card.text.prompt, match.identity));
    const takesKey = keepsKeys && answered.has(match) && match.row.line === line;
    const identity = takesKey ? match.identity : card.identity;
    const all = [card.identity, match.identity, ...(card.formerIdentities ?? [])];
    const formerIdentities = [...new Set(all)].filter((each) => each !== identity);
    return {
      ...card,
      identity,
      formerIdentities,
      formerText: keptKeys === 'ifAsking' ? match.text : (card.formerText ?? match.text),
    };
  });
}

const hasStartOf = (question: string, identity: string): boolean =>
  identity.includes(/^[^,;"\\\n]+/.exec(question)?.[0] ?? question);

/**
 * Releases up to 1.5.0 skipped a multiple-choice question if an earlier one had the same wording and answer key. Cards
 * with one identity are numbered, so such a question needs its own identity, or the ones after it would get other keys.
 */
export function disambiguateQuizIdentities(cards: readonly FileCard[]): readonly FileCard[] {
  const firsts = new Map<string, string>();
  return cards.map((card) => {
    const { formerText, ...rest } = card;
    if (!card.row.quiz || !formerText || card.hasId) return card;
    const before = `${card.identity}\n${formerText.answer}`;
    const now = `\n${card.text.prompt}\n${card.text.answer}`;
    if (!firsts.has(before)) firsts.set(before, now);
    return firsts.get(before) === now ? card : { ...rest, identity: now };
  });
}

/** Several lines of one card may each have become a card, and those without an answer were only imported on request. */
function likeliestOf(
  candidates: readonly FileCard[],
  { text: { prompt } }: FileCard,
  answered: ReadonlySet<FileCard>,
): FileCard | undefined {
  const imported = candidates.filter((card) => answered.has(card));
  return imported.find(({ row }) => row.cells.join('').includes(prompt)) ?? imported[0] ?? candidates[0];
}
