/** The stretch of a run that is drawn when it stands still, and which event of the picture is which instant of the run. */
import type { Run, RunEvent } from '#content/figures/figure.ts';
import { traceToRun } from '#view/figures/runs/trace-to-run.ts';
import { classifyMessage, getMessageLabel } from '#simulation/lab/guides/guide.ts';
import type { RunHistoryEntry } from '#simulation/lab/lab-run.ts';
import type { LabConfig } from '#simulation/lab/lab-config.ts';
import type { LabMoment } from '#simulation/lab/moment.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { TimedMove } from '#simulation/simulator/schedule.ts';
import { nodeName } from '#simulation/simulator/node-name.ts';
import type { RunConfig, World } from '#simulation/simulator/world.ts';

type AnyHappening = TimedMove<AnyProtocol>;

/** So many moves are drawn at once, and they are looked for among so many. */
const SHOWN = 16;
const SEARCHED = 400;
/** Units of the picture for each of them. */
const UNITS = 4;

export interface DiagramWindow {
  readonly run: Run;
  /** The event that the last happening of the stretch brought, where it brought one. */
  readonly latest: number | null;
  /** The position among all kept happenings of the one that an event shows. */
  readonly indexOf: (event: number) => number;
}

/**
 * What led up to the moment. Routine messages and repeated losses are left out, unless they were told or came last. The moves that remain
 * stand equally far apart, so the picture shows their order and not their times.
 */
export function buildDiagramWindow({ setUp, run: labRun, cursor }: LabMoment): DiagramWindow {
  const config = inWordsOfBoard(setUp);
  const kept = labRun.history();
  const worldBefore = (index: number) => kept[index - 1]?.world ?? labRun.worldBeforeHistory();
  const isDrawn = (index: number): boolean => {
    const { move, event } = kept[index] as RunHistoryEntry;
    return (
      index === cursor ||
      event !== null ||
      ('packet' in move &&
        move.kind !== 'drop' &&
        classifyMessage(setUp, worldBefore(index), move.packet) !== 'routine')
    );
  };
  let first = cursor + 1;
  for (let count = 0; first > 0 && count < SHOWN && cursor - first < SEARCHED;) if (isDrawn(--first)) count++;
  const shown = kept.slice(first, cursor + 1);
  const drawn = shown.map((_, index) => isDrawn(first + index));
  let rank = 0;
  const at = drawn.map((isCounted) => (isCounted ? ++rank : rank + 0.5) * UNITS);
  const start = worldBefore(first);
  const ranked = shown.map((happening, index) => ({ ...happening, at: at[index] ?? 0 }));
  const run = traceToRun(config, start, ranked, {
    scale: 1,
    showsClocks: false,
    showsTimers: timersOf(
      config,
      shown.filter((_, index) => drawn[index]),
    ),
    hides: ['underWay'],
    hidesMessageAt: (index) => !drawn[index],
  });
  const events = [...standingAt(config, start), ...run.events];
  return {
    run: { ...run, events },
    latest: latestOf(events, at.at(-1) ?? 0, config, shown.at(-1)?.move),
    indexOf: (event) => {
      const end = endOf(events[event]);
      const index = at.findIndex((moment) => moment >= end - 1);
      return first + (index < 0 ? at.length - 1 : index);
    },
  };
}

/** The board and the picture call a message by the same name, such as "vote?" instead of "RequestVote(term 2)". */
function inWordsOfBoard({ config, guide }: LabConfig): RunConfig<AnyProtocol> {
  const { change } = guide;
  const { labels } = config.protocol;
  const message: typeof labels.message = (each) => getMessageLabel({ config, guide }, each);
  return { ...config, protocol: { ...config.protocol, labels: { ...labels, message, ...(change && { change }) } } };
}

/** The timers that fired. */
const timersOf = (config: RunConfig<AnyProtocol>, shown: readonly AnyHappening[]): readonly string[] => [
  ...new Set(shown.flatMap(({ move }) => (move.kind === 'fire' ? [config.protocol.labels.timer(move.timer)] : []))),
];

/** Who was down or paused before the stretch begins. */
const standingAt = (config: RunConfig<AnyProtocol>, { nodes }: World<AnyProtocol>): readonly RunEvent[] =>
  nodes.flatMap(({ status }, node): RunEvent[] =>
    status === 'up'
      ? []
      : [
          {
            kind: status === 'down' ? 'crash' : 'pause',
            at: 0,
            node: `n${node}`,
            text: `${nodeName(config, node)} is ${status}.`,
          },
        ],
  );

function endOf(event: RunEvent | undefined): number {
  if (event === undefined) return 0;
  return event.kind === 'message' ? event.arrives : event.at;
}

/** The event that shows the last happening: of a message its arrow, and not what it changed or what else arrived just then. */
function latestOf(
  events: readonly RunEvent[],
  end: number,
  { protocol }: RunConfig<AnyProtocol>,
  move: AnyHappening['move'] | undefined,
): number | null {
  const isShown = (event: RunEvent): boolean => {
    if (event.kind !== 'message') return event.kind !== 'span' && !(move && 'packet' in move);
    if (event.isUnderWay || !move || !('packet' in move)) return false;
    const { from, to, message } = move.packet;
    return event.from === `n${from}` && event.to === `n${to}` && event.label.endsWith(protocol.labels.message(message));
  };
  const index = events.findLastIndex((event) => isShown(event) && Math.abs(endOf(event) - end) <= 1);
  return index < 0 ? null : index;
}
