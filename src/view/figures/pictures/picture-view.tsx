/** Shows the picture of a step or a summary on the wash of its hue, whatever its kind is. */
import { useMemo, useRef } from 'preact/hooks';
import type { StepPicture } from '#content/figures/picture.ts';
import { digitKeys, useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { type Drawable, fittingWidthPx, isTable, layOut, type Table } from './lay-out-picture.ts';
import styles from './scene.module.css';
import { SceneCanvas } from './scene.tsx';
import { linesOf, most, UNIT_PX } from './sketch.ts';
import { TablePicture } from './table-picture.tsx';
import { CanvasTarget, needsRoom, type ShownTarget } from './targets.tsx';
import { expectedRoom, type Room, useRoom } from './use-picture-space.ts';

interface PictureViewProps {
  readonly picture: StepPicture;
  /** All that this picture can turn into, beginning with the first. It leaves room for each of them. */
  readonly states?: readonly StepPicture[];
  readonly targets?: readonly ShownTarget[];
}

const NO_TARGETS = [] as const;

export function PictureView({ picture, states: given, targets = NO_TARGETS }: PictureViewProps) {
  const inside = useRef<HTMLDivElement>(null);
  const room = useRoom(inside);
  // The digits count the targets in the order in which Tab reaches them.
  const places = [...targets.filter(({ onTap }) => onTap).keys()];
  useShortcuts(digitKeys(places, (index) => inside.current?.querySelectorAll('button')[index]?.click()));
  const states = useMemo(() => given ?? [picture], [given ?? picture]);
  const { label, tone } = captionOf(picture);
  const captionLines = most(
    states.map((state) => linesOf(captionOf(state).label, room.widthPx / room.scale / UNIT_PX).length),
  );
  return (
    <div class={styles.picture} data-scene={picture.kind ?? 'pixels'}>
      <div ref={inside}>
        {isTable(picture) ? (
          <TablePicture picture={picture} states={states as readonly Table[]} {...{ targets, room }} />
        ) : (
          <DrawnPicture picture={picture} states={states as readonly Drawable[]} {...{ targets, room }} />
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
const preparedWidths = new WeakMap<readonly StepPicture[], { readonly room: Room; readonly widthPx: number }>();

/** Does the slow part of showing these states ahead of time, assuming they get as much room as the last picture. */
export function preparePicture(states: readonly StepPicture[]): void {
  const room = expectedRoom();
  if (states.length > 0 && !states.some(isTable)) {
    preparedWidths.set(states, { room, widthPx: widthFor(states as readonly Drawable[], [], room) });
  }
}

function widthFor(states: readonly Drawable[], targets: readonly ShownTarget[], room: Room): number {
  const prepared = preparedWidths.get(states);
  if (prepared?.room === room && targets.length === 0) return prepared.widthPx;
  return fittingWidthPx(states, targets, Math.floor(room.widthPx / room.scale));
}

interface DrawnPictureProps {
  readonly picture: Drawable;
  readonly states: readonly Drawable[];
  readonly targets: readonly ShownTarget[];
  readonly room: Room;
}

function DrawnPicture({ picture, states, targets, room }: DrawnPictureProps) {
  const widthPx = useMemo(() => widthFor(states, targets.filter(needsRoom), room), [states, room]);
  const opening = useMemo(() => layOut(states[0] ?? picture, states, targets, widthPx), [states, widthPx]);
  const shown = picture === states[0] ? opening : layOut(picture, states, targets, widthPx);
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
