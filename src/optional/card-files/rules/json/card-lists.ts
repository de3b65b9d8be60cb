/** Finds the lists of cards in a JSON file, which may be wrapped in other objects or divided into decks. */
import { groupBy } from '#base/group-by.ts';
import { hasBothSideNames, findColumnRole } from '#optional/card-files/rules/table/column-names.ts';
import { findQuizLayout } from '#optional/card-files/rules/quiz/quiz-layout.ts';
import { createJsonQuizParser } from '#optional/card-files/rules/quiz/quiz-parser.ts';
import { containsCloze } from '#optional/card-files/rules/table/source-rows.ts';
import { isJsonContainer, type JsonContainer, type JsonValue, getJsonValue } from './json-values.ts';
import { type JsonField, flattenJsonFields } from './json-fields.ts';

export interface JsonCardList {
  /** The key that holds the list or, if that's a generic one such as "cards", the name of the enclosing deck, or ''. */
  readonly name: string;
  /** The titles of the enclosing objects, outermost first. */
  readonly titles: readonly string[];
  readonly items: readonly JsonValue[];
  /** The index of the line where the list starts. */
  readonly line: number;
}

export interface JsonCardLists {
  readonly cardLists: readonly JsonCardList[];
  /** Lists at the same depth as the best card list, but which don't seem to hold cards. */
  readonly otherLists: readonly JsonCardList[];
}

interface CandidateList extends JsonCardList {
  readonly depth: number;
  /** The field names of the list's first few items. Empty if the items are arrays. */
  readonly fieldNames: readonly string[];
  /**
   * How much the list looks like cards: `STRONG_SCORE` if it has a question field and another side, 2 if its sides have
   * weaker names such as "term" and "meaning", and otherwise 0. Being under a key such as "cards" adds 1.
   */
  readonly score: number;
}

const CARDS_KEY_PATTERN = /^(?:(?:flash_?)?cards|questions|notes|items|terms|words|entries|vocabulary|data)$/i;
const TITLE_KEY_PATTERN = /^(?:deck|(?:(?:deck|set|quiz)[ _-]?)?(?:name|title))$/i;
const MAX_SAMPLE_ITEMS = 20;

/**
 * Picks the list that looks most like cards, and adds the lists that resemble it. `topLevel` is the array of top-level
 * values that `parseJson` returns.
 */
export function findCardLists(topLevel: JsonContainer): JsonCardLists {
  const [firstValue, secondValue] = topLevel.values;
  const root = isJsonContainer(firstValue) && secondValue === undefined ? firstValue : topLevel;
  const candidates = [...findCandidates(root, 'cards', '', [], 0)];
  const [bestList] = candidates.toSorted(compareLists);
  if (!bestList) return { cardLists: [], otherLists: [] };
  const bestNames = new Set(bestList.fieldNames);
  // A list resembles the best one if it names both sides and scores nearly as well, or has more than half of the same
  // field names. If the best list's items are arrays, any list of arrays resembles it.
  const resemblesBest = (list: CandidateList): boolean =>
    list === bestList ||
    (hasBothSideNames(list.fieldNames) && list.score >= bestList.score - 1) ||
    (bestNames.size === 0
      ? list.fieldNames.length === 0
      : list.fieldNames.filter((name) => bestNames.has(name)).length > bestNames.size / 2);
  const isCardList = (list: CandidateList): boolean =>
    list.depth === bestList.depth ? resemblesBest(list) : list.score >= STRONG_SCORE && bestList.score >= STRONG_SCORE;
  const groups = groupBy(candidates, isCardList);
  return {
    cardLists: groups.get(true) ?? [],
    otherLists: (groups.get(false) ?? []).filter(({ depth }) => depth === bestList.depth),
  };
}

/** Prefers the higher score, then the shallower list, then the longer one. */
const compareLists = (a: CandidateList, b: CandidateList): number =>
  b.score - a.score || a.depth - b.depth || b.items.length - a.items.length;

/** The score of a list whose items have a question field, and either a field for the other side or quiz options. */
const STRONG_SCORE = 4;

/**
 * Yields each list in `container`, itself included, whose items could be cards. `key` is the key that holds
 * `container`, or '' inside an array. `deckName` and `titles` come from the enclosing objects.
 */
function* findCandidates(
  container: JsonContainer,
  key: string,
  deckName: string,
  titles: readonly string[],
  depth: number,
): Generator<CandidateList> {
  const items = getListItems(container, key);
  const records = items.filter(isJsonContainer).slice(0, MAX_SAMPLE_ITEMS);
  if (records.some((record) => canFormCard(flattenJsonFields(record)))) {
    const fieldNames = [
      ...new Set(records.flatMap((record) => (record.keys ? flattenJsonFields(record).map(([name]) => name) : []))),
    ];
    const isStrong =
      fieldNames.some((name) => findColumnRole(name) === 'question') &&
      (hasBothSideNames(fieldNames) || records.some(isQuizQuestion));
    // The root gets no bonus for its key, because it could just as well be a list of decks.
    const score =
      (isStrong ? STRONG_SCORE : 2 * Number(hasBothSideNames(fieldNames))) +
      Number(depth > 0 && CARDS_KEY_PATTERN.test(key));
    yield {
      name: CARDS_KEY_PATTERN.test(key) ? deckName : key,
      titles,
      items,
      line: container.line,
      depth,
      fieldNames,
      score,
    };
    // Lists nested in definite cards, such as a quiz's options, are parts of those cards.
    if (isStrong) return;
  }
  const nameValues = ['name', 'title', 'deck', 'category', 'topic'].map((nameKey) => getJsonValue(container, nameKey));
  const childDeckName =
    nameValues.find((value) => typeof value === 'string') ??
    (CARDS_KEY_PATTERN.test(key) || key === '' ? deckName : key);
  const declaredTitle = container.values.find(
    (value, index) => typeof value === 'string' && TITLE_KEY_PATTERN.test(container.keys?.[index] ?? ''),
  );
  const childTitles = typeof declaredTitle === 'string' ? [...titles, declaredTitle] : titles;
  for (const [index, value] of container.values.entries()) {
    if (isJsonContainer(value) && (container.keys || value.values.some(isJsonContainer))) {
      yield* findCandidates(value, container.keys?.[index] ?? '', childDeckName, childTitles, depth + 1);
    }
  }
}

function isQuizQuestion(record: JsonContainer): boolean {
  if (createJsonQuizParser()(record)) return true;
  const fields = flattenJsonFields(record);
  const names = fields.map(([name]) => name);
  return findQuizLayout(names, [fields.map(([, text, value = text]) => value)]) !== undefined;
}

const canFormCard = (fields: readonly JsonField[]): boolean =>
  fields.length > 1 || fields.some(([, text]) => containsCloze(text));

/**
 * Returns the container's values as possible cards, or `[]` if it isn't a list. Besides an array, a list can be an
 * object under a key such as "cards": a single card, cards by ID, or answers by question.
 */
function getListItems(container: JsonContainer, key: string): readonly JsonValue[] {
  const { keys, values, line } = container;
  const holdsLists = (value: JsonValue): boolean =>
    isJsonContainer(value) && !value.keys && value.values.some(isJsonContainer);
  if (keys === null) return values.some(holdsLists) ? [] : values;
  if (!CARDS_KEY_PATTERN.test(key)) return [];
  if (keys.some((fieldName) => findColumnRole(fieldName) === 'question') && isQuizQuestion(container)) {
    return [container];
  }
  // Cards by ID.
  if (values.every((value) => isJsonContainer(value) && value.keys)) return values;
  if (values.some(holdsLists)) return [];
  // A single card.
  if (hasBothSideNames(keys) && keys.filter((fieldName) => findColumnRole(fieldName)).length >= keys.length / 2) {
    return [container];
  }
  if (values.some(isJsonContainer)) return [];
  // Answers by question, so each entry becomes a two-item array.
  return keys.map((question, index) => ({ keys: null, values: [question, values[index] ?? ''], line }));
}
