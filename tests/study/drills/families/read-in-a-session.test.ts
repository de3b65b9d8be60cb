import { readInASession } from '#study/drills/families/read-in-a-session.ts';
import { findSessionViolations, type SessionEvent } from '#simulation/simulator/checkers/sessions.ts';
import { testFamily } from '../family-properties.ts';

const guarantees = { write: 'readYourWrites', read: 'monotonicReads' };
const upTo = (length: number) => Array.from({ length }, (_, at) => at + 1);

// Shows the reader fewer and fewer comments, until the checker objects. It also objects if the steps break a promise.
testFamily(readInASession, ({ promised, reader, steps }) => {
  const history = steps.map(({ session, kind, comment }) => ({
    process: Number(session !== reader),
    kind,
    id: comment,
    sees: upTo(comment),
  }));
  const isAllowed = (count: number) => {
    const next: SessionEvent = { process: 0, kind: 'read', sees: upTo(count) };
    return !findSessionViolations([...history, next]).some(({ guarantee }) =>
      promised.some((kind) => guarantees[kind] === guarantee),
    );
  };
  let count = Math.max(...steps.map(({ comment }) => comment)) + 1;
  while (count > 0 && isAllowed(count - 1)) count--;
  return [`${count}`];
});
