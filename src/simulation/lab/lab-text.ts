/** What the lab says. */
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { RecordedOperation } from '#simulation/simulator/checkers/history.ts';
import type { RegisterOp } from '#simulation/simulator/checkers/specs.ts';
import type { NodeSummary } from '#simulation/simulator/node-summary.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { RunConfig, World } from '#simulation/simulator/world.ts';
import type { LabConfig } from './lab-config.ts';
import type { LabMoment } from './moment.ts';
import type { LabFault, LabFaultKind } from './lab-settings.ts';

/** A moment or a length of virtual time, with the unit of its protocol: "1,204 ms", "2.5 s". */
export function formatVirtualTime(at: number, { timeUnit = 'ms' }: Pick<CatalogEntry, 'timeUnit'>): string {
  const number = at.toLocaleString('en', at < 100 ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: 0 });
  return `${number} ${timeUnit}`;
}

/** The label of a field that takes a time. */
export const formatTimeFieldLabel = (label: string, { timeUnit }: Pick<CatalogEntry, 'timeUnit'>): string =>
  `${label}, in ${timeUnit === 's' ? 'seconds' : 'ms'}`;

export interface MomentText {
  /** Such as "620 ms". `null` in a run that was made move by move, because no time passes in it. */
  readonly time: string | null;
  /** Such as "move 41". */
  readonly move: string;
}

/** The moment that is looked at. */
export function formatLabMoment({ setUp, run, cursor, at }: LabMoment): MomentText {
  const move = run.moveCount() - run.history().length + cursor + 1;
  return {
    time: at === 0 && move > 0 ? null : formatVirtualTime(at, setUp.entry),
    move: `move ${move.toLocaleString('en')}`,
  };
}

/** What a node holds, such as "holds x, version 2 by A". Of a long row, it names only the last cells. */
export function formatNodeState({ facts = [], row }: NodeSummary): string {
  const cells = (row?.cells ?? []).filter(({ mark }) => mark !== 'removed').map(({ text }) => text);
  const shown = cells.length > 4 ? ['…', ...cells.slice(-4)] : cells;
  return [
    ...facts.map(({ name, value }) => `${name} ${value}`),
    ...(row && cells.length > 0 ? [`${row.name} ${shown.join(' ')}`] : []),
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

/** "At 400 ms: B crashes", "At 800 ms: the link between A and B is cut". */
export function describeLabFault({ at, kind, node, other }: LabFault, { names, entry }: LabConfig): string {
  const name = names[node] ?? '';
  return other === undefined
    ? `At ${formatVirtualTime(at, entry)}: ${name} ${labFaultVerbs[kind]}`
    : `At ${formatVirtualTime(at, entry)}: the link between ${name} and ${names[other] ?? ''} ${kind === 'cut' ? 'is cut' : 'is restored'}`;
}

export interface OperationLine {
  readonly operation: number;
  readonly client: string;
  readonly request: string;
  /** `null` while it waits. */
  readonly response: string | null;
}

/** What clients asked and were told up to a world, the latest first. */
export function listOperationLines(
  config: RunConfig<AnyProtocol>,
  names: readonly string[],
  { history }: World<AnyProtocol>,
  most: number,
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
  return [...lines.values()].slice(-most).toReversed();
}

/** As short as it fits beside a bar. */
export const formatOperationLabel = ({ op, returnedAt }: RecordedOperation<RegisterOp>): string => {
  if (op.kind === 'write') return `write ${op.value ?? 'nothing'}`;
  if (op.kind === 'read') return returnedAt === null ? 'read' : `read ${op.value ?? 'nothing'}`;
  return 'swap';
};

/** Makes a sentence of the reason that an invariant gives. Names such as etcd and db-0 and values such as x keep their small letter. */
export const formatViolationReason = (why: string): string =>
  `${why.replace(/\.$/, '').replace(/^(?!etcd|\w+-\d|[b-z]\d* )./, (letter) => letter.toUpperCase())}.`;
