/** The comment on a pull or merge request, against servers on loopback that follow the REST APIs of GitHub and GitLab. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import { postComment } from '../../../src/apps/cli/diff/comment.ts';
import type { DiffReport } from '../../../src/output/report/diff.ts';

const folder = mkdtempSync(join(tmpdir(), 'dsys-comment-'));
writeFileSync(join(folder, 'event.json'), '{ "pull_request": { "number": 7 } }');
const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) server.close().closeAllConnections();
});
afterAll(() => rmSync(folder, { recursive: true }));

const reportOf = (...texts: string[]): DiffReport => ({
  version: '0',
  names: { old: 'main', now: 'the working tree' },
  changes: texts.map((text) => ({ effect: 'worse', kind: 'finding', text, system: null, span: null, location: null })),
  notCompared: ['latency'],
});

const apis = {
  github: {
    list: '/api/repos/o/r/issues/7/comments',
    edit: 'PATCH /api/repos/o/r/issues/comments/',
    header: 'authorization',
    token: 'Bearer secret',
  },
  gitlab: {
    list: '/api/projects/3/merge_requests/7/notes',
    edit: 'PUT /api/projects/3/merge_requests/7/notes/',
    header: 'private-token',
    token: 'secret',
  },
};

async function mock(host: keyof typeof apis) {
  const api = apis[host];
  const by = (id: number) => (host === 'github' ? { user: { id, type: id === 1 ? 'Bot' : 'User' } } : { author: { id } });
  const state = {
    comments: [] as { id: number; body: string }[],
    requests: [] as string[],
    /** The next requests get these answers. */
    refusals: [] as [number, Record<string, string>][],
    mayWrite: true,
    nextOrigin: '',
    add: (body: string, author = 2) => state.comments.push({ id: 100 + state.comments.length, body, ...by(author) }),
  };
  const server = createServer(async (request, response) => {
    const url = new URL(request.url ?? '', origin);
    const line = `${request.method} ${url.pathname}`;
    const text = Buffer.concat(await request.toArray()).toString();
    const answer = (status: number, value: unknown, headers = {}) => response.writeHead(status, headers).end(JSON.stringify(value));
    state.requests.push(line);
    const refusal = state.refusals.shift();
    if (refusal) return answer(refusal[0], { message: 'refused' }, refusal[1]);
    if (request.headers[api.header] !== api.token || !request.headers['user-agent']) return answer(401, {});
    if (line === 'GET /api/user')
      return host === 'github' ? answer(403, { message: 'Resource not accessible by integration' }) : answer(200, { id: 1 });
    if (line === `GET ${api.list}`) {
      const [size, page] = [Math.min(100, Number(url.searchParams.get('per_page') ?? 20)), Number(url.searchParams.get('page') ?? 1)];
      const at = (number: number) => `<${state.nextOrigin || origin}${api.list}?per_page=${size}&page=${number}>`;
      const link = `${at(1)}; rel="first"${page * size < state.comments.length ? `, ${at(page + 1)}; rel="next"` : ''}`;
      return answer(200, state.comments.slice((page - 1) * size, page * size), { link });
    }
    if (!state.mayWrite) return answer(403, { message: 'Forbidden' }, { 'x-ratelimit-remaining': '4000' });
    const { body } = JSON.parse(text);
    if (body.length > 65_536) return answer(422, {});
    if (line === `POST ${api.list}`) return answer(201, { id: state.add(body, 1) });
    const comment = state.comments.find(({ id }) => line === `${api.edit}${id}`);
    return comment ? answer(200, Object.assign(comment, { body })) : answer(404, {});
  });
  await new Promise<void>((resolve) => servers.push(server.listen(0, '127.0.0.1', resolve)));
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const environment = {
    ...{ GITHUB_API_URL: `${origin}/api`, GITHUB_REPOSITORY: 'o/r', GITHUB_TOKEN: 'secret', GITHUB_EVENT_PATH: join(folder, 'event.json') },
    ...{ CI_API_V4_URL: `${origin}/api`, CI_MERGE_REQUEST_PROJECT_ID: '3', CI_MERGE_REQUEST_IID: '7', DSYS_GITLAB_TOKEN: 'secret' },
  };
  /** Returns what was written to standard error. */
  const post = async (report: DiffReport, paths: string[] = [], overrides = {}): Promise<string> => {
    const said: string[] = [];
    await postComment({ complain: (text) => said.push(text) }, host, report, paths, { ...environment, ...overrides });
    return said.join('');
  };
  return Object.assign(state, { origin, post, writes: () => state.requests.filter((line) => !line.startsWith('GET')).length });
}

describe.each(['github', 'gitlab'] as const)('%s', (host) => {
  it('posts nothing without changes, then one comment, and keeps that up to date', async () => {
    const server = await mock(host);
    for (let at = 0; at < 230; at++) server.add(`comment ${at}`);
    expect(await server.post(reportOf())).toBe('');
    expect(server.writes()).toBe(0);
    for (const text of ['First', 'Second', 'Second']) expect(await server.post(reportOf(text))).toBe('');
    expect(server.writes()).toBe(2);
    expect(server.comments.slice(230)).toEqual([expect.objectContaining({ body: expect.stringContaining('- Second.') })]);
    await server.post(reportOf());
    expect(server.comments.slice(230)).toEqual([expect.objectContaining({ body: expect.stringContaining('no change') })]);
  });

  it('posts what was not compared only if the comparison is incomplete', async () => {
    const server = await mock(host);
    const report = { ...reportOf(), uncompared: [{ subject: '`compose.yaml`', fields: [] }] };
    await server.post(report);
    expect(server.writes()).toBe(0);
    await server.post({ ...report, isIncomplete: true });
    expect(server.writes()).toBe(1);
  });

  it("leaves alone somebody's copy of the comment, and the comment of a job for other paths", async () => {
    const server = await mock(host);
    await server.post(reportOf('Copied'));
    server.add(server.comments.pop()?.body ?? '');
    await server.post(reportOf('Mine'));
    await server.post(reportOf('Other'), ['charts']);
    expect(server.comments.map(({ body }) => /^- (\w+)/m.exec(body)?.[1])).toEqual(['Copied', 'Mine', 'Other']);
  });

  it('waits for a rate limit, unless that takes too long', async () => {
    const server = await mock(host);
    server.refusals.push([429, { 'retry-after': '0' }], [403, { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': '1' }]);
    expect(await server.post(reportOf('First'))).toBe('');
    server.refusals.push([429, { 'retry-after': '3600' }]);
    expect(await server.post(reportOf('Second'))).toContain('the rate limit is exceeded for another 3600 s');
    expect(server.writes()).toBe(1);
  });

  it('says what a token that may not write lacks, and never shows a token', async () => {
    const server = await mock(host);
    server.mayWrite = false;
    expect(await server.post(reportOf('First'))).toMatch(/status 403; the token needs .*(pull-requests: write|api)/);
    expect(await server.post(reportOf('First'), [], { GITHUB_TOKEN: 'sec\nret', DSYS_GITLAB_TOKEN: 'sec\nret' })).toMatch(
      /failed \(\w+\)\n$/,
    );
    expect(server.writes()).toBe(1);
  });

  it('has no default address, and follows no link or redirect to another origin', async () => {
    const [server, other] = [await mock(host), await mock(host)];
    expect(await server.post(reportOf('First'), [], { GITHUB_API_URL: undefined, CI_API_V4_URL: undefined })).toMatch(/_URL isn't set/);
    server.refusals.push([307, { location: `${other.origin}${apis[host].list}` }]);
    expect(await server.post(reportOf('First'))).toContain('must not get the token');
    for (let at = 0; at < 101; at++) server.add('text');
    server.nextOrigin = other.origin;
    expect(await server.post(reportOf('First'))).toContain('must not get the token');
    expect([other.requests, server.writes()]).toEqual([[], 0]);
  });

  it("keeps the user's text as text, within the size limit", async () => {
    const server = await mock(host);
    const many = Array.from({ length: 500 }, (_, at) => `${at} ${'語'.repeat(2_000)}`);
    expect(await server.post(reportOf('Reason: @team <img src=x> [a](b) -->\n/merge', ...many))).toBe('');
    const body = server.comments[0]?.body ?? '';
    expect(body).toContain('- Reason: @<!-- -->team &lt;img src=x&gt; \\[a\\](b) --&gt; /merge.');
    expect(body).toMatch(/\d+ more didn't fit here/);
    expect(Buffer.byteLength(body)).toBeLessThan(65_536);
  });
});
