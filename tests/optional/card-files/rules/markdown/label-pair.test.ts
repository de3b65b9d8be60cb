/** Tests recognising the labels of a card's sides by their structure, in any language. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readMarkdownText, summariseCardFile } from '#tests/optional/card-files/support/card-files.ts';

const sides = [
  ['Tall tree?', 'Oak'],
  ['Red flower?', 'Rose'],
] as const;
const cards = sides.map((pair) => pair.join(' → '));

const layouts: readonly ((labels: readonly string[], question: string, answer: string, number: number) => string)[] = [
  ([front, back], question, answer) => `${front}: ${question}\n${back}: ${answer}\n`,
  ([front, back], question, answer) => `${front}：${question}\n${back}：${answer}\n\n`,
  ([front, back], question, answer) => `---\n${front}: ${question}\n${back}: ${answer}\n`,
  ([front, back], question, answer, number) => `${number}. **${front}:** ${question}\n   **${back}:** ${answer}\n`,
  ([front, back], question, answer, number) =>
    `### Card ${number}\n\n**${front}:** ${question}\n\n**${back}:** ${answer}\n\n`,
  ([front, back], question, answer, number) => `## ${front} ${number}\n${question}\n### ${back}\n${answer}\n`,
];

test('any two words that take turns label the questions and the answers', async () => {
  const labels = fc.uniqueArray(fc.stringMatching(/^[ñøşžк-я問答]{1,10}$/), { minLength: 2, maxLength: 2 });
  const property = fc.property(
    labels,
    fc.constantFrom(...layouts),
    fc.constantFrom('', 'deck.md'),
    async (names, layout, fileName) => {
      const text = sides.map(([question, answer], index) => layout(names, question, answer, index + 1)).join('');
      expect(await summariseCardFile(text, fileName)).toMatchObject({ cards, remarks: [] });
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 150 });
});

test.each([
  ['Pregunta: Un árbol\nRespuesta: El roble', ['Un árbol → El roble']],
  ['Q : Arbre\nR : Chêne\n\nQ : Fleur\nR : Rose', ['Arbre → Chêne', 'Fleur → Rose']],
  ['## 1\nSwali: Mti\nJibu: Mwaloni\n## 2\nSwali: Ua\nJibu: Waridi', ['Mti → Mwaloni', 'Ua → Waridi']],
  ['Domanda: Chi?\nA: io\nB: tu\nRisposta: B\nNota: facile', ['Chi?\nA: io\nB: tu → B\nNota: facile']],
])('the sides of %j are labelled', async (text, expectedCards) => {
  expect((await summariseCardFile(text, 'deck.md')).cards).toEqual(expectedCards);
});

test.each([
  ['## Lease?\nNote: a lock\nExample: etcd\n## Term?\nNote: an epoch\nExample: Raft', 'Lease?'],
  ['## Lease\nDefinition: a lock\nExample: etcd\n## Term\nDefinition: an epoch\nExample: Raft', 'Lease'],
  [
    '## Lease\nA lock\n### Example\netcd\n### Risk\nClocks\n## Term\nAn epoch\n### Example\nRaft\n### Risk\nNone',
    'Lease',
  ],
  ['Lease?\nA lock.\n\nNota: a\n\nEjemplo: b\n\nTerm?\nAn epoch.\n\nNota: c\n\nEjemplo: d', 'Lease?'],
])('the labels in %j are part of its answers', async (text, firstQuestion) => {
  const result = await readMarkdownText(text);
  expect(result?.cards[0]?.text.prompt).toBe(firstQuestion);
  expect(result?.styles.doubtfulLabels).toBeUndefined();
});

test('a glossary that repeats two of its terms is still a list of rows', async () => {
  const { cards: rows } = await summariseCardFile(
    'run: correr\nset: poner\ndog: perro\ncat: gato\nrun: dirigir\nset: juego',
  );
  expect(rows).toHaveLength(6);
});

test.each([
  ['Miti', 'Maua'],
  ['HTTP 200', 'HTTP 404'],
])('below headings such as %j and %j, the learner is asked about the labels', async (first, second) => {
  const text = `## ${first}\nSwali: Mti\nJibu: Mwaloni\n## ${second}\nSwali: Ua\nJibu: Waridi`;
  expect((await readMarkdownText(text))?.styles).toMatchObject({
    guessed: ['headings'],
    doubtfulLabels: ['swali', 'jibu'],
  });
  const result = await readMarkdownText(text, { style: 'labels' });
  expect(result?.cards.map((card) => card.text.prompt)).toEqual(['Mti', 'Ua']);
});
