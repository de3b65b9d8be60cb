/**
 * Checks the four session guarantees (Terry et al. 1994, §3). It uses something that the simulator knows and a client
 * does not: which writes the answering replica had applied, and in which order.
 */

export type WriteId = string | number;

/**
 * `sees` lists the writes that the answering replica had applied, oldest first. For a write, the last one is the write
 * itself.
 */
export type SessionEvent =
  | { readonly process: number; readonly kind: 'read'; readonly sees: readonly WriteId[] }
  | { readonly process: number; readonly kind: 'write'; readonly id: WriteId; readonly sees: readonly WriteId[] };

export type SessionGuarantee = 'readYourWrites' | 'monotonicReads' | 'writesFollowReads' | 'monotonicWrites';

export interface SessionViolation {
  readonly guarantee: SessionGuarantee;
  /**
   * The event whose replica lacked `missing` or applied it too late. `requiredBy` is the earlier event of the session
   * that required it.
   */
  readonly event: number;
  readonly requiredBy: number;
  readonly missing: WriteId;
}

/** A write that later events must respect, and the event that requires this. */
interface RequiredWrite {
  readonly write: WriteId;
  readonly event: number;
}

/**
 * The first violation of each guarantee that was violated. The events of a session are in the order in which they were
 * answered.
 */
export function findSessionViolations(events: readonly SessionEvent[]): SessionViolation[] {
  const found = new Map<SessionGuarantee, SessionViolation>();
  const report = (guarantee: SessionGuarantee, event: number, { write, event: requiredBy }: RequiredWrite): void => {
    if (!found.has(guarantee)) found.set(guarantee, { guarantee, event, requiredBy, missing: write });
  };
  const writesMade = new Map<number, RequiredWrite[]>();
  const writesRead = new Map<number, RequiredWrite[]>();
  /** For each write, the writes that every replica must apply before it, because its session had made or read them. */
  const requirements = new Map<
    WriteId,
    { readonly fromWrites: readonly RequiredWrite[]; readonly fromReads: readonly RequiredWrite[] }
  >();

  events.forEach((event, at) => {
    if (event.kind !== 'write') return;
    const session = events
      .slice(0, at)
      .flatMap((earlier, index) => (earlier.process === event.process ? [{ earlier, index }] : []));
    requirements.set(event.id, {
      fromWrites: session.flatMap(({ earlier, index }) =>
        earlier.kind === 'write' ? [{ write: earlier.id, event: index }] : [],
      ),
      fromReads: session.flatMap(({ earlier, index }) =>
        earlier.kind === 'read' ? earlier.sees.map((write) => ({ write, event: index })) : [],
      ),
    });
  });

  events.forEach((event, at) => {
    const positions = new Map(event.sees.map((write, position) => [write, position]));
    const ownWrites = listOf(writesMade, event.process);
    const seenWrites = listOf(writesRead, event.process);
    if (event.kind === 'read') {
      for (const required of ownWrites) if (!positions.has(required.write)) report('readYourWrites', at, required);
      for (const required of seenWrites) if (!positions.has(required.write)) report('monotonicReads', at, required);
      for (const write of event.sees) seenWrites.push({ write, event: at });
    } else ownWrites.push({ write: event.id, event: at });
    for (const [write, position] of positions) {
      const isLate = (required: RequiredWrite): boolean => (positions.get(required.write) ?? Infinity) > position;
      for (const required of requirements.get(write)?.fromWrites ?? []) {
        if (isLate(required)) report('monotonicWrites', at, required);
      }
      for (const required of requirements.get(write)?.fromReads ?? []) {
        if (isLate(required)) report('writesFollowReads', at, required);
      }
    }
  });
  return [...found.values()];
}

/** The list of a process, which is created when it is first needed. */
function listOf(lists: Map<number, RequiredWrite[]>, process: number): RequiredWrite[] {
  const list = lists.get(process) ?? [];
  lists.set(process, list);
  return list;
}
