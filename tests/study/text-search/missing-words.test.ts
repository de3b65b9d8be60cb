import { expect, test } from 'vitest';
import type { SearchDocument } from '#study/text-search/search-documents.ts';
import { hasWord } from '#study/text-search/has-word.ts';
import { searchCourse } from '#study/text-search/rank.ts';
import { buildIndexAtOnce } from '#tests/support/course-index.ts';

const texts = [
  'The clerk stamped the ticket, and the author observed it.',
  'A plane has a spare link, and Redlock has staleness.',
  'We retry the message, and drain the idempotent harbour.',
  'The raft needs help. '.repeat(20),
];
const documents = texts.map((text, textIndex): SearchDocument => ({
  ...{ kind: 'concept', title: `${textIndex}`, path: `/${textIndex}/`, words: '', about: '' },
  passages: [{ text }],
}));
const searchIndex = buildIndexAtOnce(documents, [['harbour', 'safe haven']]);

/**
 * Searches the index, and returns the number of results and each missing word with its suggested replacement. `ownText`
 * stands in for the learner's own writing.
 */
function runSearch(query: string, ownText = '') {
  const ownTexts = { hasWord: (word: string) => hasWord(ownText, word), findCandidates: () => [] };
  const { matches, words } = searchCourse(searchIndex, query, ownTexts);
  const missing = words.filter(({ isMissing }) => isMissing).map(({ word, replacement }) => [word, replacement]);
  return { results: matches.length, missing };
}

test.each('stampede planet blink spark helm graft deadlock stateless authorization observability haven'.split(' '))(
  '“%s” is reported as missing, and doesn’t match a similar-looking word',
  (word) => expect(runSearch(word)).toEqual({ results: 0, missing: [[word, undefined]] }),
);

test.each([
  ['tikcet', 'ticket'],
  ['tiket', 'ticket'],
  ['tickett', 'ticket'],
  ['tickrt', 'ticket'],
  ['ticjket', 'ticket'],
  ['klerk', 'clerk'],
  ['raftg', 'raft'],
  ['idempotence', 'idempotent'],
])('“%s” is replaced by “%s”, and the replacement is reported', (word, replacement) =>
  expect(runSearch(word)).toEqual({ results: 1, missing: [[word, replacement]] }),
);

test.each(['tickets', 'stamps', 'stamping', 'retries', 'retried', 'messaging', 'safe haven'])(
  '“%s” counts as found, because another form of it is in the index',
  (query) => expect(runSearch(query)).toEqual({ results: 1, missing: [] }),
);

test.each(['harbour', 'draining', 'ticket clerk'])(
  'no word is reported as missing while “%s” is being typed',
  (query) => {
    for (let length = 1; length <= query.length; length++) {
      expect(runSearch(query.slice(0, length)).missing).toEqual([]);
    }
  },
);

test('a missing word is reported even if the other words find something', () => {
  expect(runSearch('what is a venom message')).toEqual({ results: 1, missing: [['venom', undefined]] });
});

test('a word from the learner’s own writing is neither missing nor corrected', () => {
  expect(runSearch('tiket', 'our tiket system')).toEqual({ results: 0, missing: [] });
  expect(runSearch('ponies', 'a pony').missing).toEqual([]);
  expect(runSearch('脑裂', '避免脑裂问题').missing).toEqual([]);
  expect(runSearch('venom', 'antivenom').missing).toEqual([['venom', undefined]]);
});
