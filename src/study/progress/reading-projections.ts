import { studyDayOf } from '#scheduling/study-day.ts';
import type { Projection } from './projection.ts';

export const sectionProjection: Projection<'section'> = {
  initial: (section) => ({ section, module: '', screen: 0, isRead: false, lastAt: 0 }),
  on: {
    sectionReached: (
      { step: _left, stepIndex: _leftIndex, ...row },
      { module, screen, step, stepIndex, at, offset },
    ) => ({
      ...row,
      module,
      screen,
      ...(step !== undefined && { step }),
      ...(stepIndex !== undefined && { stepIndex }),
      ...(!row.isRead && { firstDay: row.firstDay ?? studyDayOf({ at, offset }) }),
      lastAt: at,
    }),
    sectionRead: ({ section, screen }, { module, at }) => ({ section, module, screen, isRead: true, lastAt: at }),
    sectionMarked: (row, { module, isKnown, at }) => {
      if (row.isRead && !row.isSkipped) return row;
      const { section, screen } = row;
      return { section, module, screen, isRead: isKnown, ...(isKnown && { isSkipped: true }), lastAt: at };
    },
  },
};

export const promptProjection: Projection<'prompt'> = {
  initial: (prompt) => ({ prompt, choice: '', isRight: false }),
  on: { promptAnswered: (row, { choice, isRight }) => ({ ...row, choice, isRight }) },
};

/** Whether the learner has asked for a concept's cards on the page of the concept. */
export const conceptProjection: Projection<'concept'> = {
  initial: (concept) => ({ concept, isKept: false }),
  on: {
    conceptKept: (row) => ({ ...row, isKept: true }),
    conceptDropped: (row) => ({ ...row, isKept: false }),
  },
};
