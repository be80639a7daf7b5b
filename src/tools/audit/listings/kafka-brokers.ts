import { errorAt, incomplete, type Line, machineOf } from './listing.ts';

/* Reads the brokers' addresses and racks from the output of Kafka's other tools. */

export interface Broker {
  readonly line: Line;
  readonly machine?: string | undefined;
  readonly rack?: string | undefined;
  readonly isFenced?: boolean;
}

export interface Brokers {
  readonly byId: ReadonlyMap<number, Broker>;
  /** Whether a tool has listed all brokers that are up. `kafka-configs` can be asked about just one. */
  readonly isComplete: boolean;
}

const apiVersions = /^(\S+:\d+) \(id: (\d+) rack: (.*?)(?: isFenced: (true|false))?\)(?: ->.*)?$/;
const endpointsHeader = /^ID\s+HOST\s+PORT\s+RACK\s+STATE\b/;
const configsHeader = /^(?:All|Dynamic) configs for broker (\d+) are:/;

export const brokersPattern =
  /\S{1,300}:\d+ \(id: \d+ rack: |ID\s+HOST\s+PORT\s+RACK\s+STATE\b|(?:All|Dynamic) configs for broker \d+ are:/;

export function brokersOf(files: readonly (readonly Line[])[]): Brokers {
  const byId = new Map<number, Broker>();
  let isComplete = false;
  const add = (id: number, broker: Broker): void => {
    const known = byId.get(id);
    for (const key of ['machine', 'rack'] as const) {
      if (known?.[key] === undefined || broker[key] === undefined || known[key] === broker[key]) continue;
      throw errorAt(
        broker.line,
        `broker ${id} has the ${key}s \`${known[key]}\` and \`${broker[key]}\`; audit one Kafka cluster at a time`,
      );
    }
    byId.set(id, { ...broker, ...known, machine: known?.machine ?? broker.machine, rack: known?.rack ?? broker.rack });
  };
  for (const lines of files) {
    let isInTable = false;
    let configured: { readonly id: number; readonly line: Line } | undefined;
    for (const line of lines) {
      const { text } = line;
      const configuredId = configsHeader.exec(text)?.[1];
      if (/^\S+:\d+ \(id: \d/.test(text)) {
        const [, address = '', id, rack, fenced] = apiVersions.exec(text) ?? [];
        if (id === undefined) throw incomplete(line, "this broker's line");
        add(Number(id), { line, machine: machineOf(address), rack: rackOf(rack), isFenced: fenced === 'true' });
        isComplete = true;
      } else if (isInTable && /^\d+(\s|$)/.test(text)) {
        const [, id, host = '', rack, state] = /^(\d+)\s+(\S+)\s+\d+\s+(\S.*?)\s+((?:un)?fenced)\b/.exec(text) ?? [];
        if (id === undefined) throw incomplete(line, "this broker's line");
        add(Number(id), { line, machine: machineOf(host), rack: rackOf(rack), isFenced: state === 'fenced' });
        isComplete = true;
      } else if (configuredId !== undefined) {
        configured = { id: Number(configuredId), line };
        add(configured.id, { line });
      } else if (configured && text.startsWith('broker.rack=')) {
        const rack = /^broker\.rack=(.*?) sensitive=/.exec(text)?.[1];
        if (rack === undefined) throw incomplete(line, 'this setting');
        add(configured.id, { line, rack: rackOf(rack) });
      } else isInTable = endpointsHeader.test(text);
    }
  }
  return { byId, isComplete };
}

function rackOf(printed: string | undefined): string | undefined {
  return printed === 'null' || printed === '' ? undefined : printed;
}
