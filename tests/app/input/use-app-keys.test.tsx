import { fireEvent, render, screen } from '@testing-library/preact';
import type { ComponentChildren } from 'preact';
import { expect, test, vi } from 'vitest';
import { useAppKeys } from '#app/input/use-app-keys.ts';
import { FilterField } from '#view/features/page/filter-field.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { ServicesContext } from '#device/services/services.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';

function Page({ children }: { readonly children: ComponentChildren }) {
  useAppKeys();
  return <main>{children}</main>;
}

function pressEnterOn(content: ComponentChildren): void {
  render(<Page>{content}</Page>);
  fireEvent.keyDown(document.body, { key: 'Enter' });
}

const buildPrimaryButton = (onClick: () => void) => (
  <button type="button" data-primary onClick={onClick}>
    Save
  </button>
);

test('Enter presses the primary button of a study screen', () => {
  const save = vi.fn<() => void>();
  // `data-frame` marks a study screen.
  pressEnterOn(<div data-frame>{buildPrimaryButton(save)}</div>);
  expect(save).toHaveBeenCalledOnce();
});

test('outside study screens, Enter follows the primary link but never presses a button', () => {
  const save = vi.fn<() => void>();
  const follow = vi.fn<() => void>();
  pressEnterOn(
    <>
      {buildPrimaryButton(save)}
      <a href="#next" data-primary onClick={follow}>
        Next
      </a>
    </>,
  );
  expect(save).not.toHaveBeenCalled();
  expect(follow).toHaveBeenCalledOnce();
});

test('holding Enter down presses the focused button only once', () => {
  render(<Page>{buildPrimaryButton(() => {})}</Page>);
  const button = screen.getByRole('button');
  button.focus();
  // `fireEvent` returns whether the browser may still press the button.
  expect([false, true].map((repeat) => fireEvent.keyDown(button, { key: 'Enter', repeat }))).toEqual([true, false]);
});

test('the slash key opens search, unless the page has its own search field', () => {
  const openSearch = vi.fn((event: Event) => event.preventDefault());
  const services = fakeServices();
  const buildPage = (hasField: boolean) => (
    <ServicesContext.Provider value={services}>
      <Page>
        <PageHeader title="Cards" />
        {hasField && <FilterField label="Search cards" value="" onInput={() => {}} />}
      </Page>
    </ServicesContext.Provider>
  );
  const { rerender } = render(buildPage(false));
  screen.getByRole('link', { name: 'Search' }).addEventListener('click', openSearch);
  fireEvent.keyDown(document.body, { key: '/' });
  rerender(buildPage(true));
  fireEvent.keyDown(document.body, { key: '/' });
  expect(openSearch).toHaveBeenCalledOnce();
  expect(document.activeElement).toBe(screen.getByRole('searchbox'));
});
