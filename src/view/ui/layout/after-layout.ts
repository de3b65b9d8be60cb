/**
 * Calls `callback` in the next frame, after layout but before paint. Measuring or focusing any earlier would force a
 * layout. Returns a function that cancels the call.
 */
export function afterLayout(callback: () => void): () => void {
  // A ResizeObserver reports its element's initial size at exactly this point in the frame.
  const observer = new ResizeObserver(() => {
    observer.disconnect();
    callback();
  });
  observer.observe(document.documentElement);
  return () => observer.disconnect();
}
