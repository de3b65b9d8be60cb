import { screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { courseRecordScreen } from '#view/screens/progress/course-record-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { appendTestEvents, appendGrade } from '#tests/support/studying.ts';

let services: FakeServices;
beforeEach(() => {
  services = fakeServices();
});

async function renderHistory(): Promise<void> {
  await renderScreen(courseRecordScreen, {}, services);
  await screen.findByText(/^This record is self-assessed/);
}
const withinSection = (name: string) => within(screen.getByRole('heading', { name }).closest('section')!);

test.each([
  // Each gap is the number of days since the previous study day, starting from Sunday 22 November.
  [[0], 1, 'You started today', '22 November'],
  [[0, 1, 9], 3, 'Since 22 November', '22 and 23 November, and on 2 December'],
  [[0, 1, 34], 5, 'Since 22 November · last 5 weeks shown', '23 November, and on 27 December'],
])(
  'after gaps of %j days, the calendar has %i weeks and says which days were studied',
  async (gaps, weekCount, sinceText, dates) => {
    for (const days of gaps) {
      services.advanceTime({ days });
      await appendGrade(services, 'ferry-needs-two');
    }
    await renderHistory();
    screen.getByText(new RegExp(`^${gaps.length} days? of study in total$`));
    screen.getByText(sinceText);
    expect(screen.getByRole('img', { name: `You studied on ${dates}` }).querySelectorAll('span')).toHaveLength(
      7 * weekCount,
    );
  },
);

// The clock starts on 22 November, so these are Monday 30 November and Wednesday 2 December.
test.each([
  [8, 'Nov'],
  [10, 'Dec'],
])('a first week that spans two months is labelled with the current month (%d days later)', async (days, month) => {
  services.advanceTime({ days });
  await appendGrade(services, 'ferry-needs-two');
  await renderHistory();
  within(screen.getByRole('img', { name: /^You studied/ })).getByText(month);
});

test('Your reviews says when a card is next due, unless it’s suspended', async () => {
  await appendGrade(services, 'ferry-needs-two');
  await renderHistory();
  withinSection('Your reviews').getByText(/^Your next review is on .*, with 1 card /);
  await appendTestEvents(services, { kind: 'cardSuspended', card: 'ferry-needs-two' });
  await waitFor(() => expect(screen.queryByText(/^Your next review/)).toBeNull());
});

test('the next review follows the day’s plan, which leaves a section’s cards for the next day', async () => {
  await appendTestEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  await renderHistory();
  expect(withinSection('Your reviews').getByText(/23 November, with 3 cards/)).toBeTruthy();
});
