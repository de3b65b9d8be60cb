/**
 * Checks the four session guarantees (Terry et al. 1994, §3). It relies on information that the simulator has but a
 * client doesn't: which writes the responding replica had applied, and in what order.
 */

export type WriteId = string | number;

/**
 * `process` identifies the session. `sees` lists the writes that the responding replica had applied, oldest first. For
 * a write, the list ends with the write itself.
 */
export type SessionEvent =
  | { readonly process: number; readonly kind: 'read'; readonly sees: readonly WriteId[] }
  | { readonly process: number; readonly kind: 'write'; readonly id: WriteId; readonly sees: readonly WriteId[] };

export type SessionGuarantee = 'readYourWrites' | 'monotonicReads' | 'writesFollowReads' | 'monotonicWrites';

export interface SessionViolation {
  readonly guarantee: SessionGuarantee;
  /** The index of the event whose replica didn't have the `missing` write, or applied it too late. */
  readonly event: number;
  /** The index of the earlier event in which the session made or read that write. */
  readonly requiredBy: number;
  readonly missing: WriteId;
}

/** A write that later events must respect, and the index of the event that made or read it. */
interface RequiredWrite {
  readonly write: WriteId;
  readonly event: number;
}

/**
 * Returns the first violation of each guarantee, if any. Each session's events must be in the order in which they
 * completed.
 */
export function findSessionViolations(events: readonly SessionEvent[]): SessionViolation[] {
  const violations = new Map<SessionGuarantee, SessionViolation>();
  const report = (
    guarantee: SessionGuarantee,
    eventIndex: number,
    { write, event: requiredBy }: RequiredWrite,
  ): void => {
    if (!violations.has(guarantee)) {
      violations.set(guarantee, { guarantee, event: eventIndex, requiredBy, missing: write });
    }
  };
  const writesMadeByProcess = new Map<number, RequiredWrite[]>();
  const writesReadByProcess = new Map<number, RequiredWrite[]>();
  /** For each write, the writes that every replica must apply first, because its session had made or read them. */
  const dependenciesByWrite = new Map<
    WriteId,
    { readonly fromWrites: readonly RequiredWrite[]; readonly fromReads: readonly RequiredWrite[] }
  >();

  // First pass: find each write's dependencies.
  events.forEach((event, eventIndex) => {
    if (event.kind !== 'write') return;
    const sessionHistory = events
      .slice(0, eventIndex)
      .flatMap((earlier, index) => (earlier.process === event.process ? [{ earlier, index }] : []));
    dependenciesByWrite.set(event.id, {
      fromWrites: sessionHistory.flatMap(({ earlier, index }) =>
        earlier.kind === 'write' ? [{ write: earlier.id, event: index }] : [],
      ),
      fromReads: sessionHistory.flatMap(({ earlier, index }) =>
        earlier.kind === 'read' ? earlier.sees.map((write) => ({ write, event: index })) : [],
      ),
    });
  });

  // Second pass: check each read against its own session, and each event against the dependencies of the writes it saw.
  events.forEach((event, eventIndex) => {
    const positions = new Map(event.sees.map((write, position) => [write, position]));
    const writesMade = getOrCreateList(writesMadeByProcess, event.process);
    const writesRead = getOrCreateList(writesReadByProcess, event.process);
    if (event.kind === 'read') {
      for (const requiredWrite of writesMade) {
        if (!positions.has(requiredWrite.write)) report('readYourWrites', eventIndex, requiredWrite);
      }
      for (const requiredWrite of writesRead) {
        if (!positions.has(requiredWrite.write)) report('monotonicReads', eventIndex, requiredWrite);
      }
      for (const write of event.sees) writesRead.push({ write, event: eventIndex });
    } else writesMade.push({ write: event.id, event: eventIndex });
    for (const [write, position] of positions) {
      const isMissingOrLate = (requiredWrite: RequiredWrite): boolean =>
        (positions.get(requiredWrite.write) ?? Infinity) > position;
      for (const requiredWrite of dependenciesByWrite.get(write)?.fromWrites ?? []) {
        if (isMissingOrLate(requiredWrite)) report('monotonicWrites', eventIndex, requiredWrite);
      }
      for (const requiredWrite of dependenciesByWrite.get(write)?.fromReads ?? []) {
        if (isMissingOrLate(requiredWrite)) report('writesFollowReads', eventIndex, requiredWrite);
      }
    }
  });
  return [...violations.values()];
}

function getOrCreateList(lists: Map<number, RequiredWrite[]>, process: number): RequiredWrite[] {
  const list = lists.get(process) ?? [];
  lists.set(process, list);
  return list;
}
