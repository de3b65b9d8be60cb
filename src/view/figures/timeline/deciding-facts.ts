/** Chooses what a timeline says about the state of one machine. */
import type { ComposedFact, RunTimeline } from '#content/simulations/run-timeline.ts';
import type { MarkPhrases } from '#view/figures/play/marks.ts';
import {
  formatRowCell,
  formatNodeTag,
  buildNodeTags,
  type HiddenFacts,
  type NodeTag,
} from '#view/figures/board/node-tags.ts';
import type { BoardNode } from '#simulation/simulator/board.ts';
import { fillPhrase, matchPhrase, type PhraseValues } from '#simulation/puzzles/phrases.ts';

/** What a puzzle or a step says about its timeline. `hides` only counts if it names no facts. */
export interface TimelineOptions extends RunTimeline {
  readonly hides?: HiddenFacts | undefined;
}

export interface DecidingFact {
  readonly label: string;
  /** The tags of the machine from which it is made. */
  readonly tags: readonly NodeTag[];
  /** Whether the last move calls for it, even if it has not changed. */
  readonly isCalledFor?: boolean;
}

interface Occasion {
  /** The action that the machine has just taken, or the message that has just reached it. */
  readonly happened?: string;
  readonly marks?: MarkPhrases;
}

export function selectDecidingFacts(
  node: BoardNode,
  { facts, hides = [] }: TimelineOptions,
  { happened = '', marks = [] }: Occasion = {},
): readonly DecidingFact[] {
  if (!facts) {
    return buildNodeTags(node, undefined, hides, marks)
      .filter(({ kind }) => kind === 'role' || kind === 'fact' || kind === 'row')
      .map((tag) => ({ label: formatNodeTag(tag), tags: [tag] }));
  }
  const tags = buildNodeTags(node, undefined, [], marks);
  return facts.flatMap((fact) => {
    const composed: ComposedFact = typeof fact === 'string' ? { when: [fact], says: fact } : fact;
    const { at, after } = composed;
    if (at !== undefined && !matchPhrase(node.name, at)) return [];
    const values = after === undefined ? {} : matchPhrase(happened, after);
    return (values && factAmong(tags, composed, values, tags)) ?? [];
  });
}

/**
 * The facts of a `strip` that hold. Each tag is used once, so a later entry can be the fallback for an earlier one.
 * An entry without phrases only counts if nothing else has been found.
 */
export function selectStripFacts(
  { name }: BoardNode,
  tags: readonly NodeTag[],
  strip: NonNullable<RunTimeline['strip']>,
): readonly DecidingFact[] {
  let unused = tags;
  return strip.flatMap((entry) => {
    const composed: ComposedFact = typeof entry === 'string' ? { when: [entry], says: entry } : entry;
    if (composed.when.length === 0 && unused.length < tags.length) return [];
    const fact = matchPhrase(name, composed.at ?? name) && factAmong(unused, composed, {}, tags);
    unused = unused.filter((tag) => !fact?.tags.includes(tag));
    return fact ?? [];
  });
}

function factAmong(
  unused: readonly NodeTag[],
  { when, says, after }: ComposedFact,
  known: PhraseValues,
  all: readonly NodeTag[],
): DecidingFact | undefined {
  const tags: NodeTag[] = [];
  const values = { ...known };
  for (const phrase of when) {
    const tag = unused.findLast(
      (each) => canMean(phrase, each, all) && matchPhrase(formatNodeTag(each), phrase, values),
    );
    if (!tag) return undefined;
    tags.push(tag);
    Object.assign(values, matchPhrase(formatNodeTag(tag), phrase, values));
  }
  return { label: fillPhrase(says, values), tags, isCalledFor: after !== undefined };
}

/** If a machine has a "log", the phrase "log {v}" only means that, although the fact "log from term 0" fits it too. */
function canMean(phrase: string, { name }: NodeTag, all: readonly NodeTag[]): boolean {
  const [subject = ''] = phrase.split(' {');
  return !name.startsWith(`${subject} `) || all.every((tag) => tag.name !== subject);
}

/** The label without the earlier entries of a history, because those are already drawn further up the lane. */
export function getDrawnFactLabel({ label, tags }: DecidingFact): string {
  const entries = tags.find(({ row }) => row?.isHistory)?.row?.cells.map(formatRowCell) ?? [];
  return label.replace(entries.join(', '), () => entries.at(-1) ?? '');
}

export const isRoleFact = ({ tags }: DecidingFact): boolean => tags.some(({ kind }) => kind === 'role');

/** Whether a fact only says that nothing has happened yet. */
export const isEmptyFact = ({ label }: DecidingFact): boolean => /\b(nothing|nobody|none|empty|0)$/.test(label);
