/** Puts everything that matches a query into one order, whatever its kind. */
import type { CourseSearchIndex, IndexedField } from './course-index.ts';
import type { SearchDocument } from './search-documents.ts';
import { parseSearchQuery, getTermWeight, type HasWord, type QueryTerm, type QueryWord } from './query-terms.ts';
import { queryStopWords, stemText, tokeniseWords } from './tokenise.ts';

export interface SearchResults {
  readonly found: readonly SearchDocument[];
  readonly terms: readonly WeightedTerm[];
  readonly words: readonly QueryWord[];
}

/** The learner's notes and cards. They are not in the index, because there can be tens of thousands, and they change. */
export interface OwnTextSearch {
  readonly hasWord: HasWord;
  /** Those that may match the terms. */
  readonly findCandidates: (terms: readonly WeightedTerm[]) => readonly SearchDocument[];
}

export interface WeightedTerm {
  readonly forms: QueryTerm;
  /** Higher for a term that fewer passages have. */
  readonly rarity: number;
}

const roleWeights: Record<IndexedField['role'], number> = { title: 1.3, keywords: 1.3, words: 0.8, passage: 1 };

/** A question is best answered by a text that explains. The other kinds are short, which already helps their scores. */
const kindWeights: Record<SearchDocument['kind'], number> = {
  section: 1,
  concept: 0.8,
  design: 0.9,
  record: 0.8,
  whatIf: 0.65,
  card: 0.65,
  puzzle: 0.55,
  reference: 0.6,
  question: 0.6,
  module: 0.6,
  outage: 0.8,
  check: 0.8,
  sheet: 0.8,
  page: 0.8,
  ownCard: 1,
  ownDeck: 1,
  note: 1.2,
};

/** Each further result of a kind counts for this share of the one before, so that ten similar cards do not fill the list. */
const REPEATED_KIND = 0.93;
/** Results for a long query are left out if they have less than this share of the best score. */
const WEAKEST_SHARE = 0.3;
/** Up to this many words, a result must have all of them, if any result does. */
const SHORT_QUERY = 2;

/** What a thing has of a query: for each of its parts, the score of each term. */
type Matches = Map<SearchDocument, Map<IndexedField, number[]>>;

const noOwnTexts: OwnTextSearch = { hasWord: () => false, findCandidates: () => [] };

export function searchCourse(index: CourseSearchIndex, query: string, own: OwnTextSearch = noOwnTexts): SearchResults {
  const words = parseSearchQuery(index, query, own.hasWord);
  const forms = words.map((word) => word.forms);
  const matches: Matches = new Map();
  const note = (part: IndexedField, term: number, score: number): void => {
    const parts = matches.get(part.of) ?? new Map<IndexedField, number[]>();
    const scores = parts.get(part) ?? forms.map(() => 0);
    scores[term] = score;
    matches.set(part.of, parts.set(part, scores));
  };
  const terms = forms.map((term, position) => {
    const scores = scoresOf(index, term);
    for (const [part, score] of scores) note(part, position, score);
    return { forms: term, rarity: Math.log(1 + index.parts.length / (scores.size + 1)) };
  });
  for (const of of own.findCandidates(terms)) {
    const part: IndexedField = {
      of,
      role: 'passage',
      stems: stemText([of.title, ...of.passages.map(({ text }) => text)].join(' ')),
    };
    // BM25 gives a short text about twice the rarity of a word that it has once.
    terms.forEach((term, index) => note(part, index, 2 * term.rarity * getTermWeight(part.stems, term.forms)));
  }
  return { found: ordered(matches, query, terms), terms, words };
}

/** The BM25 score of each part that has a form of the term. */
function scoresOf({ engine, parts }: CourseSearchIndex, term: QueryTerm): ReadonlyMap<IndexedField, number> {
  const found = [...term].map(([form, weight]) => {
    const hits = engine.search(form, { combineWith: 'AND' }).flatMap(({ id, score }) => {
      const part = parts[id as number] as IndexedField;
      return part.stems.includes(` ${form} `) ? [{ part, score }] : [];
    });
    return { weight, hits, best: hits[0]?.score ?? 0 };
  });
  // A rare synonym or completion says no more about the query than the word that was typed.
  const ceiling = Math.max(...found.map(({ weight, best }) => (weight === 1 ? best : 0))) || Infinity;
  const scores = new Map<IndexedField, number>();
  for (const { weight, hits, best } of found) {
    const factor = weight * Math.min(1, ceiling / best);
    for (const { part, score } of hits) scores.set(part, Math.max(scores.get(part) ?? 0, score * factor));
  }
  return scores;
}

function ordered(matches: Matches, query: string, terms: readonly WeightedTerm[]): readonly SearchDocument[] {
  const typed = tokeniseWords(query);
  const phrase = stemText(query);
  const topic = terms.map(({ forms }) => forms);
  const isShort = terms.length <= SHORT_QUERY && !typed.some((word) => queryStopWords.has(word));
  const all = [...matches]
    .map(([findable, parts]) => ({
      findable,
      ...scoreOf(findable, parts, terms, typed.length > 1 ? phrase : null),
      title: titleFit(findable, phrase, topic),
    }))
    .filter(({ score }) => score > 0);
  const complete = all.filter(({ coverage }) => coverage > 0.999);
  const weakest = WEAKEST_SHARE * Math.max(...all.map(({ score }) => score));
  const kept =
    isShort && complete.length > 0 ? complete : all.filter(({ score, title }) => title > 0 || score >= weakest);
  const counts = new Map<SearchDocument['kind'], number>();
  return kept
    .sort((one, other) => other.score - one.score || one.findable.title.localeCompare(other.findable.title, 'en'))
    .map((result) => {
      const count = counts.get(result.findable.kind) ?? 0;
      counts.set(result.findable.kind, count + 1);
      return { ...result, score: result.score * REPEATED_KIND ** count };
    })
    .sort((one, other) => other.title - one.title || other.score - one.score)
    .map(({ findable }) => findable);
}

/** Half of a score is what the whole page has, and half is its best part, because an answer stands in one place. */
function scoreOf(
  { kind }: SearchDocument,
  parts: ReadonlyMap<IndexedField, readonly number[]>,
  terms: readonly WeightedTerm[],
  phrase: string | null,
): { readonly score: number; readonly coverage: number } {
  const weighed = [...parts].map(([{ role, stems }, scores]) => {
    const weight = roleWeights[role] * (phrase !== null && stems.includes(phrase) ? 2 : 1);
    return scores.map((score) => score * weight);
  });
  const ofPage = terms.map((_, term) => {
    const scores = weighed.map((part) => part[term] ?? 0).filter(Boolean);
    return scores.length === 0 ? 0 : Math.max(...scores) * (1 + 0.25 * Math.log(scores.length));
  });
  const coverage =
    sum(terms.map(({ rarity }, term) => (ofPage[term] ? rarity : 0))) / sum(terms.map(({ rarity }) => rarity));
  return { score: (sum(ofPage) + Math.max(...weighed.map(sum))) * Math.sqrt(coverage) * kindWeights[kind], coverage };
}

/** Whoever types a title, or asks what it means, wants that page, whatever the scores are. */
function titleFit({ title, kind }: SearchDocument, phrase: string, topic: readonly QueryTerm[]): number {
  const stems = stemText(title);
  if (stems === phrase) return 2;
  const words = stems.trim().split(' ');
  const weights = words.map((stem, index) => topic[index]?.get(stem) ?? 0);
  if (words.length === topic.length && !weights.includes(0)) return Math.min(...weights);
  // The title of a card is a question, and many begin alike.
  return kind !== 'card' && stems.startsWith(phrase) ? 0.5 : 0;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
