import { readFileSync } from 'node:fs';

const bootScript = readFileSync('public/boot.js', 'utf8');

/** Runs `public/boot.js` in a simulated page, as if the app were deployed at `base`. */
export function runBootScript(base = '/'): void {
  const script = { src: `https://learn.example${base}boot.js` };
  Object.defineProperty(document, 'currentScript', { value: script, configurable: true });
  // oxlint-disable-next-line no-new-func -- the only way to run a script that is not a module
  new Function(bootScript)();
}
