/** Every browser test needs an up-to-date build in `dist`, and a phone's font. */
import { ensureDist } from '#tests/support/built-site.ts';
import { ensurePhoneFont } from '#tests/support/chromium.ts';

// oxlint-disable-next-line no-default-export -- Playwright asks for one
export default function globalSetup(): void {
  ensurePhoneFont();
  ensureDist();
}
