/* Finds host names in settings. A word only counts where it looks like an address, because names also occur as users and paths. */

export interface Address {
  readonly host: string;
  /** The line of the value that has it. */
  readonly line: string;
  /** Whether it can hardly be anything but a host name, even if nothing in the input has that name. */
  readonly isCertain: boolean;
  /** Whether it is one in a list of servers. */
  readonly isListed: boolean;
  readonly isTelemetry: boolean;
}

const addressKey = /(host(name)?|addr(ess(es)?)?|ur[li]|endpoint|server|broker|upstream|backend|node|seed|dsn|connect)s?(_\d+)?$/i;
/** These name callers, the workload itself, or nothing that is called. */
const otherKey = /no.?proxy|non.?proxy|cors|origins?\b|allow|trusted|advertise|redirect|(password|passwd|secret|token)$/i;
const telemetryKey = /otel|otlp|jaeger|zipkin|tracing|statsd|metrics|sentry/i;
const maxLine = 4000;

export function addressesIn(key: string, value: string): readonly Address[] {
  if (otherKey.test(key)) return [];
  const lines = value.trim().split('\n');
  return lines.flatMap((line) => {
    const code = line.slice(0, maxLine).replace(/(^|\s)(#|\/\/).*/, '');
    const ownKey = /^[\s"-]*([\w.-]+)"?(?:\s*=|:\s)/.exec(code)?.[1] ?? '';
    if (otherKey.test(ownKey)) return [];
    const isTelemetry = telemetryKey.test(`${key} ${ownKey}`);
    return hostsIn(code, lines.length === 1 && addressKey.test(key)).map((found) => ({ ...found, line: line.trim(), isTelemetry }));
  });
}

function hostsIn(line: string, hasAddressKey: boolean): readonly Pick<Address, 'host' | 'isCertain' | 'isListed'>[] {
  // Without users and passwords, which can look like a host and its port.
  const text = line
    .replace(/\/\/(?:(?!:\/\/)\S)*@/g, '//')
    .replace(/(?<![^\s,=])[^\s,=]*@/g, '@')
    .replace(/(password|pwd)=[^\s;]*/gi, '');
  // An `@` after the start of a path leaves open where the password ends, and so does a line that was cut off.
  const isAmbiguous = /:\/\/[^\s/?#]*[/?#](?:(?!:\/\/)\S)*@/.test(line) || line.length >= maxLine;
  const isListed = /^[^\s=]+,[^\s=]+$/.test(text);
  const isBare = hasAddressKey && /^[\w.,: -]+$/.test(text);
  return [...text.matchAll(/(?<![\w.${-])[a-z][\w.-]*/gi)].flatMap(({ 0: word, index }) => {
    const [before, after] = [text.slice(Math.max(0, index - 60), index), text.slice(index + word.length)];
    const isInUrl = before.endsWith('://') && !/(file|unix|sqlite3?|s3a?|gs):\/\/$/.test(before);
    if (/^(:\/\/|[=$({])/.test(after) || (before.endsWith('/') && !isInUrl && !before.endsWith('dns:///'))) return [];
    const ownKey = /([\w-]+)["']?(?:\s*[=:]\s*|\s+)["'[]*$/.exec(before)?.[1] ?? '';
    if (/image$/i.test(ownKey)) return [];
    const hasPort = /^:\d{2,5}(?![\w.-])/.test(after);
    const isCertain = isInUrl || /\.svc\b/.test(word) || (isBare && hasPort);
    const counts = isCertain || hasPort || isBare || before.endsWith('@') || addressKey.test(ownKey) || /\s-h\s+$/.test(before);
    return counts ? [{ host: word.toLowerCase().replace(/\.$/, ''), isCertain: isCertain && !isAmbiguous, isListed }] : [];
  });
}
