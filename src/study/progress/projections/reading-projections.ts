import { studyDayOf } from '#study/scheduling/study-day.ts';
import { positionOf } from '#study/progress/log/log-position.ts';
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
    sectionRead: ({ section, screen, added }, event) => ({
      section,
      module: event.module,
      screen,
      isRead: true,
      readDay: studyDayOf(event),
      lastAt: event.at,
      added: added ?? positionOf(event),
    }),
    sectionMarked: (row, event) => {
      if (row.isRead && !row.isSkipped) return row;
      const { section, screen, added = positionOf(event) } = row;
      const { module, isKnown, at } = event;
      const marked = { section, module, screen, isRead: isKnown, lastAt: at };
      return isKnown ? { ...marked, isSkipped: true, added } : { ...marked, unskippedDay: studyDayOf(event) };
    },
  },
};

export const promptProjection: Projection<'prompt'> = {
  initial: (prompt) => ({ prompt, choice: '', isRight: false }),
  on: {
    promptAnswered: (row, event) => ({
      added: positionOf(event),
      ...row,
      choice: event.choice,
      isRight: event.isRight,
    }),
  },
};

/** Whether the learner has asked for a concept's cards on the page of the concept. */
export const conceptProjection: Projection<'concept'> = {
  initial: (concept) => ({ concept, isKept: false }),
  on: {
    conceptKept: (row, event) => (row.isKept ? row : { ...row, isKept: true, added: positionOf(event) }),
    conceptDropped: ({ concept }) => ({ concept, isKept: false }),
  },
};
