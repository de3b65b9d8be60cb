import type { Source } from '#content/reference/source.ts';

interface SourceLineProps {
  readonly source: Source;
}

/** Shows a source's author, title and year. Verification details are left to the sources page. */
export function SourceLine({ source: { author, title, url, year } }: SourceLineProps) {
  return (
    <span>
      {author}, {url ? <a href={url}>{title}</a> : <cite>{title}</cite>}, {year}
    </span>
  );
}
