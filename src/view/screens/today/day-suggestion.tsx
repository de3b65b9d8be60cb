import type { VNode } from 'preact';
import { assert } from '#base/assert.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { type DayOffer, pickDayOffer } from '#study/planner/offers.ts';
import { estimateStepMinutes } from '#study/planner/work.ts';
import { buildSectionStep } from '#study/progress/course/next-step.ts';
import { findOpenGoal } from '#study/progress/course/puzzle-progress.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { getPracticeView } from '#view/features/day/practice-views.ts';
import { hasLostAttempt, describeCourseStep } from '#view/features/day/task-labels.ts';
import { describeEvidence, getIdeaPath, getIdeasPracticeLink } from '#view/features/weak-ideas/weak-idea-text.ts';
import type { DayProps } from './day-list.tsx';
import styles from './returning.module.css';
import { TaskIllustrationView, getStepIllustration, type TaskIllustration } from './task-illustration.tsx';

/** One optional activity beyond today's plan. */
export function DaySuggestion({ day, drawings }: DayProps): VNode | null {
  const offer = pickDayOffer(day);
  if (!offer) return null;
  const { module, illustration, kicker, title, note, path } = buildOfferTile(offer, day);
  return (
    <section class={styles.suggestion} aria-label="If you have time">
      <h2>If you have time</h2>
      <Tile
        href={href(path)}
        hue={day.modules.find(({ id }) => id === module)?.hue}
        picture={<TaskIllustrationView illustration={illustration} drawings={drawings} isSmall />}
        {...{ kicker, title, note }}
      />
    </section>
  );
}

interface OfferTile extends Readonly<Record<'kicker' | 'title' | 'path', string>> {
  readonly module?: string | undefined;
  readonly illustration: TaskIllustration;
  readonly note?: string | undefined;
}

function buildOfferTile(offer: DayOffer, day: DayOverview): OfferTile {
  switch (offer.kind) {
    case 'redo': {
      const { title } = offer.section;
      const note = day.collection ? describeEvidence(day.collection, offer) : undefined;
      const illustration = getStepIllustration(buildSectionStep(offer.module, offer.section, day.rows), day.rows);
      const kicker = `Weak spot · ${offer.section.minutes} min`;
      return {
        module: offer.module.id,
        illustration,
        kicker,
        title,
        note,
        path: getIdeaPath(offer),
      };
    }
    case 'weakIdeas': {
      const link = day.collection && getIdeasPracticeLink(day.collection, offer.ideas, 'today');
      assert(!!link, 'the weakest ideas are only offered if they have something to practise');
      return {
        illustration: { nodes: offer.ideas.map(({ module }) => ({ isLit: false, hue: module.hue })) },
        kicker: `Before your deadline · ${link.minutes} min`,
        title: 'Practise your weak spots',
        note: offer.ideas.map(({ section }) => section.title).join(' · '),
        path: link.path,
      };
    }
    case 'practice': {
      const { practice } = offer;
      const view = getPracticeView(practice);
      const tile = { illustration: view.illustrate(practice), kicker: `Practice · ${practice.minutes} min` };
      return { ...tile, ...view.describe(practice), module: practice.concept?.module };
    }
    case 'step': {
      const { step } = offer;
      const { title, note, path } = describeCourseStep(step, day.rows);
      // `open` is a check's unfinished attempt, and `at` is the position in an unfinished section.
      const isStarted = step.kind === 'check' ? step.openAttempt !== undefined : step.at !== null;
      // A section with no number is an optional one.
      const stepLabel = step.kind === 'section' && step.number !== null ? 'Next section' : note;
      const tile = { module: step.module.id, illustration: getStepIllustration(step, day.rows), title, path };
      const duration = `${estimateStepMinutes(step)} min`;
      if (hasLostAttempt(step, day.rows)) return { ...tile, kicker: `New attempt · ${duration}`, note };
      return { ...tile, kicker: `${isStarted ? 'Continue' : stepLabel} · ${duration}` };
    }
    case 'puzzle': {
      const { id, module, title } = offer.puzzle;
      const note = findOpenGoal(offer.puzzle, day.rows.puzzles);
      return { module, illustration: `puzzle:${id}`, kicker: 'Puzzle', title, note, path: `/puzzles/${id}/` };
    }
    case 'cram':
    case 'sheet':
      return buildRevisionTile(offer, day);
    case 'outage':
      return { ...offer.outage, illustration: `incident:${offer.outage.id}`, kicker: 'This week’s real outage' };
  }
}

function buildRevisionTile(
  { kind, module }: Extract<DayOffer, { kind: 'cram' | 'sheet' }>,
  day: DayOverview,
): OfferTile {
  const tile = { kicker: 'Before your deadline', module: module?.id };
  if (kind === 'sheet') {
    const illustration = `section:${module.sections[0]?.id}`;
    return {
      ...tile,
      illustration,
      title: `Revision sheet ${module.id}`,
      note: module.title,
      path: `/revise/${module.id}/`,
    };
  }
  const nodes = day.modules.flatMap(({ id, hue, keyConcepts }) =>
    !module || module.id === id ? keyConcepts.map(() => ({ isLit: true, hue })) : [],
  );
  const path = `/cards/cram/?${module ? `module=${module.id}&` : ''}show=started`;
  return { ...tile, illustration: { nodes }, title: 'Cram', note: 'The cards you often miss come first', path };
}
