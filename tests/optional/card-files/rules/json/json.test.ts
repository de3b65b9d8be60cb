import { expect, test } from 'vitest';
import { MAX_IMPORT_CARDS } from '#optional/card-files/rules/limits.ts';
import { summariseCardFile } from '#tests/optional/card-files/support/card-files.ts';

test.each([
  '[{"id": 1, "question": "Lease?", "answer": "A lock"}, {"id": 2, "question": "Quorum?", "answer": "Most"}]',
  '\uFEFF[\r\n\t{"Back": "A lock", "Front": "Lease?"},\r\n\t{"question": "Quorum?", "answer": "Most", "seen": null}\r\n]',
  '[{"term": "Lease?", "definition": "A lock"}, null, {"definition": "Most", "term": "Quorum?"}]',
  '[{"id": 1, "de": "Lease?", "en": "A lock"}, {"id": 2, "de": "Quorum?", "en": "Most"}]',
  '{"title": "Deck", "data": {"cards": [{"q": "Lease?", "a": "A lock"}, {"q": "Quorum?", "a": "Most"}]}}',
  '[{"fields": {"Front": "Lease?", "Back": "A lock"}}, {"fields": {"Front": "Quorum?", "Back": "Most"}}]',
  '[{"questionText": "Lease?", "correctAnswer": "A lock", "options": [{"text": "x", "explanation": "y"}]}, {"questionText": "Quorum?", "correctAnswer": "Most"}]',
  '{"q": "Lease?", "a": "A lock"}\n{"q": "Quorum?", "a": "Most"}\n',
  '{"k1": {"q": "Lease?", "a": "A lock"}, "k2": {"q": "Quorum?", "a": "Most"}}',
  '[["Lease?", "A lock"], ["Quorum?", "Most"]]',
  '[["Front", "Back"], ["Lease?", "A lock"], ["Quorum?", "Most"]]',
  '{"Lease?": "A lock", "Quorum?": "Most"}',
  '// My deck\n[{"q": "Lease?", "a": "A lock",}, {"q": "Quorum?", "a": "Most"},]',
  '```json\n[{"q": "Lease?", "a": "A lock"}, {"q": "Quorum?", "a": "Most"}]\n```\n',
])('%j is imported as cards, whether it’s a file or pasted text', async (text) => {
  for (const name of ['cards.json', 'cards.txt', '']) {
    expect(await summariseCardFile(text, name)).toMatchObject({
      cards: ['Lease? → A lock', 'Quorum? → Most'],
      remarks: [],
    });
  }
});

test('values are kept exactly as they were typed', async () => {
  const answers = ['1.10', '12345678901234567890', '0', 'false', '"List<T> and *x*"', '["one", "two"]'];
  const text = `[${answers.map((answer, index) => `{"q": ${index}, "a": ${answer}, "__proto__": "x"}`).join()}]`;
  expect((await summariseCardFile(text)).cards).toEqual([
    '0 → 1.10',
    '1 → 12345678901234567890',
    '2 → 0',
    '3 → false',
    '4 → List<T> and *x*',
    '5 → one\ntwo',
  ]);
});

test.each([
  ['[{"q": "Lease?", "a": "A lock", "tags": ["load balancing", "etcd"]}]', ['Lease? → A lock #load-balancing #etcd']],
  ['[{"category": "locks", "q": "Lease?", "a": "A lock"}]', ['Lease? → A lock #locks']],
  [
    '{"decks": [{"name": "Locks", "cards": [{"q": "Lease?", "a": "A lock"}]}, {"name": "Raft", "cards": [{"q": "Term?", "a": "A period"}]}]}',
    ['Lease? → A lock #Locks', 'Term? → A period #Raft'],
  ],
])('tags are read from %j', async (text, cards) => {
  expect(await summariseCardFile(text)).toMatchObject({ cards });
});

test('anything that doesn’t produce a card gets a warning', async () => {
  const text =
    '{"cards": [{"q": "Lease?", "a": "A lock"}, {"q": "Term?", "a": null}, "Hi"], "users": [{"id": 1, "name": "Ana"}]}';
  expect((await summariseCardFile(text)).remarks?.toSorted()).toEqual(['noAnswer 2', 'notCard 3', 'otherList 0']);
});

test.each([
  [
    'a missing comma',
    '[{"q": "a", "a": "b"}\n {"q": "c"}]',
    { kind: 'invalidJson', line: 2, column: 2, isCutOff: false },
  ],
  ['unquoted keys', "[{q: 'a'}]", { kind: 'invalidJson', line: 1, column: 3, isCutOff: false }],
  ['a bracket too many', '[{"q": "a"}]]', { kind: 'invalidJson', line: 1, column: 13, isCutOff: false }],
  ['a missing end', '[{"q": "a", "a": "b"},', { kind: 'invalidJson', isCutOff: true }],
  ['an empty list', '[]', 'noJsonCards'],
  ['no sides', '{"front": "a"}, {"front": "b"}', 'noJsonCards'],
  ['settings', '{"name": "app", "scripts": {"test": "vitest", "dev": "vite"}}', 'noJsonCards'],
  ['endless nesting', '['.repeat(100_000), 'noJsonCards'],
  ['a reformatted backup', '{"device": "d", "events": 1, "format": "quorum-backup"}\n{"id": "d-1", "at": 1}', 'backup'],
  [
    'too many cards',
    JSON.stringify(Array.from({ length: MAX_IMPORT_CARDS + 1 }, (_, q) => ({ q, a: 'x' }))),
    'tooMany',
  ],
])('JSON with %s is rejected with a specific error', async (_, text, error) => {
  expect(await summariseCardFile(text, 'cards.json')).toMatchObject({ error });
});

test.each([
  ['{"a": 1}\tAn object', '{"a": 1} → An object'],
  ['{"a": 1 lacks?\tA brace', '{"a": 1 lacks? → A brace'],
  ['["a"];A list', '["a"] → A list'],
])('%j is read as a table row about JSON, not as JSON', async (text, card) => {
  expect((await summariseCardFile(text)).cards).toEqual([card]);
});
