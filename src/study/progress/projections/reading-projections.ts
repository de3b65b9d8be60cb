import { toStudyDay } from '#study/scheduling/study-day.ts';
import { getLogPosition } from '#study/progress/log/log-position.ts';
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
      ...(!row.isRead && { firstDay: row.firstDay ?? toStudyDay({ at, offset }) }),
      lastAt: at,
    }),
    sectionRead: ({ section, screen, added }, event) => ({
      section,
      module: event.module,
      screen,
      isRead: true,
      readDay: toStudyDay(event),
      lastAt: event.at,
      added: added ?? getLogPosition(event),
    }),
    sectionMarked: (row, event) => {
      if (row.isRead && !row.isSkipped) return row;
      const { section, screen, added = getLogPosition(event) } = row;
      const { module, isKnown, at } = event;
      const marked = { section, module, screen, isRead: isKnown, lastAt: at };
      return isKnown ? { ...marked, isSkipped: true, added } : { ...marked, unskippedDay: toStudyDay(event) };
    },
  },
};

export const promptProjection: Projection<'prompt'> = {
  initial: (prompt) => ({ prompt, choice: '', isRight: false }),
  on: {
    promptAnswered: (row, event) => ({
      added: getLogPosition(event),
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
    conceptKept: (row, event) => (row.isKept ? row : { ...row, isKept: true, added: getLogPosition(event) }),
    conceptDropped: ({ concept }) => ({ concept, isKept: false }),
  },
};
