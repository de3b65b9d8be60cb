/** Reads the address of a repository in the forms that people paste. */
import { failed, ok, type Result } from '#base/result.ts';
import { type RemoteUrlError, parseWebUrl } from './web-url.ts';

type Kind = 'github' | 'gitea';

export const GITHUB_API = 'https://api.github.com';
const apiPaths = { github: '/api/v3', gitea: '/api/v1' } as const;

/** What can follow the name of a repository in Gitea and Forgejo, which may be installed below a path. */
const PAGE =
  /^(src|raw|media|render|blame|commits?|compare|branches|tags|releases|issues|pulls|labels|milestones?|projects|wiki|activity|actions|packages|settings|graph|forks?|stars|watchers|find|search|archive|rss|_\w+)$/;

/** Takes `owner/name` on GitHub, any page of a repository, its address in the API, or a command that clones it. */
export function parseRepositoryUrl(
  kind: Kind,
  typed: string,
): Result<{ readonly api: string; readonly repository: string }, RemoteUrlError> {
  const address = typed.replace(/^(git|gh repo) clone\s+/, '');
  const isShort = /^[\w-]+\/[\w.-]+$/.test(address);
  if (isShort && kind === 'gitea') return failed('no-server');
  const url = parseWebUrl(isShort ? `github.com/${address}` : webFormOf(address));
  if (!url.ok) return url;
  const { hostname, origin, pathname } = url.value;
  const isGitHubCom = /^((www|api|ssh)\.)?github\.(com|dev)$/.test(hostname);
  if (/^(www\.)?(gitlab\.com|bitbucket\.org)$/.test(hostname)) return failed('unsupported-service');
  if (kind === 'gitea' && isGitHubCom) return failed('is-github');
  const looksLikeGitea = /^(codeberg\.org|gitea\.com)$/.test(hostname) || /\/(src\/branch|api\/v1)\//.test(pathname);
  if (kind === 'github' && !isGitHubCom && looksLikeGitea) return failed('is-gitea');

  const inApi = hostname === 'api.github.com' ? /^\/repos\// : /\/api\/v\d\/repos\//;
  const parts = pathname.replace(inApi, '/').split('/').filter(Boolean);
  const end = kind === 'github' ? 2 : endOfName(parts, pathname);
  const [owner, name] = end < 2 ? [] : parts.slice(end - 2, end);
  if (name === undefined) return failed('no-repository');
  const api = isGitHubCom ? GITHUB_API : [origin, ...parts.slice(0, end - 2)].join('/') + apiPaths[kind];
  return ok({ api, repository: `${owner}/${name.replace(/\.git$/, '')}` });
}

/** How many parts of the path lead up to the name. An address for cloning says so even if the name is that of a page. */
function endOfName(parts: readonly string[], pathname: string): number {
  const inApi = pathname.search(/\/api\/v\d\/repos\//);
  if (inApi >= 0) return pathname.slice(0, inApi).split('/').filter(Boolean).length + 2;
  const last = parts.findIndex(
    (part, index) => index > 0 && (part.endsWith('.git') || PAGE.test(parts[index + 1] ?? '')),
  );
  return last < 0 ? parts.length : last + 1;
}

/** The port of SSH is not that of the web, so it is dropped. */
const webFormOf = (address: string): string =>
  address
    .replace(/^(?:ssh|git|git\+ssh):\/\/(?:[^@/]+@)?([^:/]+)(?::\d+)?\//, '$1/')
    .replace(/^[\w.-]+@([\w.-]+):\/?/, '$1/');
