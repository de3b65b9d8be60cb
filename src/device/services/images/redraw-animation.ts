/** Redraws an animation frame by frame as an animated PNG, which a canvas can't write by itself. */
import type { CardImage } from '#device/storage/images/image-file.ts';
import { drawOnCanvas, type ImageBytes } from './redraw-image.ts';

interface RedrawnAnimation {
  /** Absent if this browser can't redraw the animation, or if it's too long. */
  readonly bytes?: ImageBytes;
}

/** The encoder needs all the frames in memory at once, at four bytes a pixel. */
const MAX_TOTAL_PIXELS = 30_000_000;

/** Resolves with `undefined` if the image is a still. */
export async function redrawAnimation({ type, bytes }: CardImage): Promise<RedrawnAnimation | undefined> {
  // Without a decoder we can't count the frames, so we go by the format that's usually animated.
  if (typeof ImageDecoder === 'undefined') return type === 'image/gif' ? {} : undefined;
  const decoder = new ImageDecoder({ type, data: bytes });
  let frameCount = 0;
  try {
    await Promise.all([decoder.tracks.ready, decoder.completed]);
    frameCount = decoder.tracks.selectedTrack?.frameCount ?? 0;
    return frameCount > 1 ? await encodeFrames(decoder, frameCount) : undefined;
  } catch {
    return frameCount > 1 ? {} : undefined;
  } finally {
    decoder.close();
  }
}

async function encodeFrames(decoder: ImageDecoder, frameCount: number): Promise<RedrawnAnimation> {
  const frames: ArrayBuffer[] = [];
  const delaysMs: number[] = [];
  let size = { width: 0, height: 0 };
  for (let frameIndex = 0; frameIndex < frameCount; frameIndex++) {
    if (size.width * size.height * frameCount > MAX_TOTAL_PIXELS) return {};
    const { image: frame } = await decoder.decode({ frameIndex });
    size = { width: frame.displayWidth, height: frame.displayHeight };
    frames.push(drawOnCanvas(frame, size).getImageData(0, 0, size.width, size.height).data.buffer);
    delaysMs.push((frame.duration ?? 0) / 1000);
    frame.close();
  }
  const { default: upng } = await import('@pdf-lib/upng');
  // A palette size of 0 keeps every colour.
  return { bytes: new Uint8Array(upng.encode(frames, size.width, size.height, 0, delaysMs)) };
}
