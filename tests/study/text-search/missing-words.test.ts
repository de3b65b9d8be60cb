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
const findables = texts.map((text, at): SearchDocument => ({
  ...{ kind: 'concept', title: `${at}`, path: `/${at}/`, words: '', about: '' },
  passages: [{ text }],
}));
const index = buildIndexAtOnce(findables, [['harbour', 'safe haven']]);

function outcomeOf(query: string, ownText = '') {
  const own = { hasWord: (word: string) => hasWord(ownText, word), findCandidates: () => [] };
  const { found, words } = searchCourse(index, query, own);
  const missing = words.filter(({ isMissing }) => isMissing).map(({ word, replacement }) => [word, replacement]);
  return { results: found.length, missing };
}

test.each('stampede planet blink spark helm graft deadlock stateless authorization observability haven'.split(' '))(
  '“%s” occurs nowhere, and a word that looks like it is no match',
  (word) => expect(outcomeOf(word)).toEqual({ results: 0, missing: [[word, undefined]] }),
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
])('“%s” is replaced by “%s”, and that is reported', (word, meant) =>
  expect(outcomeOf(word)).toEqual({ results: 1, missing: [[word, meant]] }),
);

test.each(['tickets', 'stamps', 'stamping', 'retries', 'retried', 'messaging', 'safe haven'])(
  '“%s” counts as found, in another form',
  (query) => expect(outcomeOf(query)).toEqual({ results: 1, missing: [] }),
);

test.each(['harbour', 'draining', 'ticket clerk'])('nothing is missing while “%s” is being typed', (query) => {
  for (let length = 1; length <= query.length; length++) expect(outcomeOf(query.slice(0, length)).missing).toEqual([]);
});

test('an absent word is named, although the others find something', () => {
  expect(outcomeOf('what is a venom message')).toEqual({ results: 1, missing: [['venom', undefined]] });
});

test('a word of the learner’s own texts is neither missing nor corrected', () => {
  expect(outcomeOf('tiket', 'our tiket system')).toEqual({ results: 0, missing: [] });
  expect(outcomeOf('ponies', 'a pony').missing).toEqual([]);
  expect(outcomeOf('脑裂', '避免脑裂问题').missing).toEqual([]);
  expect(outcomeOf('venom', 'antivenom').missing).toEqual([['venom', undefined]]);
});
