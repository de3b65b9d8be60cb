/**
 * Selects the facts about a machine's state that a timeline shows. A machine's state is a list of tags, such as
 * "leader" and "term 2". The course matches tags with phrases, in which `{n}` is a placeholder, and can combine several
 * into one fact. See `content/simulations/run-timeline.ts`.
 */
import type { ComposedFact, RunTimeline } from '#content/simulations/run-timeline.ts';
import type { MarkPhrases } from '#view/figures/board-model/marks.ts';
import {
  formatRowCell,
  formatNodeTag,
  buildNodeTags,
  type HiddenFacts,
  type NodeTag,
} from '#view/figures/board-model/node-tags.ts';
import type { BoardNode } from '#simulation/simulator/board.ts';
import { fillPhrase, matchPhrase, type PhraseValues } from '#simulation/puzzles/phrases.ts';

/** A puzzle's or step's options for its timeline. `hides` only applies where `facts` or `strip` isn't given. */
export interface TimelineOptions extends RunTimeline {
  readonly hides?: HiddenFacts | undefined;
}

/** A fact about a machine that matters to the run's outcome, such as "leads term 2". */
export interface DecidingFact {
  readonly label: string;
  /** The machine's tags that the fact was built from. */
  readonly tags: readonly NodeTag[];
  /** Whether the last move matches the fact's `after` phrase, so that the fact is drawn even if it hasn't changed. */
  readonly shouldRepeat?: boolean;
}

interface FactContext {
  /** The label of the action that the machine has just taken, or of the message that it has just received. */
  readonly causeLabel?: string;
  /** Phrases that select the tags to flag with `isMarked`. */
  readonly marks?: MarkPhrases;
}

/** Returns the configured `facts` that hold for a machine. By default, returns its visible role, facts and rows. */
export function selectDecidingFacts(
  node: BoardNode,
  { facts, hides = [] }: TimelineOptions,
  { causeLabel = '', marks = [] }: FactContext = {},
): readonly DecidingFact[] {
  if (!facts) {
    return buildNodeTags(node, undefined, hides, marks)
      .filter(({ kind }) => kind === 'role' || kind === 'fact' || kind === 'row')
      .map((tag) => ({ label: formatNodeTag(tag), tags: [tag] }));
  }
  const tags = buildNodeTags(node, undefined, [], marks);
  return facts.flatMap((fact) => {
    const composed: ComposedFact = typeof fact === 'string' ? { when: [fact], says: fact } : fact;
    const { at: machinePhrase, after: causePhrase } = composed;
    if (machinePhrase !== undefined && !matchPhrase(node.name, machinePhrase)) return [];
    const values = causePhrase === undefined ? {} : matchPhrase(causeLabel, causePhrase);
    return (values && matchComposedFact(tags, composed, values, tags)) ?? [];
  });
}

/**
 * Returns the `strip` entries that hold for a machine. Each tag is used only once, so a later entry can be the fallback
 * for an earlier one. An entry with an empty `when` only applies if no earlier entry has used a tag.
 */
export function selectStripFacts(
  { name }: BoardNode,
  tags: readonly NodeTag[],
  strip: NonNullable<RunTimeline['strip']>,
): readonly DecidingFact[] {
  let unusedTags = tags;
  return strip.flatMap((entry) => {
    const composed: ComposedFact = typeof entry === 'string' ? { when: [entry], says: entry } : entry;
    if (composed.when.length === 0 && unusedTags.length < tags.length) return [];
    const fact = matchPhrase(name, composed.at ?? name) && matchComposedFact(unusedTags, composed, {}, tags);
    unusedTags = unusedTags.filter((tag) => !fact?.tags.includes(tag));
    return fact ?? [];
  });
}

/**
 * Returns the fact if every phrase in `when` matches a tag, with consistent placeholder values. Each phrase takes the
 * last tag that it matches.
 */
function matchComposedFact(
  candidateTags: readonly NodeTag[],
  { when, says, after }: ComposedFact,
  initialValues: PhraseValues,
  allTags: readonly NodeTag[],
): DecidingFact | undefined {
  const tags: NodeTag[] = [];
  const values = { ...initialValues };
  for (const phrase of when) {
    const tag = candidateTags.findLast(
      (candidate) =>
        canPhraseReferTo(phrase, candidate, allTags) && matchPhrase(formatNodeTag(candidate), phrase, values),
    );
    if (!tag) return undefined;
    tags.push(tag);
    Object.assign(values, matchPhrase(formatNodeTag(tag), phrase, values));
  }
  return { label: fillPhrase(says, values), tags, shouldRepeat: after !== undefined };
}

/**
 * Prefers exact names. If a machine has a tag called "log", the phrase "log {v}" only refers to that tag, even though
 * it also matches the fact "log from term 0".
 */
function canPhraseReferTo(phrase: string, { name }: NodeTag, allTags: readonly NodeTag[]): boolean {
  const [subject = ''] = phrase.split(' {');
  return !name.startsWith(`${subject} `) || allTags.every((tag) => tag.name !== subject);
}

/**
 * Returns the label with a history row cut to its last entry, because earlier entries are drawn further up the lane.
 */
export function getDrawnFactLabel({ label, tags }: DecidingFact): string {
  const entries = tags.find(({ row }) => row?.isHistory)?.row?.cells.map(formatRowCell) ?? [];
  return label.replace(entries.join(', '), () => entries.at(-1) ?? '');
}

export const isRoleFact = ({ tags }: DecidingFact): boolean => tags.some(({ kind }) => kind === 'role');

/** Whether a fact's label ends in an initial or empty value, as in "voted for nobody" or "term 0". */
export const isEmptyFact = ({ label }: DecidingFact): boolean => /\b(nothing|nobody|none|empty|0)$/.test(label);
