import type { Source } from '#content/reference/source.ts';

interface SourceLineProps {
  readonly source: Source;
}

/** The author, title and year of a source. Only the page of sources says how we checked it. */
export function SourceLine({ source: { author, title, url, year } }: SourceLineProps) {
  return (
    <span>
      {author}, {url ? <a href={url}>{title}</a> : <cite>{title}</cite>}, {year}
    </span>
  );
}
