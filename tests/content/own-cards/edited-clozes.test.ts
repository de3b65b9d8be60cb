import { expect, test } from 'vitest';
import { renumberEditedClozes } from '#content/own-cards/edited-clozes.ts';

const original = 'etcd uses port {{c1::2397}} and {{c2::Raft}}';

test.each([
  ['rewording the rest', 'etcd listens on {{c1::2397}}, and runs {{c2::Raft}}.'],
  ['fixing a typo', 'etcd uses port {{c1::2379}} and {{c2::Raft}}'],
  ['fixing a typo and rewording the rest', 'etcd listens on {{c1::2379}}, and runs {{c2::Raft}}.'],
  ['hiding one more word', 'etcd uses {{c1::port 2397}} and {{c2::**Raft**}}!'],
  ['adding a hint', 'It uses port {{c1::2397::number}} and {{c2::Raft}}'],
  ['adding a blank', '{{c3::etcd}} uses port {{c1::2397}} and {{c2::Raft}}'],
])('%s keeps the blanks’ numbers', (_, edited) => {
  expect(renumberEditedClozes(edited, [original])).toBe(edited);
});

test('a blank keeps its number when the learner types another one', () => {
  expect(renumberEditedClozes('etcd uses port {{c2::2397}} and {{c1::Raft}}', [original])).toBe(original);
});

test('a blank that moves to a word that was already there is new, even if its old words are deleted', () => {
  expect(renumberEditedClozes('{{c1::etcd}} uses {{c2::Raft}}', [original])).toBe('{{c3::etcd}} uses {{c2::Raft}}');
});

test('a blank that moves to other words gets a number that the card has never had', () => {
  expect(renumberEditedClozes('{{c1::C++}} or C#', ['{{c2::Go}}', 'C++ or {{c1::C#}}'])).toBe('{{c3::C++}} or C#');
});
