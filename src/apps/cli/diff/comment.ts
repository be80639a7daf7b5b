/* Keeps one comment on a pull request of GitHub, or a merge request of GitLab, up to date. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { type DiffReport, renderDiffMarkdown } from '../../../output/report/diff.ts';
import type { CommentHost } from '../options.ts';
import type { Terminal } from '../terminal.ts';
import { ApiError, RestApi } from './rest-api.ts';

type Environment = Readonly<Record<string, string | undefined>>;

interface Comment {
  readonly id?: unknown;
  readonly body?: unknown;
  readonly user?: { readonly id?: unknown; readonly type?: unknown } | null;
  readonly author?: { readonly id?: unknown } | null;
}

/** The comments of one pull or merge request. */
interface Thread {
  readonly api: RestApi;
  readonly path: string;
  readonly update: { readonly method: string; readonly path: string };
  /** What a token needs in order to write. */
  readonly permission: string;
  /** A test for the comments that this token has written. Anybody can post one that starts with the marker. */
  ownership(): Promise<(comment: Comment) => boolean>;
}

/** GitHub takes 65,536 characters, and GitLab takes more. */
const maxBytes = 65_000;

function variable(environment: Environment, name: string): string {
  const value = environment[name];
  if (!value) throw new ApiError(`${name} isn't set`);
  return value;
}

function pullRequestOf(environment: Environment): unknown {
  const path = variable(environment, 'GITHUB_EVENT_PATH');
  try {
    return JSON.parse(readFileSync(path, 'utf8')).pull_request?.number;
  } catch {
    throw new ApiError("the file in GITHUB_EVENT_PATH can't be read");
  }
}

const threads: Readonly<Record<CommentHost, (environment: Environment) => Thread>> = {
  github(environment) {
    const number = pullRequestOf(environment);
    if (!Number.isInteger(number)) throw new ApiError("this run doesn't belong to a pull request");
    const issues = `repos/${variable(environment, 'GITHUB_REPOSITORY').split('/').map(encodeURIComponent).join('/')}/issues`;
    const api = new RestApi(variable(environment, 'GITHUB_API_URL'), {
      authorization: `Bearer ${variable(environment, 'GITHUB_TOKEN')}`,
      accept: 'application/vnd.github+json',
      'x-github-api-version': '2022-11-28',
    });
    const ownership: Thread['ownership'] = async () => {
      try {
        const { id } = (await api.send('GET', 'user')) as Comment;
        return ({ user }) => user?.id === id;
      } catch (error) {
        // The token of a workflow belongs to no user, and writes as a bot.
        if (error instanceof ApiError && error.status === 403) return ({ user }) => user?.type === 'Bot';
        throw error;
      }
    };
    const update = { method: 'PATCH', path: `${issues}/comments` };
    return {
      api,
      path: `${issues}/${number}/comments`,
      update,
      permission: '`pull-requests: write`, which runs for forks never get',
      ownership,
    };
  },

  gitlab(environment) {
    if (!environment.CI_MERGE_REQUEST_IID) throw new ApiError("this pipeline doesn't belong to a merge request");
    const [project, request] = ['CI_MERGE_REQUEST_PROJECT_ID', 'CI_MERGE_REQUEST_IID'].map((name) =>
      encodeURIComponent(variable(environment, name)),
    );
    const api = new RestApi(variable(environment, 'CI_API_V4_URL'), { 'private-token': variable(environment, 'DSYS_GITLAB_TOKEN') });
    const path = `projects/${project}/merge_requests/${request}/notes`;
    const ownership: Thread['ownership'] = async () => {
      const { id } = (await api.send('GET', 'user')) as Comment;
      return ({ author }) => author?.id === id;
    };
    return { api, path, update: { method: 'PUT', path }, permission: 'the scope `api`', ownership };
  },
};

/**
 * Posts the report, or updates the earlier comment. A failure is only reported, so that the exit code still says whether anything got
 * worse.
 * @param paths those that were compared. Jobs that compare different paths each have their own comment.
 */
export async function postComment(
  terminal: Pick<Terminal, 'complain'>,
  host: CommentHost,
  report: DiffReport,
  paths: readonly string[],
  environment: Environment,
): Promise<void> {
  const marker = `<!-- dsys diff ${createHash('sha256').update(JSON.stringify(paths)).digest('hex').slice(0, 12)} -->`;
  const body = `${marker}\n${renderDiffMarkdown(report, maxBytes).trimEnd()}`;
  let thread: Thread | undefined;
  try {
    thread = threads[host](environment);
    const { api, path, update } = thread;
    const marked = ((await api.list(path)) as readonly (Comment | null)[]).flatMap((comment) =>
      typeof comment?.body === 'string' && comment.body.startsWith(marker) && Number.isInteger(comment.id) ? [comment] : [],
    );
    const earlier = marked.length === 0 ? undefined : marked.find(await thread.ownership());
    const hasNews = report.isIncomplete || report.changes.some(({ effect }) => effect !== 'neutral');
    if (earlier === undefined && hasNews) await api.send('POST', path, { body });
    else if (earlier !== undefined && earlier.body !== body) await api.send(update.method, `${update.path}/${earlier.id}`, { body });
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    const help = error.status === 403 || error.status === 404 ? `; the token needs ${thread?.permission}` : '';
    terminal.complain(`dsys: the comment wasn't posted or updated: ${error.message}${help}\n`);
  }
}
