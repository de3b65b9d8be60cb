/** A schedule belongs to the number of a gap, so a changed text is numbered to keep each schedule with its answer. */
import type { IncomingCard } from '#study/card-files/file-card.ts';
import { type ClozeNode, findClozeNumbers, fillClozes, parseClozes } from '#content/own-cards/clozes.ts';
import { normaliseAnswer } from './normalise-text.ts';
import { isLegacyParseOf } from './legacy-parse-match.ts';
import { tokeniseSide } from './rewording.ts';

export interface ClozeHistory {
  /** The question as the file had it last time, with the numbers that its card has. */
  readonly lastPrompt: string;
  /** Every question that the card has had. Their numbers may have schedules. */
  readonly allPrompts: readonly string[];
  /** Whether the card was only found by its likeness, and not by its id or its exact question. */
  readonly isPaired: boolean;
}

const LAST_NUMBER = 999;

export function renumberClozes(card: IncomingCard, earlier: ClozeHistory): IncomingCard {
  const { prompt } = card.text;
  if (prompt === earlier.lastPrompt || !prompt.includes('{{c')) return card;
  const numbers = newNumbers(answersOf(prompt), earlier);
  const renumbered = (number: number): number => numbers.get(number) ?? number;
  const marker = (_: string, list: string): string => `{{c${list.split(',').map(Number).map(renumbered).join(',')}::`;
  return {
    ...card,
    text: { ...card.text, prompt: prompt.replaceAll(/\{\{c(\d{1,3}(?:,\d{1,3})*)::/g, marker) },
    schedules: (card.schedules ?? []).map((schedule) =>
      typeof schedule.part === 'number' ? { ...schedule, part: renumbered(schedule.part) } : schedule,
    ),
  };
}

type Answers = ReadonlyMap<number, string>;

function newNumbers(answers: Answers, { lastPrompt, allPrompts, isPaired }: ClozeHistory): ReadonlyMap<number, number> {
  const free = new Map(answersOf(lastPrompt));
  const numbers = new Map<number, number>();
  const takeWhere = (fits: (number: number, answer: string) => number | undefined): void => {
    for (const [number, answer] of answers) {
      const old = numbers.has(number) ? undefined : fits(number, answer);
      if (old === undefined) continue;
      numbers.set(number, old);
      free.delete(old);
    }
  };
  takeWhere((number, answer) => (free.get(number) === answer ? number : undefined));
  takeWhere((_, answer) => [...free].find(([, old]) => old === answer)?.[0]);
  if (!isPaired) takeWhere((number, answer) => (isReadAnew(free.get(number), answer) ? number : undefined));
  const used = new Set(allPrompts.flatMap(findClozeNumbers));
  takeWhere((number) => (used.has(number) ? undefined : number));
  for (const number of numbers.values()) used.add(number);
  let unused = 0;
  takeWhere(() => {
    do unused++;
    while (used.has(unused));
    return Math.min(unused, LAST_NUMBER);
  });
  return numbers;
}

/** A better reader finds more of a gap than an older one did, such as its picture, or leaves out what is only markup. */
function isReadAnew(old: string | undefined, answer: string): boolean {
  if (old === undefined) return false;
  if (isLegacyParseOf(old, answer)) return true;
  // Readers differ in the brackets around a formula.
  const [before = [], now = []] = [old, answer].map((words) =>
    words.split(' ').filter((word) => !/^[()[\]$\\]$/.test(word)),
  );
  return isWithin(before, now) || isWithin(now, before);
}

/** Whether `all` has these words in the same order. */
function isWithin(some: readonly string[], all: readonly string[]): boolean {
  let next = 0;
  for (const word of all) if (word === some[next]) next++;
  return next === some.length || some.join('') === all.join('');
}

/** The words that each number hides. */
function answersOf(prompt: string): Answers {
  const answers = new Map<number, string>();
  const visit = (node: ClozeNode): void => {
    if (typeof node === 'string') return;
    const answer = fillClozes(node.children);
    const words = tokeniseSide(normaliseAnswer({ markup: 'markdown', prompt: '', answer })).join(' ') || answer;
    for (const number of node.numbers.filter((each) => each > 0)) {
      answers.set(number, `${answers.get(number) ?? ''} ${words}`.trim());
    }
    node.children.forEach(visit);
  };
  parseClozes(prompt).forEach(visit);
  return answers;
}
