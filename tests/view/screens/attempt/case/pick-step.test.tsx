import { screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { APPROVAL } from '#study/assessment/cases/case-answer.ts';
import { caseScreen } from '#view/screens/attempt/case/case-screen.tsx';
import { addCase } from '#tests/authoring/case-fixture.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { press } from '#tests/support/press.ts';

test('a case has its facts before its diagram, and the approval before its sentences', async () => {
  history.replaceState(null, '', '/questions/cases/');
  await renderScreen(caseScreen, {}, fakeServices(fixtureContent((fixture) => void addCase(fixture))));
  await press('Try it anyway');
  const [firstOption] = await screen.findAllByRole<HTMLInputElement>('radio');
  const diagram = document.querySelector('[data-scene]')!;
  expect(screen.getByText('Facts:').compareDocumentPosition(diagram)).toBe(Node.DOCUMENT_POSITION_FOLLOWING);
  expect(firstOption?.value).toBe(APPROVAL);
});
