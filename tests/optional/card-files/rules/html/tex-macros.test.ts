import { expect, test } from 'vitest';
import { expandTexMacros } from '#optional/card-files/rules/html/tex-macros.ts';
import { fillClozes, parseClozes } from '#content/own-cards/clozes.ts';
import { buildAnkiPackage } from '#tests/optional/card-files/support/anki-packages.ts';
import { readPackageBytes } from '#tests/optional/card-files/support/read-package.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const tex = String.raw;

test.each([
  [tex`\newcommand{\E}{\operatorname{E}}`, tex`\E[X] + \Exp`, tex`\operatorname{E} [X] + \Exp`],
  [tex`\renewcommand{\vec}[1]{\mathbf{#1}}`, tex`\vec x + \vec{ab}`, tex`\mathbf{x}  + \mathbf{ab}`],
  [tex`\def\pair#1#2{(#1, #2)} \def\one{1}`, tex`\pair{\one}b`, '(1 , b)'],
  [tex`\DeclareMathOperator*{\best}{argmax}`, tex`\best_x`, tex`\operatorname*{argmax} _x`],
  [tex`\def\next{n+1}`, tex`2^\next`, '2^{n+1 }'],
  [tex`\def\loop{\loop\loop}`, tex`\loop`, tex`\loop`],
])(
  'the definition %s is removed, and its macro is expanded on the card’s other side',
  (definitions, usage, expansion) => {
    expect(expandTexMacros([`$${definitions}$ What?`, `$${usage}$`])).toEqual(['What?', `$${expansion}$`]);
  },
);

test('an expanded macro doesn’t close the cloze around it, and definitions inside code are left alone', () => {
  const code = '`$\\def\\a{b}$`';
  const [side = ''] = expandTexMacros([tex`$\def\R{\bar{\mathbb{R}}}$ $x \in {{c1::\R}}$ ${code}`]);
  expect(fillClozes(parseClozes(side))).toBe(tex`$x \in \bar{\mathbb{R} } $ ${code}`);
});

test('macro definitions at the start of an Anki package note are removed from its question', async () => {
  const fields = [tex`\(\newcommand{\E}{\mathbb E}\)<br>What is \(\E[X]\)?`, tex`\(\E X\)`];
  const { cards } = await unwrapValue(readPackageBytes(buildAnkiPackage([{ fields }])));
  expect(cards[0]?.text).toMatchObject({ prompt: tex`What is $\mathbb E [X]$?`, answer: tex`$\mathbb E  X$` });
});
