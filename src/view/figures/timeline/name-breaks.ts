/**
 * Prevents line breaks inside names such as "Client 2" or "db-0", which narrow lanes would otherwise often split. It
 * uses no-break spaces and word joiners.
 */
export const preventNameBreaks = (text: string): string =>
  text
    .replaceAll(/\b(\w) = (?=\d\b)/g, '$1\u00A0=\u00A0')
    .replaceAll(/\b(\w{1,6}) (?=[A-Z\d]\b|\()/g, '$1\u00A0')
    .replaceAll(/-(?=\d)/g, '-\u2060');
