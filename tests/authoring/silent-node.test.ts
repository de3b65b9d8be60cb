/** Kubernetes marks a silent node's pods as not ready, so they keep running but are removed from their Services. */
import { expect, test } from 'vitest';
import type { CheckBank, Deck, ModuleContent } from '#content/compiled.ts';
import { describeStepAnswer, findStepById } from '#content/lessons/step-answers.ts';
import { getPinnedFiles } from '#tests/support/pinned-course.ts';

const files = getPinnedFiles();
const { items } = files.get('check-5.1') as CheckBank;
const section = (files.get('module-5.1') as ModuleContent).sections.find(({ id }) => id === 'kubernetes-as-an-example');
const step = findStepById(section?.steps, 'running-without-traffic');

function findCorrectOption(id: string) {
  const item = items.find((candidate) => candidate.id === id);
  return item?.kind === 'single' ? item.options.find(({ isRight }) => isRight) : undefined;
}

test.each([
  ['traffic-after-two-zones-fall-silent', 'Six running, two get traffic'],
  ['traffic-after-etcd-crashes', 'Six running, six get traffic'],
])('the answer to %s is “%s”', (id, answer) => {
  expect(findCorrectOption(id)?.text).toBe(answer);
});

test('every summary that says a silent node’s pods keep running also says that they get no new connections', () => {
  const summaries = [
    section?.takeaway,
    section?.drawing?.meaning,
    step?.ask && describeStepAnswer(step.ask),
    (files.get('cards') as Deck).cards.find(({ id }) => id === 'cut-off-pods-run-on')?.note,
    findCorrectOption('pods-of-a-silent-node')?.why,
    findCorrectOption('pods-in-a-silent-zone')?.why,
  ];
  for (const summary of summaries) expect(summary).toMatch(/no new connections/);
});
