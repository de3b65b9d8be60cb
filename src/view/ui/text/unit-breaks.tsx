import type { ComponentChildren } from 'preact';

const QUANTITY = /(\d[\d.,]{0,20} (?:[mµn]?s|min|h|km|[kKMGT]i?B|[kMG]bit|%)(?![\p{L}\d’-]))/u;

/** The same text, in which no line ends between a number and the symbol of its unit. */
export function preventUnitBreaks(text: string): ComponentChildren {
  const parts = text.split(QUANTITY);
  if (parts.length === 1) return text;
  // One element holds all parts, because a flex or grid container would set them apart.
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
