/** Finds the lists of cards in a JSON file, which may be wrapped in other objects or divided into decks. */
import { groupBy } from '#base/group-by.ts';
import { hasBothSideNames, findColumnRole } from '../column-names.ts';
import { parseQuizItem } from '#study/card-files/quiz/quiz-parser.ts';
import { containsCloze } from '../source-rows.ts';
import { isJsonContainer, type JsonContainer, type JsonValue, getJsonValue } from './json-values.ts';
import { type JsonField, flattenJsonFields } from './json-fields.ts';

export interface JsonCardList {
  /** The key that holds the list, or else the name of the deck around it. */
  readonly name: string;
  /** The titles of the objects around it, outermost first. */
  readonly titles: readonly string[];
  readonly items: readonly JsonValue[];
  readonly line: number;
}

export interface JsonCardLists {
  readonly cards: readonly JsonCardList[];
  /** The lists of objects beside them, which don't seem to hold cards. */
  readonly others: readonly JsonCardList[];
}

interface Candidate extends JsonCardList {
  readonly depth: number;
  /** The field names of its first items, and none if those are arrays. */
  readonly names: readonly string[];
  readonly score: number;
}

const CARD_KEY = /^(?:(?:flash_?)?cards|questions|notes|items|terms|words|entries|vocabulary|data)$/i;
const TITLE_KEY = /^(?:deck|(?:(?:deck|set|quiz)[ _-]?)?(?:name|title))$/i;
const SAMPLE_ITEMS = 20;

export function findCardLists(top: JsonContainer): JsonCardLists {
  const [only, second] = top.values;
  const root = isJsonContainer(only) && second === undefined ? only : top;
  const candidates = [...candidatesIn(root, 'cards', '', [], 0)];
  const best = candidates.reduce<Candidate | undefined>(
    (one, other) => (one && !isBetter(other, one) ? one : other),
    undefined,
  );
  if (!best) return { cards: [], others: [] };
  const names = new Set(best.names);
  const isAlike = (list: Candidate): boolean =>
    list === best ||
    (hasBothSideNames(list.names) && list.score >= best.score - 1) ||
    (names.size === 0 ? list.names.length === 0 : list.names.filter((name) => names.has(name)).length > names.size / 2);
  const isCards = (list: Candidate): boolean =>
    list.depth === best.depth ? isAlike(list) : list.score >= STRONG && best.score >= STRONG;
  const groups = groupBy(candidates, isCards);
  return {
    cards: groups.get(true) ?? [],
    others: (groups.get(false) ?? []).filter(({ depth }) => depth === best.depth),
  };
}

const isBetter = (one: Candidate, other: Candidate): boolean =>
  (one.score - other.score || other.depth - one.depth || one.items.length - other.items.length) > 0;

/** The score of a list whose items have a question and an answer by name. */
const STRONG = 4;

function* candidatesIn(
  container: JsonContainer,
  key: string,
  deck: string,
  titles: readonly string[],
  depth: number,
): Generator<Candidate> {
  const items = itemsOf(container, key);
  const records = items.filter(isJsonContainer).slice(0, SAMPLE_ITEMS);
  if (records.some((record) => hasSides(flattenJsonFields(record)))) {
    const names = [
      ...new Set(records.flatMap((record) => (record.keys ? flattenJsonFields(record).map(([name]) => name) : []))),
    ];
    const isStrong =
      names.some((name) => findColumnRole(name) === 'question') &&
      (hasBothSideNames(names) || records.some(parseQuizItem));
    // The root has no key to vouch for it, because it may just as well list decks.
    const score = (isStrong ? STRONG : 2 * Number(hasBothSideNames(names))) + Number(depth > 0 && CARD_KEY.test(key));
    yield { name: CARD_KEY.test(key) ? deck : key, titles, items, line: container.line, depth, names, score };
    if (isStrong) return;
  }
  const title = ['name', 'title', 'deck', 'category', 'topic'].map((each) => getJsonValue(container, each));
  const ownDeck = title.find((value) => typeof value === 'string') ?? (CARD_KEY.test(key) || key === '' ? deck : key);
  const declared = container.values.find(
    (value, at) => typeof value === 'string' && TITLE_KEY.test(container.keys?.[at] ?? ''),
  );
  const ownTitles = typeof declared === 'string' ? [...titles, declared] : titles;
  for (const [at, value] of container.values.entries()) {
    if (isJsonContainer(value) && (container.keys || value.values.some(isJsonContainer))) {
      yield* candidatesIn(value, container.keys?.[at] ?? '', ownDeck, ownTitles, depth + 1);
    }
  }
}

const hasSides = (fields: readonly JsonField[]): boolean =>
  fields.length > 1 || fields.some(([, text]) => containsCloze(text));

/** Besides an array, a list can be a single card, cards by their ids, or answers by their questions. */
function itemsOf(container: JsonContainer, key: string): readonly JsonValue[] {
  const { keys, values, line } = container;
  const holdsLists = (value: JsonValue): boolean =>
    isJsonContainer(value) && !value.keys && value.values.some(isJsonContainer);
  if (keys === null) return values.some(holdsLists) ? [] : values;
  if (!CARD_KEY.test(key)) return [];
  if (keys.some((each) => findColumnRole(each) === 'question') && parseQuizItem(container)) return [container];
  if (values.every((value) => isJsonContainer(value) && value.keys)) return values;
  if (values.some(holdsLists)) return [];
  if (hasBothSideNames(keys) && keys.filter((each) => findColumnRole(each)).length >= keys.length / 2)
    return [container];
  if (values.some(isJsonContainer)) return [];
  return keys.map((question, at) => ({ keys: null, values: [question, values[at] ?? ''], line }));
}
