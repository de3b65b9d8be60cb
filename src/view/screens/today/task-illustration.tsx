import { pluralise } from '#base/plural.ts';
import type { Drawings } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import type { QueuedCard } from '#study/scheduling/session.ts';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { ProgressRing, type ProgressRingProps } from '#view/ui/drawing/progress-ring.tsx';
import { ITEMS_PER_CHECK } from '#study/assessment/check-size.ts';
import type { CourseStep } from '#study/progress/course/next-step.ts';
import { type Standing, findLastCheckResult } from '#study/progress/course/standing.ts';

/** A ring that is computed from the day, or the name of one of the course's drawings. */
export type TaskIllustration = ProgressRingProps | string;

interface SightPictureProps {
  readonly sight: TaskIllustration;
  /** `null` until they have been loaded, because the day does not wait for them. Meanwhile, their room is kept. */
  readonly drawings: Drawings | null;
  readonly isSmall?: boolean;
}

export function TaskIllustrationView({ sight, drawings, isSmall }: SightPictureProps) {
  if (typeof sight === 'string') return drawings ? <DrawingView drawing={drawings[sight]} isDecorative /> : <span />;
  const { nodes, centre } = sight;
  return (
    <ProgressRing nodes={nodes} centre={isSmall && centre && 'count' in centre ? { count: centre.count } : centre} />
  );
}

/** One node for each card of the day, in the hue of its module. Those that are done are lit. */
export function buildCardsRing(
  { collection, modules, today, isDone }: DayOverview,
  cards: readonly QueuedCard[],
): ProgressRingProps {
  const waiting = cards.map(({ card }) => card);
  const done = [...(collection?.rows.values() ?? [])].filter(({ card, lastDay }) => {
    return lastDay === today && !waiting.includes(card);
  });
  const node = (card: string, isLit: boolean) => ({
    isLit,
    hue: modules.find(({ id }) => id === collection?.cards.get(card)?.module)?.hue,
  });
  const unit = pluralise(waiting.length, 'card');
  return {
    nodes: [...done.map(({ card }) => node(card, true)), ...waiting.map((card) => node(card, false))],
    centre: waiting.length > 0 || !isDone ? { count: String(waiting.length), unit } : { seal: true },
  };
}

/** A section has its drawing. A check has a node for each question and, as everywhere, its score in the middle. */
export function getStepIllustration(step: CourseStep, standing: Standing): TaskIllustration {
  if (step.kind === 'section') return `section:${step.section.id}`;
  const last = step.open ? null : findLastCheckResult(step.module.id, standing);
  const { right: lit, of } = last ?? {
    right: step.open?.answers.length ?? 0,
    of: step.open?.items.length ?? ITEMS_PER_CHECK,
  };
  return {
    nodes: Array.from({ length: of }, (_, index) => ({ isLit: index < lit })),
    centre: { count: String(last?.right ?? '?'), unit: `of ${of}` },
  };
}
