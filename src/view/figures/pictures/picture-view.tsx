/** Shows the picture of a step or a summary on the wash of its hue, whatever its kind is. */
import { useMemo, useRef } from 'preact/hooks';
import type { StepPicture } from '#content/figures/picture.ts';
import { createDigitShortcuts, useShortcuts } from '#view/ui/controls/shortcuts.ts';
import {
  type DrawablePicture,
  findFittingWidthPx,
  isTableOrLogs,
  layOutPicture,
  type TableOrLogsPicture,
} from './lay-out-picture.ts';
import styles from './scene.module.css';
import { SceneCanvas } from './scene.tsx';
import { wrapLabel, maxOrZero, UNIT_PX } from './sketch.ts';
import { TablePicture } from './table-picture.tsx';
import { CanvasTarget, needsTapSpace, type TargetView } from './targets.tsx';
import { getLastPictureSpace, type PictureSpace, usePictureSpace } from './use-picture-space.ts';

interface PictureViewProps {
  readonly picture: StepPicture;
  /** All that this picture can turn into, beginning with the first. It leaves room for each of them. */
  readonly states?: readonly StepPicture[];
  readonly targets?: readonly TargetView[];
}

const NO_TARGETS = [] as const;

export function PictureView({ picture, states: given, targets = NO_TARGETS }: PictureViewProps) {
  const inside = useRef<HTMLDivElement>(null);
  const room = usePictureSpace(inside);
  // The digits count the targets in the order in which Tab reaches them.
  const places = [...targets.filter(({ onTap }) => onTap).keys()];
  useShortcuts(createDigitShortcuts(places, (index) => inside.current?.querySelectorAll('button')[index]?.click()));
  const states = useMemo(() => given ?? [picture], [given ?? picture]);
  const { label, tone } = captionOf(picture);
  const captionLines = maxOrZero(
    states.map((state) => wrapLabel(captionOf(state).label, room.widthPx / room.scale / UNIT_PX).length),
  );
  return (
    <div class={styles.picture} data-scene={picture.kind ?? 'pixels'}>
      <div ref={inside}>
        {isTableOrLogs(picture) ? (
          <TablePicture picture={picture} states={states as readonly TableOrLogsPicture[]} {...{ targets, room }} />
        ) : (
          <DrawnPicture picture={picture} states={states as readonly DrawablePicture[]} {...{ targets, room }} />
        )}
        {captionLines > 0 && (
          <p class={styles.caption} data-lines={captionLines} data-tone={tone}>
            {label}
          </p>
        )}
      </div>
    </div>
  );
}

const captionOf = ({ caption = '' }: StepPicture) =>
  typeof caption === 'string' ? { label: caption, tone: undefined } : caption;

/** Finding the width means laying out every state, so it's remembered for a picture that was prepared. */
const preparedWidths = new WeakMap<readonly StepPicture[], { readonly room: PictureSpace; readonly widthPx: number }>();

/** Does the slow part of showing these states ahead of time, assuming they get as much room as the last picture. */
export function preparePicture(states: readonly StepPicture[]): void {
  const room = getLastPictureSpace();
  if (states.length > 0 && !states.some(isTableOrLogs)) {
    preparedWidths.set(states, { room, widthPx: widthFor(states as readonly DrawablePicture[], [], room) });
  }
}

function widthFor(states: readonly DrawablePicture[], targets: readonly TargetView[], room: PictureSpace): number {
  const prepared = preparedWidths.get(states);
  if (prepared?.room === room && targets.length === 0) return prepared.widthPx;
  return findFittingWidthPx(states, targets, Math.floor(room.widthPx / room.scale));
}

interface DrawnPictureProps {
  readonly picture: DrawablePicture;
  readonly states: readonly DrawablePicture[];
  readonly targets: readonly TargetView[];
  readonly room: PictureSpace;
}

function DrawnPicture({ picture, states, targets, room }: DrawnPictureProps) {
  const widthPx = useMemo(() => widthFor(states, targets.filter(needsTapSpace), room), [states, room]);
  const opening = useMemo(() => layOutPicture(states[0] ?? picture, states, targets, widthPx), [states, widthPx]);
  const shown = picture === states[0] ? opening : layOutPicture(picture, states, targets, widthPx);
  const { reach } = shown;
  return (
    <SceneCanvas canvas={shown} before={opening.scene}>
      {targets.length > 0 &&
        targets.map((target) => (
          <CanvasTarget key={target.id} {...{ target, reach }} area={shown.areaOf(target) ?? opening.areaOf(target)} />
        ))}
    </SceneCanvas>
  );
}
