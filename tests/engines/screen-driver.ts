/** Operates a page as a learner would, through the text on screen. Every action waits until the page is ready. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect } from '@playwright/test';
import type { EngineBrowser } from './engine-browser.ts';

/**
 * Testing Library is injected into the page, so that elements are found by role and name with the same rules in every
 * engine.
 */
const testingLibrarySource = readFileSync(
  createRequire(import.meta.url).resolve('@testing-library/dom/dist/@testing-library/dom.umd.min.js'),
  'utf8',
);

type Role = 'button' | 'heading' | 'img' | 'link' | 'radio';

export interface ScreenDriver {
  /** Opens a URL, and waits until the app is running. */
  readonly open: (url: string) => Promise<void>;
  /** Opens a static file, such as an image, without starting the app. The page can still access the app's storage. */
  readonly openFile: (url: string) => Promise<void>;
  readonly back: () => Promise<void>;
  /** Taps the first element with this role and name. */
  readonly tap: (role: Role, name: string | RegExp) => Promise<void>;
  /**
   * Taps the first element that matches the selector, if there is one. Use this for controls whose text comes from the
   * course.
   */
  readonly tapAny: (selector: string) => Promise<void>;
  /** Whether there's currently an element with this role and name. */
  readonly has: (role: Role, name: string | RegExp) => Promise<boolean>;
  /** Whether the named button is currently disabled. */
  readonly isDisabled: (name: string | RegExp) => Promise<boolean>;
  readonly waitFor: (role: Role, name: string | RegExp) => Promise<void>;
  readonly waitForText: (text: string | RegExp) => Promise<void>;
  /** Returns the page's visible text. */
  readonly text: () => Promise<string>;
  readonly chooseFile: (path: string) => Promise<void>;
  readonly evaluate: <Value>(expression: string) => Promise<Value>;
}

export function createScreenDriver(getBrowser: () => EngineBrowser): ScreenDriver {
  const injectTestingLibrary = async () => {
    if (!(await getBrowser().evaluate<boolean>(`'TestingLibraryDom' in window`))) {
      await getBrowser().evaluate(`(() => {${testingLibrarySource}})()`);
    }
  };
  const evaluate = <Value>(expression: string) => getBrowser().evaluate<Value>(expression);
  const has = async (role: Role, name: string | RegExp) => {
    await injectTestingLibrary();
    return evaluate<boolean>(`${buildRoleQuery(role, name)} !== undefined`);
  };
  const waitUntil = (description: string, isTrue: () => Promise<boolean>) =>
    expect(async () => expect(await isTrue(), description).toBe(true)).toPass();
  const waitFor = (role: Role, name: string | RegExp) => waitUntil(`${role} ${name}`, () => has(role, name));
  const text = () => evaluate<string>('document.body.innerText');
  return {
    openFile: (url) => getBrowser().open(url),
    back: () => getBrowser().back(),
    open: async (url) => {
      await getBrowser().open(url);
      // Preact stores its tree in the property `__k` of the element that it renders into.
      await waitUntil('the app runs', () => evaluate(`Object.hasOwn(document.querySelector('#app') ?? {}, '__k')`));
    },
    tap: async (role, name) => {
      await waitFor(role, name);
      await getBrowser().tap(buildTapTarget(buildRoleQuery(role, name)));
    },
    tapAny: async (selector) => {
      const elementExpression = `document.querySelector(${JSON.stringify(selector)})`;
      if (await evaluate<boolean>(`${elementExpression} !== null`)) {
        await getBrowser().tap(buildTapTarget(elementExpression));
      }
    },
    has,
    isDisabled: async (name) => {
      await waitFor('button', name);
      return evaluate(`${buildRoleQuery('button', name)}.getAttribute('aria-disabled') === 'true'`);
    },
    waitFor,
    waitForText: (expected) =>
      waitUntil(`text ${expected}`, async () => {
        const pageText = await text();
        return typeof expected === 'string' ? pageText.includes(expected) : expected.test(pageText);
      }),
    text,
    chooseFile: (path) => getBrowser().chooseFile(`document.querySelector('input[type=file]')`, path),
    evaluate,
  };
}

/** Builds a JavaScript expression that returns the first element with this role and name. */
const buildRoleQuery = (role: Role, name: string | RegExp): string =>
  `TestingLibraryDom.queryAllByRole(document.body, '${role}', { name: ${typeof name === 'string' ? JSON.stringify(name) : name} })[0]`;

/**
 * Builds a JavaScript expression that returns the element to tap, which is the control's label if one wraps it. The
 * expression also scrolls that element to the middle of the screen, where no bar can cover it.
 */
const buildTapTarget = (elementExpression: string): string =>
  `(() => {
    const found = ${elementExpression};
    const element = found.closest('label') ?? found;
    element.scrollIntoView({ block: 'center', behavior: 'instant' });
    return element;
  })()`;
