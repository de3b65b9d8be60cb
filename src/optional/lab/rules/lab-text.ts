/** Formatting helpers for the lab's text. */
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { RecordedOperation } from '#simulation/simulator/checkers/history.ts';
import type { RegisterOp } from '#simulation/simulator/checkers/specs.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { RunConfig, World } from '#simulation/simulator/world.ts';
import type { LabConfig } from './lab-config.ts';
import type { LabMoment } from './moment.ts';
import type { LabFault, LabFaultKind } from './lab-settings.ts';

/** Formats a virtual time or duration in the protocol's unit, such as "1,204 ms" or "2.5 s". */
export function formatVirtualTime(time: number, { timeUnit = 'ms' }: Pick<CatalogEntry, 'timeUnit'>): string {
  const formattedNumber = time.toLocaleString(
    'en',
    time < 100 ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: 0 },
  );
  return `${formattedNumber} ${timeUnit}`;
}

/** Adds the protocol's time unit to a form field's label. */
export const formatTimeFieldLabel = (label: string, { timeUnit }: Pick<CatalogEntry, 'timeUnit'>): string =>
  `${label}, in ${timeUnit === 's' ? 'seconds' : 'ms'}`;

export interface MomentText {
  /** Such as "620 ms". `null` if the run was played move by move, because no time passes then. */
  readonly time: string | null;
  /** Such as "move 41". */
  readonly move: string;
}

/** Formats the time and move number of the moment being viewed. */
export function formatLabMoment({ setUp, run, cursor, at }: LabMoment): MomentText {
  // The history drops old moves, so count back from the total. Moves are numbered from 1.
  const moveNumber = run.moveCount() - run.history().length + cursor + 1;
  return {
    time: at === 0 && moveNumber > 0 ? null : formatVirtualTime(at, setUp.entry),
    move: `move ${moveNumber.toLocaleString('en')}`,
  };
}

/** Formats a node's state, such as "holds x, version 2 by A". Only the last four cells of a long row are included. */
export function formatNodeState({ facts = [], row }: NodeSummary): string {
  const cells = (row?.cells ?? []).filter(({ mark }) => mark !== 'removed').map(({ text }) => text);
  const visibleCells = cells.length > 4 ? ['…', ...cells.slice(-4)] : cells;
  return [
    ...facts.map(({ name, value }) => `${name} ${value}`),
    ...(row && cells.length > 0 ? [`${row.name} ${visibleCells.join(' ')}`] : []),
  ].join(', ');
}

export const labFaultVerbs: Readonly<Record<LabFaultKind, string>> = {
  crash: 'crashes',
  restart: 'restarts',
  pause: 'pauses',
  resume: 'resumes',
  cut: 'is cut off',
  heal: 'is reconnected',
};

/** Describes a scheduled fault, such as "At 400 ms: B crashes" or "At 800 ms: the link between A and B is cut". */
export function describeLabFault({ at, kind, node, other }: LabFault, { names, entry }: LabConfig): string {
  const name = names[node] ?? '';
  return other === undefined
    ? `At ${formatVirtualTime(at, entry)}: ${name} ${labFaultVerbs[kind]}`
    : `At ${formatVirtualTime(at, entry)}: the link between ${name} and ${names[other] ?? ''} ${kind === 'cut' ? 'is cut' : 'is restored'}`;
}

export interface OperationLine {
  /** The operation's ID. */
  readonly operation: number;
  readonly client: string;
  readonly request: string;
  /** `null` while the client is still waiting. */
  readonly response: string | null;
}

/** Lists the clients' most recent requests and their responses, newest first. */
export function listOperationLines(
  config: RunConfig<AnyProtocol>,
  names: readonly string[],
  { history }: World<AnyProtocol>,
  maxLines: number,
): readonly OperationLine[] {
  const { request, response } = config.protocol.labels;
  const lines = new Map<number, OperationLine>();
  for (const event of history) {
    const { operation } = event;
    if (event.kind === 'invoked') {
      lines.set(operation, {
        operation,
        client: names[event.node] ?? '',
        request: request(event.request),
        response: null,
      });
    } else {
      const line = lines.get(operation);
      if (line) lines.set(operation, { ...line, response: response(event.response) });
    }
  }
  return [...lines.values()].slice(-maxLines).toReversed();
}

/** Returns a label that's short enough to fit beside a bar. */
export const formatOperationLabel = ({ op, returnedAt }: RecordedOperation<RegisterOp>): string => {
  if (op.kind === 'write') return `write ${op.value ?? 'nothing'}`;
  if (op.kind === 'read') return returnedAt === null ? 'read' : `read ${op.value ?? 'nothing'}`;
  return 'swap';
};

/**
 * Turns an invariant's violation reason into a sentence. The first letter isn't capitalised if it starts a name such as
 * "etcd" or "db-0", or a one-letter value such as "x" or "x2" (other than the word "a").
 */
export const formatViolationReason = (reason: string): string =>
  `${reason.replace(/\.$/, '').replace(/^(?!etcd|\w+-\d|[b-z]\d* )./, (letter) => letter.toUpperCase())}.`;
