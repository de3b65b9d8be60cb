/** Shows any kind of picture for a step or summary, on a background tinted with the current hue. */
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
import styles from './picture.module.css';
import { PixelPictureView } from './pixel-picture-view.tsx';
import { wrapLabel, maxOrZero, UNIT_PX } from './canvas.ts';
import { TablePicture } from './table-picture.tsx';
import { CanvasTarget, needsTapSpace, type TargetView } from './targets.tsx';
import { getLastPictureSpace, type PictureSpace, usePictureSpace } from './use-picture-space.ts';

interface PictureViewProps {
  readonly picture: StepPicture;
  /**
   * Every state that the picture can change to, starting with the initial one. The layout leaves room for all of them.
   */
  readonly states?: readonly StepPicture[];
  readonly targets?: readonly TargetView[];
}

const NO_TARGETS = [] as const;

export function PictureView({ picture, states: providedStates, targets = NO_TARGETS }: PictureViewProps) {
  const contentRef = useRef<HTMLDivElement>(null);
  const space = usePictureSpace(contentRef);
  // The digit shortcuts number the targets in tab order.
  const buttonIndexes = [...targets.filter(({ onTap }) => onTap).keys()];
  useShortcuts(
    createDigitShortcuts(buttonIndexes, (index) => contentRef.current?.querySelectorAll('button')[index]?.click()),
  );
  const states = useMemo(() => providedStates ?? [picture], [providedStates ?? picture]);
  const { label, tone } = getCaption(picture);
  // Reserve room for the longest caption in any state.
  const captionLineCount = maxOrZero(
    states.map((state) => wrapLabel(getCaption(state).label, space.widthPx / space.scale / UNIT_PX).length),
  );
  return (
    <div class={styles.picture} data-scene={picture.kind ?? 'pixels'}>
      <div ref={contentRef}>
        {isTableOrLogs(picture) ? (
          <TablePicture picture={picture} states={states as readonly TableOrLogsPicture[]} {...{ targets, space }} />
        ) : (
          <DrawnPicture picture={picture} states={states as readonly DrawablePicture[]} {...{ targets, space }} />
        )}
        {captionLineCount > 0 && (
          <p class={styles.caption} data-lines={captionLineCount} data-tone={tone}>
            {label}
          </p>
        )}
      </div>
    </div>
  );
}

const getCaption = ({ caption = '' }: StepPicture) =>
  typeof caption === 'string' ? { label: caption, tone: undefined } : caption;

/** Caches the result of `preparePicture`, because finding the width means laying out every state. */
const preparedWidths = new WeakMap<
  readonly StepPicture[],
  { readonly space: PictureSpace; readonly widthPx: number }
>();

/**
 * Does the slow part of showing these states ahead of time, assuming they get as much space as the last picture did.
 */
export function preparePicture(states: readonly StepPicture[]): void {
  const space = getLastPictureSpace();
  if (states.length > 0 && !states.some(isTableOrLogs)) {
    preparedWidths.set(states, { space, widthPx: getLayoutWidthPx(states as readonly DrawablePicture[], [], space) });
  }
}

/** Returns the width to lay out the picture at. A prepared width is only valid for the same space, without targets. */
function getLayoutWidthPx(
  states: readonly DrawablePicture[],
  targets: readonly TargetView[],
  space: PictureSpace,
): number {
  const cacheEntry = preparedWidths.get(states);
  if (cacheEntry?.space === space && targets.length === 0) return cacheEntry.widthPx;
  return findFittingWidthPx(states, targets, Math.floor(space.widthPx / space.scale));
}

interface DrawnPictureProps {
  readonly picture: DrawablePicture;
  readonly states: readonly DrawablePicture[];
  readonly targets: readonly TargetView[];
  readonly space: PictureSpace;
}

/** Draws a picture as SVG. If a target's part has been removed, the target keeps its initial area. */
function DrawnPicture({ picture, states, targets, space }: DrawnPictureProps) {
  const widthPx = useMemo(() => getLayoutWidthPx(states, targets.filter(needsTapSpace), space), [states, space]);
  const initialLayout = useMemo(() => layOutPicture(states[0] ?? picture, states, targets, widthPx), [states, widthPx]);
  const layout = picture === states[0] ? initialLayout : layOutPicture(picture, states, targets, widthPx);
  const { minTapSize } = layout;
  return (
    <PixelPictureView layout={layout} previousPixels={initialLayout.pixels}>
      {targets.length > 0 &&
        targets.map((target) => (
          <CanvasTarget
            key={target.id}
            {...{ target, minTapSize }}
            area={layout.areaOf(target) ?? initialLayout.areaOf(target)}
          />
        ))}
    </PixelPictureView>
  );
}
