import type { ComponentChildren } from 'preact';

/** Matches a number followed by a unit symbol, such as "30 ms" or "4 GiB". The group makes `split` keep the matches. */
const QUANTITY_PATTERN = /(\d[\d.,]{0,20} (?:[mµn]?s|min|h|km|[kKMGT]i?B|[kMG]bit|%)(?![\p{L}\d’-]))/u;

/** Prevents line breaks between a number and its unit symbol. */
export function preventUnitBreaks(text: string): ComponentChildren {
  const parts = text.split(QUANTITY_PATTERN);
  if (parts.length === 1) return text;
  // Wrap the parts in one element, because a flex or grid container would otherwise lay them out as separate items.
  return (
    <span>
      {parts.map((part, index) =>
        index % 2 === 0 ? (
          part
        ) : (
          <span key={index} class="unbroken">
            {part}
          </span>
        ),
      )}
    </span>
  );
}
