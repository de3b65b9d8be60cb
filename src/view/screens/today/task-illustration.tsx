import { pluralise } from '#base/plural.ts';
import type { Drawings } from '#content/compiled.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import type { QueuedCard } from '#study/scheduling/session.ts';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { ProgressRing, type ProgressRingProps } from '#view/ui/drawing/progress-ring.tsx';
import { MAX_NODES_ON_SINGLE_CIRCLE } from '#view/ui/drawing/ring-layout.ts';
import { ITEMS_PER_CHECK } from '#study/assessment/check-size.ts';
import type { CourseStep } from '#study/progress/course/next-step.ts';
import { type Standing, findLastCheckResult } from '#study/progress/course/standing.ts';

/** A progress ring that's computed from the day, or the name of one of the course's drawings. */
export type TaskIllustration = ProgressRingProps | string;

interface TaskIllustrationViewProps {
  readonly illustration: TaskIllustration;
  /** `null` until they've loaded, because Today doesn't wait for them. A placeholder reserves the space until then. */
  readonly drawings: Drawings | null;
  /** Leaves the unit out of a ring's centre. */
  readonly isSmall?: boolean;
}

export function TaskIllustrationView({ illustration, drawings, isSmall }: TaskIllustrationViewProps) {
  if (typeof illustration === 'string') {
    return drawings ? <DrawingView drawing={drawings[illustration]} isDecorative /> : <span />;
  }
  const { centre } = illustration;
  // A second circle would run into the number at this size, so a long review shows every second or third card.
  const stride = Math.ceil(illustration.nodes.length / MAX_NODES_ON_SINGLE_CIRCLE);
  const nodes = illustration.nodes.filter((_, index) => index % stride === 0);
  return (
    <ProgressRing
      nodes={nodes}
      centre={isSmall && centre && 'count' in centre ? { count: centre.count } : centre}
      isThumbnail
    />
  );
}

/**
 * Builds a ring with a node for each card, in its module's hue: lit for those finished today, and unlit for `cards`,
 * which are still to do. The centre counts `cards`, or shows a seal once the day is done.
 */
export function buildCardsRing(
  { collection, modules, today, isDone }: DayOverview,
  cards: readonly QueuedCard[],
): ProgressRingProps {
  const waitingIds = cards.map(({ card }) => card);
  const doneRows = [...(collection?.rows.values() ?? [])].filter(({ card, lastDay }) => {
    return lastDay === today && !waitingIds.includes(card);
  });
  const buildNode = (card: string, isLit: boolean) => ({
    isLit,
    hue: modules.find(({ id }) => id === collection?.cards.get(card)?.module)?.hue,
  });
  const unit = pluralise(waitingIds.length, 'card');
  return {
    nodes: [...doneRows.map(({ card }) => buildNode(card, true)), ...waitingIds.map((card) => buildNode(card, false))],
    centre: waitingIds.length > 0 || !isDone ? { count: String(waitingIds.length), unit } : { seal: true },
  };
}

/**
 * A section uses its drawing. A check uses a ring with a node for each question. If an attempt is open, its answered
 * questions are lit. Otherwise, the ring shows the last result's score, if there is one.
 */
export function getStepIllustration(step: CourseStep, standing: Standing): TaskIllustration {
  if (step.kind === 'section') return `section:${step.section.id}`;
  const lastResult = step.openAttempt ? null : findLastCheckResult(step.module.id, standing);
  const { right: litCount, of: questionCount } = lastResult ?? {
    right: step.openAttempt?.answers.length ?? 0,
    of: step.openAttempt?.items.length ?? ITEMS_PER_CHECK,
  };
  return {
    nodes: Array.from({ length: questionCount }, (_, index) => ({ isLit: index < litCount })),
    centre: { count: String(lastResult?.right ?? '?'), unit: `of ${questionCount}` },
  };
}
