import type { VNode } from 'preact';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { computeMastery, countConcepts } from '#study/progress/mastery/mastery.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { TaskIllustrationView } from './task-illustration.tsx';

/** Renders nothing unless every key concept is mastered. */
export function AllMasteredTile({ day: { modules, collection } }: { readonly day: DayOverview }): VNode | null {
  const masteries = collection ? computeMastery(collection) : [];
  if (masteries.length < 2 || countConcepts(masteries, 'mastered') < masteries.length) return null;
  const nodes = modules.flatMap(({ hue, keyConcepts }) => keyConcepts.map(() => ({ isLit: true, hue })));
  return (
    <Tile
      href={href('/you/record/')}
      picture={<TaskIllustrationView illustration={{ nodes }} drawings={null} isSmall />}
      title={`You’ve mastered all ${masteries.length} key concepts`}
      note="See your course record"
    />
  );
}
