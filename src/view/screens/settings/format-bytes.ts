const units = ['bytes', 'KB', 'MB', 'GB', 'TB'];

/** Formats a size as "640 bytes", "1.2 MB" or "48 MB". Two significant digits are precise enough here. */
export function formatBytes(bytes: number): string {
  let value = bytes;
  let unitIndex = 0;
  // The thresholds here and below allow for rounding, which would otherwise give "1000 KB" or "10.0 MB".
  while (value >= 999.5 && unitIndex < units.length - 1) {
    value /= 1000;
    unitIndex += 1;
  }
  const digits = unitIndex > 0 && value < 9.95 ? value.toFixed(1) : String(Math.round(value));
  return `${digits} ${units[unitIndex]}`;
}
