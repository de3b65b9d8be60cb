/** Reads a QR code with the camera. Few need it, so it is a file of its own, in the optional cache. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { decodeQR } from 'qr/decode.js';
import { type CommandOutcome, OutcomeNotice } from '#view/features/backup/outcome-notice.tsx';
import styles from './sync-screen.module.css';

const LOOK_EVERY_MS = 150;

export function QrScanner({ onScanned }: { readonly onScanned: (text: string) => void }) {
  const video = useRef<HTMLVideoElement>(null);
  const [failure, setFailure] = useState<CommandOutcome | null>(null);
  useEffect(() => {
    const stop = new AbortController();
    if (video.current) {
      scan(video.current, stop.signal).then(
        (text) => text !== null && onScanned(text),
        (error: unknown) => setFailure({ isGood: false, words: cameraWords(error) }),
      );
    }
    return () => stop.abort();
  }, []);
  if (failure) return <OutcomeNotice outcome={failure} />;
  return (
    <>
      <p>Point the camera at the code on your other device. The image stays on this device.</p>
      <video class={styles.camera} ref={video} muted playsInline aria-hidden="true" />
    </>
  );
}

/** Resolves with the first code that the camera sees, or with `null` when stopped. Either way the camera is released. */
async function scan(video: HTMLVideoElement, stop: AbortSignal): Promise<string | null> {
  const stream = await navigator.mediaDevices.getUserMedia({
    video: { facingMode: 'environment', width: { ideal: 1280 }, height: { ideal: 720 } },
  });
  const release = () => stream.getTracks().forEach((track) => track.stop());
  stop.addEventListener('abort', release);
  try {
    video.srcObject = stream;
    if (!stop.aborted) await video.play();
    const canvas = document.createElement('canvas');
    while (!stop.aborted) {
      const text = codeIn(video, canvas);
      if (text !== null) return text;
      await new Promise((resolve) => void setTimeout(resolve, LOOK_EVERY_MS));
    }
    return null;
  } finally {
    release();
  }
}

function codeIn(video: HTMLVideoElement, canvas: HTMLCanvasElement): string | null {
  [canvas.width, canvas.height] = [video.videoWidth, video.videoHeight];
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (context === null || canvas.width === 0) return null;
  context.drawImage(video, 0, 0);
  try {
    return decodeQR(context.getImageData(0, 0, canvas.width, canvas.height), { effort: 4, timeLimit: 80 });
  } catch {
    // This is how the library says that the picture has no code.
    return null;
  }
}

const cameraWords = (error: unknown): string =>
  error instanceof DOMException && error.name === 'NotAllowedError'
    ? 'Quorum doesn’t have permission to use the camera. Allow it in the browser’s settings for this site, or paste the code instead.'
    : 'Couldn’t start a camera on this device. Paste the code instead.';
