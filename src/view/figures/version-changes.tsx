import type { RecordPage } from '#content/compiled.ts';
import { Prose } from './prose.tsx';

/** Lists what newer versions of the server do differently. Renders nothing if the record has no differences. */
export const VersionChanges = ({ record: { system, since = [] } }: { readonly record: RecordPage }) => (
  <>
    {since.map(({ version, text }) => (
      <p key={version} class="read">
        <strong>
          Since {system} {version}:
        </strong>{' '}
        <Prose text={text} />
      </p>
    ))}
  </>
);
