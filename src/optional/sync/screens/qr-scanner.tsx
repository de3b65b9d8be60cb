/** Scans a QR code with the camera. Few learners need this, so it's a separate chunk in the optional cache. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { decodeQR } from 'qr/decode.js';
import { type CommandOutcome, OutcomeNotice } from '#view/features/backup/outcome-notice.tsx';
import styles from './sync-screen.module.css';

const SCAN_INTERVAL_MS = 150;

export function QrScanner({ onScanned }: { readonly onScanned: (text: string) => void }) {
  const videoRef = useRef<HTMLVideoElement>(null);
  const [failure, setFailure] = useState<CommandOutcome | null>(null);
  useEffect(() => {
    const abortController = new AbortController();
    if (videoRef.current) {
      scan(videoRef.current, abortController.signal).then(
        (text) => text !== null && onScanned(text),
        (error: unknown) => setFailure({ isSuccess: false, message: describeCameraError(error) }),
      );
    }
    return () => abortController.abort();
  }, []);
  if (failure) return <OutcomeNotice outcome={failure} />;
  return (
    <>
      <p>Point the camera at the code on your other device. The image stays on this device.</p>
      <video class={styles.camera} ref={videoRef} muted playsInline aria-hidden="true" />
    </>
  );
}

/**
 * Resolves with the first QR code that the camera sees, or with `null` if aborted. Either way, the camera is released.
 */
async function scan(video: HTMLVideoElement, signal: AbortSignal): Promise<string | null> {
  const stream = await navigator.mediaDevices.getUserMedia({
    video: { facingMode: 'environment', width: { ideal: 1280 }, height: { ideal: 720 } },
  });
  const releaseCamera = () => stream.getTracks().forEach((track) => track.stop());
  signal.addEventListener('abort', releaseCamera);
  try {
    video.srcObject = stream;
    if (!signal.aborted) await video.play();
    const canvas = document.createElement('canvas');
    while (!signal.aborted) {
      const text = decodeFrame(video, canvas);
      if (text !== null) return text;
      await new Promise((resolve) => void setTimeout(resolve, SCAN_INTERVAL_MS));
    }
    return null;
  } finally {
    releaseCamera();
  }
}

/** Returns the text of the QR code in the current video frame, or `null` if there's no code or no frame yet. */
function decodeFrame(video: HTMLVideoElement, canvas: HTMLCanvasElement): string | null {
  [canvas.width, canvas.height] = [video.videoWidth, video.videoHeight];
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (context === null || canvas.width === 0) return null;
  context.drawImage(video, 0, 0);
  try {
    // `effort` sets how hard the library retries a difficult frame, and `timeLimit` caps those retries, in
    // milliseconds.
    return decodeQR(context.getImageData(0, 0, canvas.width, canvas.height), { effort: 4, timeLimit: 80 });
  } catch {
    // The library throws if the frame doesn't contain a QR code.
    return null;
  }
}

const describeCameraError = (error: unknown): string =>
  error instanceof DOMException && error.name === 'NotAllowedError'
    ? 'Quorum doesn’t have permission to use the camera. Allow it in the browser’s settings for this site, or paste the code instead.'
    : 'Couldn’t start a camera on this device. Paste the code instead.';
