import { expect, test } from 'vitest';
import { summariseCardFile } from '#tests/optional/card-files/support/card-files.ts';

test.each([
  '"FRONTSIDE";"BACKSIDE"',
  'Front-side;Back-side',
  'questionText;answerText',
  'Front of the card;Back of the card',
  'SideA;SideB',
  'Side one;Side two',
  'Vorne;Hinten',
  'Face avant;Face arrière',
  'Parte delantera;Parte trasera',
  'Voorzijde;Achterzijde',
  'Лицевая сторона;Обратная сторона',
  'السؤال;الجواب',
  '앞;뒤',
  'My deck\nFrontside;Backside',
  '#separator:semicolon\nFrontside;Backside',
])('%j is a header', async (header) => {
  expect((await summariseCardFile(`${header}\nOwl;Hoots`)).cards).toEqual(['Owl → Hoots']);
});

test.each(['one;two', '1;2', 'inside;outside', 'backside;Hintern', 'avant;before'])('%j is a card', async (row) => {
  expect((await summariseCardFile(`${row}\nOwl;Hoots`)).cards).toHaveLength(2);
});

test('the learner can still import a header row as a card', async () => {
  expect((await summariseCardFile('Frontside;Backside\nOwl;Hoots', '', { hasNames: false })).cards).toHaveLength(2);
});

test('the rows below a header keep their HTML, continuation lines and tags', async () => {
  const text = 'Frontside\tBackside\nOwl\tHoots<br>at night\tbirds\nGull\tCries\tbirds\nall day';
  expect((await summariseCardFile(text)).cards).toEqual([
    'Owl → Hoots\nat night #birds',
    'Gull → Cries\nall day #birds',
  ]);
});

test('the outer pipes of a Markdown table don’t make columns called A and B swap sides', async () => {
  expect((await summariseCardFile('|a|b|\n|-|-|\n|owl|hoots|')).cards).toContain('owl → hoots');
});
