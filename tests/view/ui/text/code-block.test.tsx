import { fireEvent, render, screen } from '@testing-library/preact';
import { describe, expect, test, vi } from 'vitest';
import { CodeBlock, findTrailingComment } from '#view/ui/text/code-block.tsx';

describe('the trailing comment', () => {
  test.each([
    ['-- Read the report.', '--', '-- Read the report.'],
    ['UPDATE report; -- and commit', '--', '-- and commit'],
    ['    Commit() // If it fails, start over.', '//', '// If it fails, start over.'],
    ['curl https://example.com', '//', ''],
    ["SELECT '-- no comment'", '--', ''],
    ['etcdctl lock report#7', '#', ''],
    ["# Don't wait.", '#', "# Don't wait."],
    ['{ "size": 3 }', undefined, ''],
  ])('in `%s`, with the comment marker %s, is “%s”', (line, marker, expected) => {
    expect(findTrailingComment(line, marker)).toBe(expected);
  });
});

test('a code block shows its language and each line, and copies the lines exactly as written', () => {
  const writeText = vi.fn(() => Promise.resolve());
  vi.stubGlobal('navigator', { clipboard: { writeText } });
  const lines = ['if ok {', '    commit() // done', '', '}'];
  render(<CodeBlock language="go" lines={lines} caption="Commit it" />);
  const block = screen.getByRole('figure');
  expect(block.querySelector('figcaption')?.textContent).toMatch(/^Go\u00A0Commit it/);
  const renderedLines = [...block.querySelectorAll('code > span')].map((line) => line.textContent);
  // The empty line is rendered as a newline.
  expect(renderedLines).toEqual(['if ok {', '    commit() // done', '\n', '}']);
  fireEvent.click(screen.getByRole('button', { name: 'Copy this code' }));
  expect(writeText).toHaveBeenCalledWith(lines.join('\n'));
  vi.unstubAllGlobals();
});
