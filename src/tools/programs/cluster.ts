import { getOrInsert } from '../../base/get-or-insert.ts';
import { once } from '../../base/once.ts';
import type { Call } from '../../execution/simulator/clients/calls.ts';
import { Refusal } from '../../execution/simulator/clients/refusal.ts';
import type { DeploymentHost } from '../../execution/simulator/deployment-host.ts';
import { Category } from '../../execution/simulator/events/event-store.ts';
import { type Anomalies, ProgramFailure } from '../../execution/simulator/foreign-program.ts';
import { Flag } from '../../execution/simulator/node-status.ts';
import { EventKind } from '../../execution/simulator/trace/trace.ts';
import { callBytes } from '../../language/model/network/message-size.ts';
import { Clients, type OpenRequest } from './clients.ts';
import { services } from './services.ts';
import { type Answer, answerOf, excerpt, type Line, requestBody, requestType, typeOf } from './wire.ts';
import { workloadOf } from './workloads/index.ts';
import type { Exchange, Moment, Workload } from './workloads/workload.ts';

/** The members in this role provide Maelstrom's services, instead of running the program. */
const servicesRole = 'services';

/** The limit on messages and wake-ups in one simulated second. Naive gossip needs a few hundred for each node. */
const maxActivity = (nodes: number): number => 10_000 + 2_000 * nodes;

/** What the nodes of an external protocol share in one run: their addresses, and the requests of clients. */
export class Cluster {
  readonly serviceNodes: readonly number[];
  /** `n0`, `n1` and so on, by node. */
  readonly ids: ReadonlyMap<number, string>;
  private readonly nodes: ReadonlyMap<string, number>;
  private readonly clients = new Clients();
  private readonly deliveries = new WeakMap<Call, number>();
  private readonly workload = once((): Workload | null => workloadOf(this.host));
  private readonly exchanges: Exchange[] = [];
  private lastMoment = 0;
  private lastMessage = 0;
  private activity = { second: 0, total: 0, byType: new Map<string | null, number>() };

  constructor(readonly host: DeploymentHost) {
    const { members, roles } = host.deployment;
    this.serviceNodes = roles.find(({ name }) => name === servicesRole)?.nodes ?? [];
    this.ids = new Map(members.filter((node) => !this.serviceNodes.includes(node)).map((node, at) => [node, `n${at}`]));
    const offered = this.serviceNodes.slice(0, 1).flatMap((node) => [...services.keys()].map((name) => [name, node] as const));
    this.nodes = new Map([...[...this.ids].map(([node, id]) => [id, node] as const), ...offered]);
  }

  /** The line that tells a node of a call. Null for a copy that the network has made, since clients use connections. */
  request(node: number, call: Call): string | null {
    const delivered = (this.deliveries.get(call) ?? 0) + 1;
    if (delivered > call.attempts) return null;
    this.deliveries.set(call, delivered);
    const { program } = this.host;
    const open: OpenRequest = { call, attempt: call.message };
    const client = this.clients.open(node, open);
    const plain = requestBody(this.typeOfCall(call), this.operationOf(call), program.fieldsOfOperation(call.operation, call.fields));
    const body = this.workload()?.request(plain, call, node) ?? plain;
    if (this.workload()) {
      open.exchange = { call, node, client: client.name, request: body, start: this.moment(), end: null, reply: null, isRefused: false };
      this.exchanges.push(open.exchange);
    }
    return JSON.stringify({ src: client.name, dest: this.ids.get(node), body: { ...body, msg_id: client.lastId } });
  }

  anomalies(): Anomalies | null {
    return this.exchanges.length === 0 ? null : (this.workload()?.judge(this.exchanges) ?? null);
  }

  /** Maelstrom's network numbers the messages that it delivers. */
  withId(line: string): string {
    return line.replace('{', `{"id":${this.lastMessage++},`);
  }

  send(node: number, line: Line): void {
    const { host } = this;
    if (host.kernel.status.has(node, Flag.byzantine)) throw new ProgramFailure('unsupported', "a program can't be made Byzantine");
    host.kernel.digest.addText(line.text);
    this.count(typeOf(line));
    const target = this.nodes.get(line.dest);
    if (target !== undefined) host.send(node, target, 0, line);
    else if (/^c\d+$/.test(line.dest)) this.answer(node, line);
    else throw new ProgramFailure('protocol', `the program sent \`${typeOf(line)}\` to ${this.unknown(line.dest)}`);
  }

  log(node: number, text: string): void {
    this.host.kernel.recorder?.note(EventKind.emit, node, 'log', text);
  }

  /** Counts a message of this type, or a wake-up by a timer. */
  count(type: string | null): void {
    const second = Math.floor(this.host.kernel.now / 1e9);
    if (second !== this.activity.second) this.activity = { second, total: 0, byType: new Map() };
    const { byType } = this.activity;
    byType.set(type, getOrInsert(byType, type, () => 0) + 1);
    const limit = maxActivity(this.ids.size);
    if (++this.activity.total <= limit) return;
    const [most] = [...byType].reduce((best, next) => (next[1] > best[1] ? next : best));
    const what = most === null ? `woke up more than ${limit} times` : `sent more than ${limit} messages, mostly \`${most}\`,`;
    throw new ProgramFailure('floods', `the program ${what} within one second`);
  }

  private answer(node: number, line: Line): void {
    const client = this.clients.named(line.dest);
    const answered = line.body.in_reply_to;
    // A client ignores further answers to its earlier requests.
    if (!client?.open || (typeof answered === 'number' && answered >= 1 && answered < client.lastId)) return;
    if (answered !== client.lastId)
      throw new ProgramFailure('protocol', `the program answered a client with a wrong \`in_reply_to\`: ${excerpt(line.text)}`);
    const { host } = this;
    const { call, attempt, exchange } = client.open;
    this.clients.close(client);
    const operation = this.operationOf(call);
    const given = answerOf(this.typeOfCall(call), operation, line, this.resultFieldOf(call));
    const answer = exchange ? this.recorded(exchange, given, line) : given;
    if (answer.kind === 'result') {
      host.replyCall(node, call, operation.result.kind === 'Unit' ? null : host.program.fromValue(answer.value, operation.result));
      return;
    }
    host.kernel.recorder?.note(EventKind.emit, node, 'error', `${operation.name}: code ${line.body.code}, ${line.body.text ?? 'no text'}`);
    if (answer.kind === 'refused')
      host.kernel.network.send(Category.answer, host.index, node, call.client, call.operation, new Refusal(call, attempt), callBytes(0));
  }

  /** In a workload, no error stands for a result. */
  private recorded(exchange: Exchange, answer: Answer, { body }: Line): Answer {
    if (answer.kind === 'unknown') return answer;
    exchange.end = this.moment();
    exchange.isRefused = body.type === 'error';
    if (exchange.isRefused) return { kind: 'refused' };
    this.workload()?.accept(exchange, body);
    exchange.reply = body;
    return answer;
  }

  private moment(): Moment {
    return { time: this.host.kernel.now, rank: this.lastMoment++ };
  }

  private unknown(dest: string): string {
    return services.has(dest)
      ? `\`${dest}\`, but its protocol has no \`role ${servicesRole}\``
      : `\`${excerpt(dest)}\`, which doesn't exist`;
  }

  /** The comment of an operation can say "Its result is the field `name`." */
  private resultFieldOf(call: Call): string | undefined {
    return /Its result is the field `([^`]+)`\./.exec(this.commentOf(call))?.[1];
  }

  /** It can also say "Its request is `type`." */
  private typeOfCall(call: Call): string {
    return /Its request is `([^`]+)`\./.exec(this.commentOf(call))?.[1] ?? requestType(this.operationOf(call));
  }

  private commentOf(call: Call): string {
    const { kernel, deployment } = this.host;
    const { name } = this.operationOf(call);
    const declared = kernel.system.protocols[deployment.protocol]?.operations.find((each) => each.name === name);
    return declared?.documentation ?? '';
  }

  private operationOf({ operation }: Call): DeploymentHost['program']['operations'][number] {
    return this.host.program.operations[operation] as DeploymentHost['program']['operations'][number];
  }
}
