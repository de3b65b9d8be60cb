/**
 * Finds the labels that a file uses instead of `Q:` and `A:`, in any language. They're two words that take turns at the
 * start of its lines, such as "Pregunta:" and "Respuesta:".
 */
import { groupBy } from '#base/group-by.ts';
import { type ColumnRole, findColumnRole } from '#optional/card-files/rules/table/column-names.ts';
import { fractionWhere } from '#optional/card-files/rules/table/source-rows.ts';
import { type MarkdownBlock, hasBlankLineAbove } from './block.ts';
import { parseSideLabel, type SideLabel } from './labels.ts';
import { findQuestionLines, isMarkdownQuestion } from './question-lines.ts';

interface LabelledLine extends SideLabel {
  readonly block: MarkdownBlock;
  /** The label as it's written, with any number. */
  readonly label: string;
  /** The start of the side, which is on the next line if the label stands alone. */
  readonly text: string;
}

/** All the lines that have the same label. */
type LabelGroup = readonly LabelledLine[];

export interface LabelPair {
  /** The question's label and the answer's, in lower case. */
  readonly names: readonly string[];
  /** The lines that have either label. */
  readonly sides: readonly LabelledLine[];
  /** Whether the pairs have titles of their own, so that the labels may just divide up each title's answer. */
  readonly isDoubtful: boolean;
}

export function findLabelPair(blocks: readonly MarkdownBlock[]): LabelPair | undefined {
  const lines = findLabelledLines(blocks);
  const groups = [...groupBy(lines, ({ name }) => name).values()];
  const maxCount = groups.reduce((max, { length }) => Math.max(max, length), 0);
  const frequentGroups = groups.filter(({ length }) => length > maxCount / 2);
  const { questions, answers } = chooseSides(frequentGroups);
  const names = [questions, answers].map(getName);
  const sides = lines.filter(({ name }) => names.includes(name));
  const pairCount = sides.filter(({ name }, index) => name === names[0] && sides[index + 1]?.name === names[1]).length;
  const isNamed = getRole(questions) === 'question' && getRole(answers) === 'answer';
  // A glossary can repeat two of its terms by chance, but then its other terms look like labels too.
  const isGlossary =
    !areQuestions(questions) &&
    frequentGroups.flat().length < 0.75 * lines.filter(({ block }) => block.level === 0).length;
  if (pairCount <= sides.length / 3 || (!isNamed && (pairCount < 2 || isGlossary))) return undefined;
  const titles = findTitles(blocks, lines, names);
  // Below a question, "Note:" and "Example:" or the turns of a dialogue are part of its answer.
  if (fractionWhere(titles, isMarkdownQuestion) >= 0.5 && !(isNamed && areQuestions(questions))) return undefined;
  // A heading such as "Rule 1" may be a title rather than a label.
  const hasTitles = titles.length > 1 || questions.every(({ block }) => block.level > 0 && /\d$/.test(block.words));
  const isConvincing = areQuestions(questions) && (titles.length < pairCount || getName(questions).length === 1);
  const isDoubtful = hasTitles && !isNamed && !isConvincing;
  const isNamedOtherwise = ['meaning', 'remark', 'other'].includes(getRole(questions) ?? '');
  return isDoubtful && isNamedOtherwise ? undefined : { names, sides, isDoubtful };
}

const getName = ([line]: LabelGroup): string => line?.name ?? '';
const getRole = (group: LabelGroup): ColumnRole | undefined => findColumnRole(getName(group));
const areQuestions = (group: LabelGroup): boolean => fractionWhere(group, ({ text }) => isMarkdownQuestion(text)) > 0.5;

/** A card may have more labels than two, such as a topic above its question and an example below its answer. */
function chooseSides(groups: readonly LabelGroup[]): Record<'questions' | 'answers', LabelGroup> {
  const questions =
    groups.find((group) => getRole(group) === 'question') ?? groups.find(areQuestions) ?? groups[0] ?? [];
  // "A:" and "B:" label a quiz's options, which belong to its question.
  const hasOptions = groups.some((group) => getName(group) === 'b');
  const laterGroups = groups
    .slice(groups.indexOf(questions) + 1)
    .filter((group) => !hasOptions || !/^[a-h]$/.test(getName(group)));
  return { questions, answers: laterGroups.find((group) => getRole(group) === 'answer') ?? laterGroups[0] ?? [] };
}

/** Leaves out a heading such as "Card 1" if another label follows it, because it doesn't label any text. */
function findLabelledLines(blocks: readonly MarkdownBlock[]): readonly LabelledLine[] {
  const labels = blocks.map((block) => (block.cells.length > 0 ? null : parseSideLabel(block, 'any')));
  return blocks.flatMap((block, index) => {
    const label = labels[index];
    const text = label && (label.rest || (labels[index + 1] ? '' : blocks[index + 1]?.source));
    return label && text ? { ...label, block, text, label: block.words.replace(label.rest, '') } : [];
  });
}

/**
 * Returns the distinct lines that could be the cards' questions instead of the labelled ones. "Card 1" and "Card 2"
 * count as one title, whereas "HTTP 200" and "HTTP 404" are two.
 */
function findTitles(
  blocks: readonly MarkdownBlock[],
  lines: LabelGroup,
  sideNames: readonly string[],
): readonly string[] {
  const linesByBlock = new Map<MarkdownBlock | undefined, LabelledLine>(lines.map((line) => [line.block, line]));
  const isQuestionLabel = (block?: MarkdownBlock): boolean => linesByBlock.get(block)?.name === sideNames[0];
  const isSide = (block: MarkdownBlock): boolean => sideNames.includes(linesByBlock.get(block)?.name ?? '');
  const questionLines = findQuestionLines(blocks);
  const titles = blocks.filter((block, index) => {
    const next = blocks[index + 1];
    if (block.level > 0) return (next?.level === 0 || isQuestionLabel(next)) && !isSide(block);
    if (linesByBlock.has(block) || linesByBlock.get(blocks[index - 1])?.rest === '') return false;
    return questionLines.has(block) || (next !== undefined && isQuestionLabel(next) && !hasBlankLineAbove(next));
  });
  const numbers = titles.map(({ words }) => Number(/\d+/.exec(words)?.[0]));
  const isSerial =
    fractionWhere([...numbers.entries()], ([index, number]) => numbers[index - 1] === number - 1) >= 1 / 3;
  return [...new Set(titles.map(({ words }) => (isSerial ? words.replace(/\d+/, '') : words)))].filter(Boolean);
}
