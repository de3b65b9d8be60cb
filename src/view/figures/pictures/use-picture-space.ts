import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { observeSize } from '#view/ui/layout/observe-size.ts';
import { DEFAULT_PICTURE_WIDTH_PX } from './sketch.ts';

export interface PictureSpace {
  readonly widthPx: number;
  /** The size of text that the reader has chosen, where 1 is the usual size. */
  readonly scale: number;
  readonly isMeasured: boolean;
}

export const DEFAULT_PICTURE_SPACE: PictureSpace = { widthPx: DEFAULT_PICTURE_WIDTH_PX, scale: 1, isMeasured: false };

/** The next picture most likely has the room of the last one of its kind, and is then laid out only once. */
const lastRooms = { picture: DEFAULT_PICTURE_SPACE, timeline: DEFAULT_PICTURE_SPACE, run: DEFAULT_PICTURE_SPACE };

export const getLastPictureSpace = (): PictureSpace => lastRooms.picture;

/** How much room an element has for a picture. It is measured between the browser's layout and its paint. */
export function usePictureSpace(
  element: RefObject<HTMLElement | null>,
  kind: keyof typeof lastRooms = 'picture',
): PictureSpace {
  const [room, setRoom] = useState(lastRooms[kind]);
  useLayoutEffect(
    () =>
      observeSize(element.current, ({ clientWidth: widthPx }) => {
        if (widthPx === 0) return;
        const scale = Number.parseFloat(getComputedStyle(document.documentElement).fontSize) / 16 || 1;
        const lastRoom = lastRooms[kind];
        if (widthPx !== lastRoom.widthPx || scale !== lastRoom.scale || !lastRoom.isMeasured) {
          lastRooms[kind] = { widthPx, scale, isMeasured: true };
        }
        setRoom(lastRooms[kind]);
      }),
    [],
  );
  return room;
}
