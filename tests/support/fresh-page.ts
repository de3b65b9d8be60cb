/** Runs before each test file that shares its page with others, so that it finds nothing that they have left behind. */
import { cleanup } from '@testing-library/preact';
import { vi } from 'vitest';

cleanup();
vi.resetModules();
localStorage.clear();
sessionStorage.clear();
history.replaceState(null, '', '/');
document.head.replaceChildren();
document.body.replaceChildren();
for (const name of document.documentElement.getAttributeNames()) document.documentElement.removeAttribute(name);
