/**
 * Finds the questions without a question mark in a file of plain lines, such as "Name three logs". The blank lines between
 * cards are the best evidence, and where they can't tell a question from another paragraph of an answer, the wording decides.
 */
import { fractionWhere } from '../source-rows.ts';
import { type MarkdownBlock, hasBlankLineAbove, isHorizontalRule, splitBlocksAt, takeBlocksUntil } from './block.ts';
import { isTopLevelText, isMarkdownQuestion } from './question-lines.ts';

export interface UnmarkedQuestion {
  readonly blocks: Passage;
  /** The preview points out every question that isn't certain, and by default an `unlikely` one stays in its answer. */
  readonly confidence: 'certain' | 'likely' | 'unlikely';
}

type Passage = readonly [MarkdownBlock, ...MarkdownBlock[]];
type Marked = ReadonlySet<MarkdownBlock>;

/** The fraction of a file that must follow a layout for us to rely on that layout. */
const REGULAR = 0.8;
/** A longer line that stops in the middle of a sentence was wrapped by an editor. */
const SHORTEST_WRAPPED_CHARACTERS = 60;
const LONGEST_QUESTION_CHARACTERS = 300;

/** `marked` has the lines that are already known as questions, because they end in a question mark. */
export function findUnmarkedQuestions(blocks: readonly MarkdownBlock[], marked: Marked): readonly UnmarkedQuestion[] {
  const groups = passagesOf(blocks, (block, above) => block.emptyLinesAbove > 1 || isHorizontalRule(above));
  if (areCards(groups, marked)) return amongGroups(groups, marked);
  const paragraphs = passagesOf(blocks, (block, above) => hasBlankLineAbove(block) || isHorizontalRule(above));
  const hasBlankLines = paragraphs.some((paragraph, at) => isText(paragraph) && isText(paragraphs[at - 1]));
  if (!hasBlankLines) {
    const lines = passagesOf(blocks, () => true);
    return amongTurns(lines, marked);
  }
  const asked = marked.size > 0 ? paragraphs.filter(([first]) => marked.has(first)) : paragraphs.filter(isText);
  const areAnswersAttached = fractionWhere(asked, ({ length }) => length > 1) > 0.5;
  return areAnswersAttached ? amongParagraphs(paragraphs, marked) : amongTurns(paragraphs, marked);
}

/** Rules are left out, and a heading is a passage of its own. */
function passagesOf(
  blocks: readonly MarkdownBlock[],
  starts: (block: MarkdownBlock, above: MarkdownBlock) => boolean,
): readonly Passage[] {
  const isBorder = (block: MarkdownBlock, at: number): boolean => {
    const above = blocks[at - 1];
    return above === undefined || isHorizontalRule(block) || block.level > 0 || above.level > 0 || starts(block, above);
  };
  return splitBlocksAt(blocks, isBorder).filter(([first]) => !isHorizontalRule(first));
}

const isText = (passage: Passage | undefined): boolean => passage?.[0].level === 0;
const isPlainLine = (block: MarkdownBlock): boolean =>
  isTopLevelText(block) && block.marker === '' && block.words !== '';

/** Whether wide gaps or rules divide the file into cards, and not into its sections or the sides of cards. */
function areCards(passages: readonly Passage[], marked: Marked): boolean {
  const groups = passages.filter(isText);
  const asking = groups.filter((group) => group.some((block) => marked.has(block)));
  return (
    passages.some((group, at) => isText(group) && isText(passages[at - 1])) &&
    asking.length >= REGULAR * marked.size &&
    fractionWhere(groups.slice(1), ({ length }) => length > 1) >= REGULAR
  );
}

/** Wide gaps or rules separate the cards, so each group begins with a question. */
function amongGroups(groups: readonly Passage[], marked: Marked): readonly UnmarkedQuestion[] {
  const isAnswerApart =
    fractionWhere(groups.filter(isText), ([, next]) => next !== undefined && hasBlankLineAbove(next)) > 0.5;
  return groups.flatMap((group, at): UnmarkedQuestion | [] => {
    const [first, ...below] = group;
    const above = groups[at - 1];
    if (!isPlainLine(first) || marked.has(first) || isUnanswered(above, marked)) return [];
    const more = isAnswerApart
      ? takeBlocksUntil(below, (block) => hasBlankLineAbove(block) || block.kind !== 'text')
      : [];
    const next = below[more.length];
    if (next && marked.has(next)) {
      // A sentence above a question sets its scene, but at the top of a section it more likely introduces the section.
      const setsScene = isText(above) && /[.:]$/.test((more.at(-1) ?? first).words);
      return setsScene ? { blocks: [first, ...more, next], confidence: 'likely' } : [];
    }
    if (!next) return isPrompt(first) ? { blocks: [first], confidence: 'likely' } : [];
    return { blocks: [first, ...more], confidence: isText(above) || isPrompt(first) ? 'certain' : 'likely' };
  });
}

const isUnanswered = (passage: Passage | undefined, marked: Marked): boolean =>
  passage !== undefined && marked.has(passage.at(-1) ?? passage[0]);

/** Each answer begins right below its question, so a paragraph of several lines is either a card or more of an answer. */
function amongParagraphs(paragraphs: readonly Passage[], marked: Marked): readonly UnmarkedQuestion[] {
  const isRegular = fractionWhere(paragraphs.filter(isText), ({ length }) => length > 1) >= REGULAR;
  const isUnmarkedList = marked.size === 0 && paragraphs.filter(isText).every(({ length }) => length === 2);
  return paragraphs.flatMap(([first, second], at): UnmarkedQuestion | [] => {
    if (!second || !isPlainLine(first) || marked.has(first) || isUnanswered(paragraphs[at - 1], marked)) return [];
    if (isUnmarkedList && mayAsk(first)) return { blocks: [first], confidence: 'certain' };
    if (isPrompt(first)) return promptIn(first);
    if (!mayAsk(first)) return [];
    return { blocks: [first], confidence: isRegular && !first.words.endsWith(':') ? 'likely' : 'unlikely' };
  });
}

/** Questions and answers are spaced alike, so only the wording shows where a card begins, or that they take turns. */
function amongTurns(turns: readonly Passage[], marked: Marked): readonly UnmarkedQuestion[] {
  const found: UnmarkedQuestion[] = [];
  let sinceQuestion: Passage[] = [];
  const endCard = (): void => {
    const takesTurns = sinceQuestion.length % 2 === 0;
    for (const [at, [first, second]] of sinceQuestion.entries()) {
      if (takesTurns && at > 0 && at % 2 === 0 && !second && mayAsk(first) && !first.words.endsWith(':')) {
        found.push({ blocks: [first], confidence: 'unlikely' });
      }
    }
  };
  for (const [at, turn] of turns.entries()) {
    const [first] = turn;
    const next = turns[at + 1];
    const isAnswered = turn.length > 1 || (next !== undefined && isText(next) && !marked.has(next[0]));
    const isFirstAnswer = sinceQuestion.length === 1 && sinceQuestion[0]?.length === 1;
    const asks = !marked.has(first) && isAnswered && !isFirstAnswer && isPlainLine(first) && isPrompt(first);
    if (asks || marked.has(first) || !isText(turn)) {
      endCard();
      sinceQuestion = isText(turn) ? [turn] : [];
    } else if (sinceQuestion.length > 0) sinceQuestion.push(turn);
    if (asks) found.push(promptIn(first));
  }
  endCard();
  return found;
}

/** As in "Which two roles vote? (Name both.)" */
const QUESTION_WITH_NOTE = /[?？؟] *(?:\([^()]*\)|\[[^[\]]*\]|["”'’)])\.?$/;

const PROMPT = new RegExp(
  [
    /^(?:explain|describe|define|compare|contrast|identify|summari[sz]e|calculate|translate) /,
    /^(?:name|list|state|give|outline|complete) (?:an?|the|all|some|one|two|three|four|five|\d+) /,
    /^(?:what|which|who|why|how|when|where) (?:is|are|was|were|do|does|did|can|many|much|happens) /,
    /^(?:true or false|fill in)\b|(?:^| )_{3,}(?:[ .,]|$)/,
    /\? (?:explain|describe|name|list|give|justify|choose|select|pick)\b/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'i',
);

const isPrompt = ({ maskedText }: MarkdownBlock): boolean =>
  maskedText.length <= LONGEST_QUESTION_CHARACTERS &&
  (PROMPT.test(maskedText) || QUESTION_WITH_NOTE.test(maskedText) || isMarkdownQuestion(maskedText));

const promptIn = (line: MarkdownBlock): UnmarkedQuestion => ({
  blocks: [line],
  confidence: QUESTION_WITH_NOTE.test(line.maskedText) || isMarkdownQuestion(line.maskedText) ? 'certain' : 'likely',
});

function mayAsk(line: MarkdownBlock): boolean {
  const { length } = line.words;
  const isWrapped = length >= SHORTEST_WRAPPED_CHARACTERS && !/[.:!…。]$/.test(line.words);
  return isPlainLine(line) && length <= LONGEST_QUESTION_CHARACTERS && !isWrapped;
}
