/** What a learner can do with a page, by the words on it. Every action waits until the page is ready. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect } from '@playwright/test';
import type { EngineBrowser } from './engine-browser.ts';

/** This library finds elements by role and name, with the same rules in every engine. */
const library = readFileSync(
  createRequire(import.meta.url).resolve('@testing-library/dom/dist/@testing-library/dom.umd.min.js'),
  'utf8',
);

type Role = 'button' | 'heading' | 'img' | 'link' | 'radio';

export interface ScreenDriver {
  /** Opens an address, and waits until the app is running. */
  readonly open: (url: string) => Promise<void>;
  /** Opens a file of the site, such as a picture, without starting the app. The storage is the same. */
  readonly openFile: (url: string) => Promise<void>;
  readonly back: () => Promise<void>;
  /** Taps the first element with this role and name. */
  readonly tap: (role: Role, name: string | RegExp) => Promise<void>;
  /** Taps the first element that this selector finds, if there is one. It is for controls whose words the course decides. */
  readonly tapAny: (selector: string) => Promise<void>;
  /** Whether there is an element with this role and name at the moment. */
  readonly has: (role: Role, name: string | RegExp) => Promise<boolean>;
  /** Whether the button is disabled at the moment. */
  readonly isDisabled: (name: string) => Promise<boolean>;
  readonly waitFor: (role: Role, name: string | RegExp) => Promise<void>;
  readonly waitForText: (text: string | RegExp) => Promise<void>;
  /** The visible text of the page. */
  readonly text: () => Promise<string>;
  readonly chooseFile: (path: string) => Promise<void>;
  readonly evaluate: <Value>(expression: string) => Promise<Value>;
}

export function createScreenDriver(browser: () => EngineBrowser): ScreenDriver {
  const withLibrary = async () => {
    if (!(await browser().evaluate<boolean>(`'TestingLibraryDom' in window`))) {
      await browser().evaluate(`(() => {${library}})()`);
    }
  };
  const evaluate = <Value>(expression: string) => browser().evaluate<Value>(expression);
  const has = async (role: Role, name: string | RegExp) => {
    await withLibrary();
    return evaluate<boolean>(`${first(role, name)} !== undefined`);
  };
  const until = (what: string, isTrue: () => Promise<boolean>) =>
    expect(async () => expect(await isTrue(), what).toBe(true)).toPass();
  const waitFor = (role: Role, name: string | RegExp) => until(`${role} ${name}`, () => has(role, name));
  const text = () => evaluate<string>('document.body.innerText');
  return {
    openFile: (url) => browser().open(url),
    back: () => browser().back(),
    open: async (url) => {
      await browser().open(url);
      // Preact stores its tree in the property `__k` of the element that it renders into.
      await until('the app runs', () => evaluate(`Object.hasOwn(document.querySelector('#app') ?? {}, '__k')`));
    },
    tap: async (role, name) => {
      await waitFor(role, name);
      await browser().tap(tappable(first(role, name)));
    },
    tapAny: async (selector) => {
      const found = `document.querySelector(${JSON.stringify(selector)})`;
      if (await evaluate<boolean>(`${found} !== null`)) await browser().tap(tappable(found));
    },
    has,
    isDisabled: async (name) => {
      await waitFor('button', name);
      return evaluate(`${first('button', name)}.getAttribute('aria-disabled') === 'true'`);
    },
    waitFor,
    waitForText: (wanted) =>
      until(`text ${wanted}`, async () => {
        const shown = await text();
        return typeof wanted === 'string' ? shown.includes(wanted) : wanted.test(shown);
      }),
    text,
    chooseFile: (path) => browser().chooseFile(`document.querySelector('input[type=file]')`, path),
    evaluate,
  };
}

/** An expression that returns the first element with this role and name. */
const first = (role: Role, name: string | RegExp): string =>
  `TestingLibraryDom.queryAllByRole(document.body, '${role}', { name: ${typeof name === 'string' ? JSON.stringify(name) : name} })[0]`;

/**
 * An expression that returns what to tap. If a label covers the control, it returns the label. It also scrolls the
 * element to the middle of the screen, where no bar can cover it.
 */
const tappable = (found: string): string =>
  `(() => {
    const found = ${found};
    const element = found.closest('label') ?? found;
    element.scrollIntoView({ block: 'center', behavior: 'instant' });
    return element;
  })()`;
