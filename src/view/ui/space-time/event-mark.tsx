import type { DrawnCell } from '#content/figure.ts';
import { classNames } from '#ui/styles/class-names.ts';
import type { Line } from './box.ts';
import { lettersOf } from './event-labels.ts';
import type { EventMark } from './mark.ts';
import css from './space-time-diagram.module.css';
import { LABEL_LINE_PX, type Label } from './place-labels.ts';

interface EventMarkProps {
  readonly mark: EventMark;
}

/** Whether an event lasts for some time. Such events are drawn below the others, so that they hide no message. */
export const isGround = ({ kind }: EventMark): boolean => kind === 'span' || kind === 'cut';

export function EventShape({ mark }: EventMarkProps) {
  return (
    <g data-event={mark.index} class={css.event}>
      <Shape mark={mark} />
    </g>
  );
}

export function EventLabel({ mark }: EventMarkProps) {
  return mark.label ? (
    <g data-event={mark.index} class={css.event}>
      {mark.cells ? <Cells cells={mark.cells} label={mark.label} /> : <LabelText label={mark.label} mark={mark} />}
    </g>
  ) : null;
}

function Shape({ mark }: EventMarkProps) {
  const { x, y, line, cut } = mark;
  switch (mark.kind) {
    case 'message':
      return line ? <Arrow line={line} strokes={mark.strokes ?? [line]} isLost={mark.isLost} /> : null;
    case 'local':
      return <circle class={classNames(css.dot, css[mark.tone])} cx={x} cy={y} r="5" />;
    case 'span':
      return line ? <Bar line={line} isBeside={line.x1 !== x} rank={mark.rank} /> : null;
    case 'cut':
      return cut ? <Cut {...cut} /> : null;
    case 'clock':
      return <path class={css.tick} d={`M${x - 5} ${y}H${x + 5}`} />;
    case 'crash':
      return <path class={css.crash} d={crossAt(x, y, 4.5)} />;
    case 'pause':
      return <Pause x={x} y={y} />;
    case 'restart':
    case 'resume':
      return <circle class={css.ring} cx={x} cy={y} r="4.5" />;
  }
}

interface ArrowProps {
  readonly line: Line;
  readonly strokes: readonly Line[];
  readonly isLost: boolean;
}

const pathOf = ({ x1, y1, x2, y2 }: Line): string => `M${round(x1)} ${round(y1)}L${round(x2)} ${round(y2)}`;

/** Draws a wide, invisible line under the arrow, because the arrow itself is too thin to tap. */
function Arrow({ line, strokes, isLost }: ArrowProps) {
  return (
    <>
      <path class={css.reach} d={pathOf(line)} />
      <path class={classNames(css.message, isLost && css.lost)} d={strokes.map(pathOf).join('')} />
      {isLost ? (
        <path class={css.crash} d={crossAt(line.x2 + 7 * Math.sign(line.x2 - line.x1), line.y2 + 1, 4)} />
      ) : (
        <path class={css.message} d={headOf(line)} />
      )}
    </>
  );
}

/** Clears a circle behind the pause sign, because the sign may be on top of a bar. */
function Pause({ x, y }: { readonly x: number; readonly y: number }) {
  return (
    <>
      <circle class={css.clearing} cx={x} cy={y} r="7.5" />
      <path class={css.tick} d={`M${x - 3} ${y - 5}v10M${x + 3} ${y - 5}v10`} />
    </>
  );
}

interface BarProps {
  readonly line: Line;
  readonly isBeside: boolean;
  readonly rank: EventMark['rank'];
}

/**
 * Ends a little before the node's next bar begins, so that two consecutive roles look like two bars. A leader's bar is
 * wide and begins with a crown, and those of the other roles are thin.
 */
function Bar({ line: { x1, y1, y2 }, isBeside, rank }: BarProps) {
  const [top, bottom] = isBeside ? [y1 + 1, y2 - 2] : [y1 + 3, y2 - 5];
  const look = classNames(isBeside ? css.spanBeside : css.span, rank && css[rank]);
  return (
    <>
      <path class={look} d={`M${x1} ${top}V${Math.max(top, bottom)}`} />
      {rank === 'leads' && (
        <path class={css.crown} d={`M${x1 - 7} ${round(y1 + 17)}l-1 -11 4.5 4 3.5 -6 3.5 6 4.5 -4 -1 11z`} />
      )}
    </>
  );
}

function Cut({ kind, x1, x2, y1, y2 }: NonNullable<EventMark['cut']>) {
  if (kind === 'implied') return null;
  if (kind === 'band')
    return <rect class={css.band} x={x1 + 5} y={y1} width={Math.max(0, x2 - x1 - 10)} height={y2 - y1} rx="6" />;
  return <path class={css.sides} d={`M${x1 + 6} ${y1}V${y2}M${x2 - 6} ${y1}V${y2}`} />;
}

function LabelText({ label, mark }: { readonly label: Label; readonly mark: EventMark }) {
  const { box, anchor } = label;
  const x = box.x + box.width * { start: 0, middle: 0.5, end: 1 }[anchor];
  const tone = mark.isLost || mark.kind === 'crash' || mark.kind === 'cut' ? 'bad' : mark.tone;
  return (
    <text
      class={classNames(css.label, label.isMono && css.mono, css[tone], mark.rank === 'leads' && css.prominent)}
      text-anchor={anchor}
    >
      {label.lines.map((line, index) => (
        <tspan key={index} x={round(x)} y={round(box.y + index * LABEL_LINE_PX + 10.5)}>
          {line}
        </tspan>
      ))}
    </text>
  );
}

const round = (value: number) => Math.round(value * 10) / 10;

const crossAt = (x: number, y: number, reach: number) =>
  `M${round(x - reach)} ${round(y - reach)}l${2 * reach} ${2 * reach}m0 ${-2 * reach}l${-2 * reach} ${2 * reach}`;

/** The head of an arrow, which is two strokes at about 25 degrees to the line. */
function headOf({ x1, y1, x2, y2 }: Line): string {
  const angle = Math.atan2(y2 - y1, x2 - x1);
  const stroke = (turn: number) =>
    `${round(x2 - 9 * Math.cos(angle + turn))} ${round(y2 - 9 * Math.sin(angle + turn))}`;
  return `M${stroke(0.45)}L${round(x2)} ${round(y2)}L${stroke(-0.45)}`;
}

interface CellsProps {
  readonly cells: readonly DrawnCell[];
  /** The label in whose position the cells are drawn. */
  readonly label: Label;
}

/** Draws what a node holds as a row of boxes. Those that are committed are filled. */
function Cells({ cells, label: { box } }: CellsProps) {
  const letters = cells.map(lettersOf);
  const letterPx = box.width / letters.reduce((sum, each) => sum + each, 0);
  return (
    <>
      {cells.map(({ text, isCommitted }, index) => {
        const left = box.x + letterPx * letters.slice(0, index).reduce((sum, each) => sum + each, 0);
        const width = letterPx * lettersOf({ text });
        return (
          <g key={index} class={classNames(css.cell, isCommitted && css.committed)}>
            <rect x={left + 0.75} y={box.y - 0.5} width={width - 1.5} height={LABEL_LINE_PX} rx="3" />
            <text x={left + width / 2} y={box.y + 10} text-anchor="middle">
              {text}
            </text>
          </g>
        );
      })}
    </>
  );
}
