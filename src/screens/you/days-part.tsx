import { Sheet } from '#ui/layout/sheet.tsx';
import { RecentDaysRow } from '#features/memory/recent-days-row.tsx';
import { Part } from '#features/page/you-page.tsx';
import type { YouModel } from './you-model.ts';

/** The days of the last weeks on which the learner studied. */
export function DaysPart({ model }: { readonly model: YouModel }) {
  const state = model.state.value;
  return (
    <Part title="Study days">
      <Sheet>
        {state ? (
          <RecentDaysRow rows={state.days} today={state.today} />
        ) : (
          <p class="quiet">The days you study will appear here.</p>
        )}
      </Sheet>
    </Part>
  );
}
