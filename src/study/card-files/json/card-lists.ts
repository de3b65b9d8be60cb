/** Finds the lists of cards in a JSON file, which may be wrapped in other objects or divided into decks. */
import { groupedBy } from '#base/group-by.ts';
import { namesBothSides, roleOf } from '../column-names.ts';
import { quizItemOf } from '#study/card-files/quiz/quiz-parser.ts';
import { hasGap } from '../source-rows.ts';
import { isContainer, type JsonContainer, type JsonValue, valueAt } from './json-values.ts';
import { type Field, fieldsIn } from './json-fields.ts';

export interface CardList {
  /** The key that holds the list, or else the name of the deck around it. */
  readonly name: string;
  /** The titles of the objects around it, outermost first. */
  readonly titles: readonly string[];
  readonly items: readonly JsonValue[];
  readonly line: number;
}

export interface FoundLists {
  readonly cards: readonly CardList[];
  /** The lists of objects beside them, which don't seem to hold cards. */
  readonly others: readonly CardList[];
}

interface Candidate extends CardList {
  readonly depth: number;
  /** The field names of its first items, and none if those are arrays. */
  readonly names: readonly string[];
  readonly score: number;
}

const CARD_KEY = /^(?:(?:flash_?)?cards|questions|notes|items|terms|words|entries|vocabulary|data)$/i;
const TITLE_KEY = /^(?:deck|(?:(?:deck|set|quiz)[ _-]?)?(?:name|title))$/i;
const SAMPLE_ITEMS = 20;

export function cardListsIn(top: JsonContainer): FoundLists {
  const [only, second] = top.values;
  const root = isContainer(only) && second === undefined ? only : top;
  const candidates = [...candidatesIn(root, 'cards', '', [], 0)];
  const best = candidates.reduce<Candidate | undefined>(
    (one, other) => (one && !isBetter(other, one) ? one : other),
    undefined,
  );
  if (!best) return { cards: [], others: [] };
  const names = new Set(best.names);
  const isAlike = (list: Candidate): boolean =>
    list === best ||
    (namesBothSides(list.names) && list.score >= best.score - 1) ||
    (names.size === 0 ? list.names.length === 0 : list.names.filter((name) => names.has(name)).length > names.size / 2);
  const isCards = (list: Candidate): boolean =>
    list.depth === best.depth ? isAlike(list) : list.score >= STRONG && best.score >= STRONG;
  const groups = groupedBy(candidates, isCards);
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
  const records = items.filter(isContainer).slice(0, SAMPLE_ITEMS);
  if (records.some((record) => hasSides(fieldsIn(record)))) {
    const names = [
      ...new Set(records.flatMap((record) => (record.keys ? fieldsIn(record).map(([name]) => name) : []))),
    ];
    const isStrong =
      names.some((name) => roleOf(name) === 'question') && (namesBothSides(names) || records.some(quizItemOf));
    // The root has no key to vouch for it, because it may just as well list decks.
    const score = (isStrong ? STRONG : 2 * Number(namesBothSides(names))) + Number(depth > 0 && CARD_KEY.test(key));
    yield { name: CARD_KEY.test(key) ? deck : key, titles, items, line: container.line, depth, names, score };
    if (isStrong) return;
  }
  const title = ['name', 'title', 'deck', 'category', 'topic'].map((each) => valueAt(container, each));
  const ownDeck = title.find((value) => typeof value === 'string') ?? (CARD_KEY.test(key) || key === '' ? deck : key);
  const declared = container.values.find(
    (value, at) => typeof value === 'string' && TITLE_KEY.test(container.keys?.[at] ?? ''),
  );
  const ownTitles = typeof declared === 'string' ? [...titles, declared] : titles;
  for (const [at, value] of container.values.entries()) {
    if (isContainer(value) && (container.keys || value.values.some(isContainer))) {
      yield* candidatesIn(value, container.keys?.[at] ?? '', ownDeck, ownTitles, depth + 1);
    }
  }
}

const hasSides = (fields: readonly Field[]): boolean => fields.length > 1 || fields.some(([, text]) => hasGap(text));

/** Besides an array, a list can be a single card, cards by their ids, or answers by their questions. */
function itemsOf(container: JsonContainer, key: string): readonly JsonValue[] {
  const { keys, values, line } = container;
  const holdsLists = (value: JsonValue): boolean => isContainer(value) && !value.keys && value.values.some(isContainer);
  if (keys === null) return values.some(holdsLists) ? [] : values;
  if (!CARD_KEY.test(key)) return [];
  if (keys.some((each) => roleOf(each) === 'question') && quizItemOf(container)) return [container];
  if (values.every((value) => isContainer(value) && value.keys)) return values;
  if (values.some(holdsLists)) return [];
  if (namesBothSides(keys) && keys.filter((each) => roleOf(each)).length >= keys.length / 2) return [container];
  if (values.some(isContainer)) return [];
  return keys.map((question, at) => ({ keys: null, values: [question, values[at] ?? ''], line }));
}
