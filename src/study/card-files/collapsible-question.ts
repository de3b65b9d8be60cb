/** Our cards have no folds, so what a question keeps in a closed fold goes below the answer instead. */
import type { CardText } from '#content/own-cards/own-card.ts';
import { splitAtFolds } from './collapsibles.ts';
import type { Remark } from './import-warning.ts';
import { filledCells, type Row } from './source-rows.ts';
import { inOneMarkup, isEmptySide, type Side, writtenSide } from './sides.ts';

type Words = Pick<CardText, 'markup' | 'prompt' | 'answer'>;

export interface FoldedQuestion {
  readonly shown: Side;
  /** Empty if no fold can be moved. */
  readonly folded: readonly Side[];
  readonly hasFoldLeft: boolean;
}

/** Resolves to `null` if the question has no closed fold. */
export async function readFoldedQuestion(
  source: string,
  read: (source: string) => Promise<Side>,
): Promise<FoldedQuestion | null> {
  const split = splitAtFolds(source);
  if (!split) return null;
  const shown = await read(split.shown);
  if (isEmptySide(shown)) return { shown, folded: [], hasFoldLeft: true };
  const folded: Side[] = [];
  for (const content of split.folded) folded.push(await read(content));
  return { shown, folded, hasFoldLeft: split.hasFoldLeft };
}

/** `whole` shows the folds in its question, as releases up to 1.5.0 did. It's returned itself if nothing moves. */
export function withFoldsMoved(whole: Words, question: FoldedQuestion | null): Words {
  if (!question || question.folded.length === 0) return whole;
  const { markup, texts } = inOneMarkup([question.shown, writtenSide(whole.answer, whole.markup), ...question.folded]);
  const prompt = texts[0]?.text ?? '';
  // A style may hide the entire fold.
  if (prompt === whole.prompt) return whole;
  const [answer = '', ...folded] = texts.slice(1).map(({ unescaped }) => unescaped);
  const told = comparable(answer);
  const news = folded.filter((text) => !told.includes(comparable(text)));
  return { markup, prompt, answer: filledCells([answer, ...news]).join('\n\n') };
}

const comparable = (text: string): string => ` ${text.replaceAll(/\*\*|\\/g, '')} `.replaceAll(/\s+/g, ' ');

/** `back` is the source of the answer, which a reverse card shows as its question. */
export function foldRemarks(
  row: Row,
  question: FoldedQuestion | null,
  back: string,
  whole: Words,
  text: CardText,
): readonly Remark[] {
  const isInReverse = text.isReversed && (text.answer !== whole.answer || splitAtFolds(back) !== null);
  if (question?.hasFoldLeft || isInReverse) return [{ row, kind: 'openFold' }];
  return text.prompt === whole.prompt ? [] : [{ row, kind: 'movedFold' }];
}
