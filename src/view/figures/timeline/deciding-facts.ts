/** Chooses what a timeline says about the state of one machine. */
import type { ComposedFact, RunTimeline } from '#content/simulations/run-timeline.ts';
import type { Marks } from '#view/figures/play/marks.ts';
import { cellWords, tagPhrase, tagsOf, type Hidden, type Tag } from '#view/figures/board/node-tags.ts';
import type { BoardNode } from '#simulation/simulator/board.ts';
import { filledIn, valuesIn, type Values } from '#simulation/puzzles/phrases.ts';

/** What a puzzle or a step says about its timeline. `hides` only counts if it names no facts. */
export interface Telling extends RunTimeline {
  readonly hides?: Hidden | undefined;
}

export interface DecidingFact {
  readonly label: string;
  /** The tags of the machine from which it is made. */
  readonly tags: readonly Tag[];
  /** Whether the last move calls for it, even if it has not changed. */
  readonly isCalledFor?: boolean;
}

interface Occasion {
  /** The action that the machine has just taken, or the message that has just reached it. */
  readonly happened?: string;
  readonly marks?: Marks;
}

export function decidingFacts(
  node: BoardNode,
  { facts, hides = [] }: Telling,
  { happened = '', marks = [] }: Occasion = {},
): readonly DecidingFact[] {
  if (!facts) {
    return tagsOf(node, undefined, hides, marks)
      .filter(({ kind }) => kind === 'role' || kind === 'fact' || kind === 'row')
      .map((tag) => ({ label: tagPhrase(tag), tags: [tag] }));
  }
  const tags = tagsOf(node, undefined, [], marks);
  return facts.flatMap((fact) => {
    const composed: ComposedFact = typeof fact === 'string' ? { when: [fact], says: fact } : fact;
    const { at, after } = composed;
    if (at !== undefined && !valuesIn(node.name, at)) return [];
    const values = after === undefined ? {} : valuesIn(happened, after);
    return (values && factAmong(tags, composed, values, tags)) ?? [];
  });
}

/**
 * The facts of a `strip` that hold. Each tag is used once, so a later entry can be the fallback for an earlier one.
 * An entry without phrases only counts if nothing else has been found.
 */
export function stripFacts(
  { name }: BoardNode,
  tags: readonly Tag[],
  strip: NonNullable<RunTimeline['strip']>,
): readonly DecidingFact[] {
  let unused = tags;
  return strip.flatMap((entry) => {
    const composed: ComposedFact = typeof entry === 'string' ? { when: [entry], says: entry } : entry;
    if (composed.when.length === 0 && unused.length < tags.length) return [];
    const fact = valuesIn(name, composed.at ?? name) && factAmong(unused, composed, {}, tags);
    unused = unused.filter((tag) => !fact?.tags.includes(tag));
    return fact ?? [];
  });
}

function factAmong(
  unused: readonly Tag[],
  { when, says, after }: ComposedFact,
  known: Values,
  all: readonly Tag[],
): DecidingFact | undefined {
  const tags: Tag[] = [];
  const values = { ...known };
  for (const phrase of when) {
    const tag = unused.findLast((each) => canMean(phrase, each, all) && valuesIn(tagPhrase(each), phrase, values));
    if (!tag) return undefined;
    tags.push(tag);
    Object.assign(values, valuesIn(tagPhrase(tag), phrase, values));
  }
  return { label: filledIn(says, values), tags, isCalledFor: after !== undefined };
}

/** If a machine has a "log", the phrase "log {v}" only means that, although the fact "log from term 0" fits it too. */
function canMean(phrase: string, { name }: Tag, all: readonly Tag[]): boolean {
  const [subject = ''] = phrase.split(' {');
  return !name.startsWith(`${subject} `) || all.every((tag) => tag.name !== subject);
}

/** The label without the earlier entries of a history, because those are already drawn further up the lane. */
export function drawnLabel({ label, tags }: DecidingFact): string {
  const entries = tags.find(({ row }) => row?.isHistory)?.row?.cells.map(cellWords) ?? [];
  return label.replace(entries.join(', '), () => entries.at(-1) ?? '');
}

export const isRole = ({ tags }: DecidingFact): boolean => tags.some(({ kind }) => kind === 'role');

/** Whether a fact only says that nothing has happened yet. */
export const isBlank = ({ label }: DecidingFact): boolean => /\b(nothing|nobody|none|empty|0)$/.test(label);
