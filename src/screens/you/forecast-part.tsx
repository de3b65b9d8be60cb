import type { ForecastDay } from '#scheduling/forecast.ts';
import type { StudyDay } from '#scheduling/study-day.ts';
import { localDateOf } from '#scheduling/study-day.ts';
import { BarChart } from '#ui/charts/bar-chart.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import { counted } from '#features/words/counted.ts';
import { dayWords } from '#features/words/date-words.ts';
import { Part } from '#features/page/you-page.tsx';
import type { YouModel } from './you-model.ts';

const WEEK_DAYS = 7;

/** How many cards will be due on each of the next days. */
export function ForecastPart({ model }: { readonly model: YouModel }) {
  const state = model.state.value;
  const cards = sumOf(state?.forecast ?? []);
  return (
    <Part title="The next 30 days">
      <Sheet>
        {state && cards > 0 ? (
          <Forecast days={state.forecast} today={state.today} minutes={state.settings.reviewMinutesPerDay} />
        ) : (
          <p class="quiet">Once you have reviewed some cards, you will see here when they are due.</p>
        )}
      </Sheet>
    </Part>
  );
}

interface ForecastProps {
  readonly days: readonly ForecastDay[];
  readonly today: StudyDay;
  readonly minutes: number;
}

function Forecast({ days, today, minutes }: ForecastProps) {
  const bars = days.map(({ day, cards }, index) => ({
    name: day === today ? `Today, ${dayWords(day)}` : dayWords(day),
    tick: index % WEEK_DAYS === 0 ? String(localDateOf(day).day) : '',
    value: cards,
  }));
  return (
    <>
      <p>
        {counted(days[0]?.cards ?? 0, 'card')} today, {sumOf(days.slice(0, WEEK_DAYS))} within a week
      </p>
      <BarChart caption="Cards on each of the next 30 days" unit="Cards" bars={bars} />
      <p class="quiet">
        A review stays within your {counted(minutes, 'minute')} a day. Extra cards move to another day.
      </p>
    </>
  );
}

const sumOf = (days: readonly ForecastDay[]): number => days.reduce((sum, { cards }) => sum + cards, 0);
