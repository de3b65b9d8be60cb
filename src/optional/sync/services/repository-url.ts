/** Parses a repository URL in any of the forms that people paste. */
import { failed, ok, type Result } from '#base/result.ts';
import { type RemoteUrlError, parseWebUrl } from './web-url.ts';

type HostKind = 'github' | 'gitea';

export const GITHUB_API = 'https://api.github.com';
/** The API's path on a server other than github.com. */
const API_PATHS = { github: '/api/v3', gitea: '/api/v1' } as const;

/**
 * Matches a path segment that can follow a repository's name in Gitea and Forgejo. They can be installed under a
 * subpath, so the name isn't always the second segment.
 */
const GITEA_PAGE_PATTERN =
  /^(src|raw|media|render|blame|commits?|compare|branches|tags|releases|issues|pulls|labels|milestones?|projects|wiki|activity|actions|packages|settings|graph|forks?|stars|watchers|find|search|archive|rss|_\w+)$/;

/**
 * Returns the server's API URL and the repository as `owner/name`. Accepts `owner/name` (GitHub only), the URL of any
 * page in the repository, its API URL, or a clone command. `kind` is the service that the learner selected.
 */
export function parseRepositoryUrl(
  kind: HostKind,
  input: string,
): Result<{ readonly api: string; readonly repository: string }, RemoteUrlError> {
  const pastedUrl = input.replace(/^(git|gh repo) clone\s+/, '');
  const isShorthand = /^[\w-]+\/[\w.-]+$/.test(pastedUrl);
  if (isShorthand && kind === 'gitea') return failed('no-server');
  const url = parseWebUrl(isShorthand ? `github.com/${pastedUrl}` : toWebUrl(pastedUrl));
  if (!url.ok) return url;
  const { hostname, origin, pathname } = url.value;
  const isGitHubCom = /^((www|api|ssh)\.)?github\.(com|dev)$/.test(hostname);
  if (/^(www\.)?(gitlab\.com|bitbucket\.org)$/.test(hostname)) return failed('unsupported-service');
  if (kind === 'gitea' && isGitHubCom) return failed('is-github');
  const looksLikeGitea = /^(codeberg\.org|gitea\.com)$/.test(hostname) || /\/(src\/branch|api\/v1)\//.test(pathname);
  if (kind === 'github' && !isGitHubCom && looksLikeGitea) return failed('is-gitea');

  const apiPrefix = hostname === 'api.github.com' ? /^\/repos\// : /\/api\/v\d\/repos\//;
  const segments = pathname.replace(apiPrefix, '/').split('/').filter(Boolean);
  // The path is `[subpath…/]owner/name[/page…]`. Only Gitea can have a subpath, which becomes part of the API URL.
  const nameEndIndex = kind === 'github' ? 2 : countSegmentsThroughName(segments, pathname);
  const [owner, name] = nameEndIndex < 2 ? [] : segments.slice(nameEndIndex - 2, nameEndIndex);
  if (name === undefined) return failed('no-repository');
  const api = isGitHubCom ? GITHUB_API : [origin, ...segments.slice(0, nameEndIndex - 2)].join('/') + API_PATHS[kind];
  return ok({ api, repository: `${owner}/${name.replace(/\.git$/, '')}` });
}

/**
 * Counts the path segments up to and including the repository's name. The `.git` in a clone URL identifies the name,
 * even if the name matches `GITEA_PAGE_PATTERN`.
 */
function countSegmentsThroughName(segments: readonly string[], pathname: string): number {
  const apiPrefixIndex = pathname.search(/\/api\/v\d\/repos\//);
  if (apiPrefixIndex >= 0) return pathname.slice(0, apiPrefixIndex).split('/').filter(Boolean).length + 2;
  const nameIndex = segments.findIndex(
    (segment, index) => index > 0 && (segment.endsWith('.git') || GITEA_PAGE_PATTERN.test(segments[index + 1] ?? '')),
  );
  return nameIndex < 0 ? segments.length : nameIndex + 1;
}

/**
 * Converts an SSH or Git URL, such as `ssh://git@host:22/owner/name` or `git@host:owner/name`, to `host/owner/name`.
 * The port is dropped, because the web server uses a different one. Other URLs are returned unchanged.
 */
const toWebUrl = (cloneUrl: string): string =>
  cloneUrl
    .replace(/^(?:ssh|git|git\+ssh):\/\/(?:[^@/]+@)?([^:/]+)(?::\d+)?\//, '$1/')
    .replace(/^[\w.-]+@([\w.-]+):\/?/, '$1/');
