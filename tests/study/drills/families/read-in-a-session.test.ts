import { readInASession } from '#study/drills/families/read-in-a-session.ts';
import { findSessionViolations, type SessionEvent } from '#simulation/simulator/checkers/sessions.ts';
import { testFamily } from '../family-properties.ts';

const guarantees = { write: 'readYourWrites', read: 'monotonicReads' };
const listIdsUpTo = (length: number) => Array.from({ length }, (_, index) => index + 1);

// Shows the reader fewer and fewer comments until the session checker reports a violation. It also reports one if the
// drill's own steps break a promised guarantee.
testFamily(readInASession, ({ promised, reader, steps }) => {
  const history = steps.map(({ session, kind, comment }) => ({
    process: Number(session !== reader),
    kind,
    id: comment,
    sees: listIdsUpTo(comment),
  }));
  const isAllowed = (count: number) => {
    const nextRead: SessionEvent = { process: 0, kind: 'read', sees: listIdsUpTo(count) };
    return !findSessionViolations([...history, nextRead]).some(({ guarantee }) =>
      promised.some((kind) => guarantees[kind] === guarantee),
    );
  };
  let count = Math.max(...steps.map(({ comment }) => comment)) + 1;
  while (count > 0 && isAllowed(count - 1)) count--;
  return [`${count}`];
});
