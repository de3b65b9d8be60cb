import type { RecordPage } from '#content/compiled.ts';
import { Prose } from './prose.tsx';

/** What newer versions of the server do differently. Shows nothing if the record names no difference. */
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
