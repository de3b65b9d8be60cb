import type { DayOverview } from '#study/planner/day-overview.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { TotalsRow } from '#view/features/memory/totals-row.tsx';
import { computeProgressTotals } from '#study/progress/course/totals.ts';

/** The bottom of the Today page for a learner who has passed the course. */
export function AfterCourse({ day: { rows, puzzles, collection, plan } }: { readonly day: DayOverview }) {
  return (
    <>
      <TotalsRow totals={computeProgressTotals(rows, puzzles, collection?.deck.incidents ?? [])} />
      {collection?.settings.reviewOn === 'everyDay' && !plan.deadline && (
        <Button variant="quiet" href={href('/you/settings/#weekly')}>
          Review once a week instead?
        </Button>
      )}
    </>
  );
}
