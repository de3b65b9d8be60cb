import { cleanup, fireEvent, render, screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import type { MarkupNode } from '#content/text/markup.ts';
import { Markup } from '#view/ui/text/markup.tsx';
import { MarkupContext, type MarkupReferences } from '#view/ui/text/markup-context.ts';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { Term } from '#view/ui/text/term.tsx';

const references: MarkupReferences = {
  concept: (id, children) =>
    id === 'lease' ? (
      <Term meaning="A lock that runs out." href="/concepts/lease/">
        {children}
      </Term>
    ) : (
      <a href={`/concepts/${id}/`}>{children}</a>
    ),
  numberOf: (source) => (source === 'raft' ? 2 : undefined),
};

function renderMarkup(...nodes: MarkupNode[]) {
  return render(
    <MarkupContext.Provider value={references}>
      <p>
        <Markup nodes={nodes} />
      </p>
    </MarkupContext.Provider>,
  );
}

const toTextNodes = (text: string): readonly MarkupNode[] => [{ kind: 'text', text }];

test('the page decides how a concept is rendered, and by default it’s plain text', () => {
  const concept: MarkupNode = { kind: 'concept', concept: 'quorum', children: toTextNodes('a quorum') };
  renderMarkup(concept);
  expect(screen.getByRole('link', { name: 'a quorum' }).getAttribute('href')).toBe('/concepts/quorum/');
  cleanup();
  const { container } = render(<Markup nodes={[concept]} />);
  expect(container.innerHTML).toBe('a quorum');
});

test('a key term shows its definition inline, with a link to learn more', () => {
  renderMarkup({ kind: 'concept', concept: 'lease', children: toTextNodes('lease') });
  const term = screen.getByRole('button', { name: 'lease' });
  expect(term.getAttribute('aria-expanded')).toBe('false');
  expect(screen.queryByRole('note')).toBeNull();
  fireEvent.click(term);
  expect(term.getAttribute('aria-expanded')).toBe('true');
  expect(screen.getByRole('note').textContent).toBe('A lock that runs out. Learn more');
  expect(document.activeElement).not.toBe(screen.getByRole('link'));
});

test('Escape closes the definition, and the focus returns to the term', () => {
  renderMarkup({ kind: 'concept', concept: 'lease', children: toTextNodes('lease') });
  const term = screen.getByRole('button', { name: 'lease' });
  fireEvent.click(term);
  const moreLink = screen.getByRole('link', { name: 'Learn more' });
  moreLink.focus();
  fireEvent.keyDown(moreLink, { key: 'Enter' });
  expect(screen.getByRole('note')).toBeTruthy();
  fireEvent.keyDown(moreLink, { key: 'Escape' });
  expect(screen.queryByRole('note')).toBeNull();
  expect(document.activeElement).toBe(term);
});

test('a citation is a number that links to its source, and is left out if the source is not listed', () => {
  const { container } = renderMarkup({ kind: 'citation', source: 'raft' }, { kind: 'citation', source: 'other' });
  expect(screen.getByRole('link', { name: 'Source 2' }).getAttribute('href')).toBe('#source-raft');
  expect(container.textContent).toBe('2');
});

test('there is no space between a word and its citation, but there is one between two citations', () => {
  const citation = { kind: 'citation', source: 'raft' } as const;
  const { container } = renderMarkup(
    { kind: 'text', text: 'A majority ' },
    citation,
    { kind: 'text', text: ' ' },
    citation,
    { kind: 'text', text: ' agrees ' },
    citation,
  );
  expect(container.textContent).toBe('A majority2\u00a02 agrees2');
});

test('the source list has anchors for citations, but not the authors’ notes', () => {
  const source = {
    id: 'raft',
    title: 'Raft',
    author: 'Ongaro',
    year: 2014,
    kind: 'paper',
    checked: '2025-01-01',
    provenance: 'secondary',
    note: 'Only its abstract was read.',
  } as const;
  render(<SourceList sources={[{ ...source, id: 'paxos' }, source]} />);
  const item = screen.getAllByRole('listitem')[1];
  expect(item?.id).toBe('source-raft');
  expect(item?.textContent).toBe('2Ongaro, Raft, 2014');
});
