/** The shapes that are only used in steps' pictures. They must be rendered inside an `svg` with the class `canvas`. */
import type { PixelBar, PixelChart, PixelLog, PixelNote } from '#content/figures/pixel-picture.ts';
import { CELL_GAP, CELL_HEIGHT, CELL_WIDTH } from './cell-size.ts';
import { PILL_LINE_HEIGHT, pillSize } from './pill-size.ts';
import styles from './picture.module.css';

export function NoteShape({ at: [x, y], text, tone, align, isPill }: PixelNote) {
  if (!isPill) {
    return (
      <text class={styles.words} x={x} y={y} data-tone={tone} data-align={align}>
        {text}
      </text>
    );
  }
  const [width, height] = pillSize(text);
  const centreX = x + { start: width / 2, end: -width / 2, middle: 0 }[align ?? 'middle'];
  return (
    <g class={styles.pill} data-tone={tone}>
      <rect x={centreX - width / 2} y={y - height / 2} width={width} height={height} rx={10} />
      {text.split('\n').map((line, index, { length }) => (
        <text key={index} x={centreX} y={y + (index - (length - 1) / 2) * PILL_LINE_HEIGHT}>
          {line}
        </text>
      ))}
    </g>
  );
}

export function BarShape({ at: [x, y], size: [width, height], label, tone, rim, hue }: PixelBar) {
  const isFrame = tone === 'frame';
  return (
    <g class={styles.bar} data-tone={tone} data-rim={rim} data-hue={hue}>
      <rect x={x} y={y} width={width} height={height} rx={Math.min(isFrame ? 12 : 5, width / 2, height / 2)} />
      {label && (
        <text x={x + width / 2} y={y + (isFrame ? 12 : height / 2)}>
          {label}
        </text>
      )}
    </g>
  );
}

export function ChartShape({ at: [left, baselineY], width, heights, limit }: PixelChart) {
  const columnSpacing = width / heights.length;
  return (
    <g>
      {heights.map((height, index) => (
        <rect
          key={index}
          class={styles.column}
          data-over={height > (limit ?? Infinity)}
          x={left + columnSpacing * (index + 0.17)}
          y={baselineY - height}
          width={columnSpacing * 0.66}
          height={height}
          rx={2}
        />
      ))}
      {limit !== undefined && (
        <path class={styles.limit} transform={`translate(${left} ${baselineY - limit})`} d={`M0 0h${width}`} />
      )}
    </g>
  );
}

export function LogShape({ at: [left, y], cellWidth = CELL_WIDTH, cells }: PixelLog) {
  return (
    <g>
      {cells.map(({ text, state, hue }, index) => {
        const x = left + index * (cellWidth + CELL_GAP);
        return (
          <g key={index} class={styles.cell} data-cell={state} data-hue={hue}>
            <rect x={x} y={y - CELL_HEIGHT / 2} width={cellWidth} height={CELL_HEIGHT} rx={6} />
            <text x={x + cellWidth / 2} y={y}>
              {text}
            </text>
            {state === 'struck' && <path d={`M${x + 3} ${y}h${cellWidth - 6}`} />}
          </g>
        );
      })}
    </g>
  );
}
