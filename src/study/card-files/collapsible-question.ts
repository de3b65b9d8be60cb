/** Our cards have no folds, so what a question keeps in a closed fold goes below the answer instead. */
import type { CardText } from '#content/own-cards/own-card.ts';
import { splitAtCollapsibles } from './collapsibles.ts';
import type { ImportWarning } from './import-warning.ts';
import { dropBlankCells, type SourceRow } from './source-rows.ts';
import { unifyMarkup, isEmptySide, type ParsedSide, createFinalSide } from './sides.ts';

type Words = Pick<CardText, 'markup' | 'prompt' | 'answer'>;

export interface CollapsibleQuestion {
  readonly shown: ParsedSide;
  /** Empty if no fold can be moved. */
  readonly folded: readonly ParsedSide[];
  readonly hasUnmovedCollapsible: boolean;
}

/** Resolves to `null` if the question has no closed fold. */
export async function readCollapsibleQuestion(
  source: string,
  read: (source: string) => Promise<ParsedSide>,
): Promise<CollapsibleQuestion | null> {
  const split = splitAtCollapsibles(source);
  if (!split) return null;
  const shown = await read(split.shown);
  if (isEmptySide(shown)) return { shown, folded: [], hasUnmovedCollapsible: true };
  const folded: ParsedSide[] = [];
  for (const content of split.folded) folded.push(await read(content));
  return { shown, folded, hasUnmovedCollapsible: split.hasUnmovedCollapsible };
}

/** `whole` shows the folds in its question, as releases up to 1.5.0 did. It's returned itself if nothing moves. */
export function moveCollapsedToAnswer(whole: Words, question: CollapsibleQuestion | null): Words {
  if (!question || question.folded.length === 0) return whole;
  const { markup, texts } = unifyMarkup([
    question.shown,
    createFinalSide(whole.answer, whole.markup),
    ...question.folded,
  ]);
  const prompt = texts[0]?.text ?? '';
  // A style may hide the entire fold.
  if (prompt === whole.prompt) return whole;
  const [answer = '', ...folded] = texts.slice(1).map(({ unescaped }) => unescaped);
  const told = comparable(answer);
  const news = folded.filter((text) => !told.includes(comparable(text)));
  return { markup, prompt, answer: dropBlankCells([answer, ...news]).join('\n\n') };
}

const comparable = (text: string): string => ` ${text.replaceAll(/\*\*|\\/g, '')} `.replaceAll(/\s+/g, ' ');

/** `back` is the source of the answer, which a reverse card shows as its question. */
export function buildCollapsibleWarnings(
  row: SourceRow,
  question: CollapsibleQuestion | null,
  back: string,
  whole: Words,
  text: CardText,
): readonly ImportWarning[] {
  const isInReverse = text.isReversed && (text.answer !== whole.answer || splitAtCollapsibles(back) !== null);
  if (question?.hasUnmovedCollapsible || isInReverse) return [{ row, kind: 'openFold' }];
  return text.prompt === whole.prompt ? [] : [{ row, kind: 'movedFold' }];
}
