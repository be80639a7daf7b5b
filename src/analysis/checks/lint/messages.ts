import type { Finding } from '../../../findings/finding.ts';
import type { ProtocolCode } from '../../../language/model/code.ts';
import { emptyHandler, removal } from './fixes.ts';
import { usesOf } from './uses.ts';

/**
 * DS4001: a message that is sent and has no handler.
 * DS4002: a message with a handler that nobody sends.
 * DS4003: a message that is neither sent nor handled.
 */
export function unmatchedMessages(protocol: ProtocolCode): Finding[] {
  const { sent, handledMessages } = usesOf(protocol);
  const findings: Finding[] = [];
  for (const message of protocol.messages) {
    const isSent = sent.has(message.name);
    const isHandled = handledMessages.has(message.name);
    const span = message.nameSpan;
    if (isSent && !isHandled) {
      findings.push({
        code: 'DS4001',
        severity: 'warning',
        span,
        message: `\`${message.name}\` is sent, but has no handler.`,
        why: 'Nodes drop messages that have no handler.',
        help: `Write \`on m: ${message.name} { … }\`, or don't send it.`,
        fixes: emptyHandler(protocol, null, `on m: ${message.name}`),
      });
    } else if (!isSent && isHandled) {
      findings.push({
        code: 'DS4002',
        severity: 'warning',
        span,
        message: `\`${message.name}\` has a handler, but is never sent.`,
        why: 'The handler never runs, so no test covers it. Often, a `send` was forgotten.',
        help: 'Send it, or remove the message and its handler.',
      });
    } else if (!isSent && !isHandled) {
      findings.push({
        code: 'DS4003',
        severity: 'hint',
        span,
        message: `\`${message.name}\` is neither sent nor handled.`,
        help: 'Remove the message, or send and handle it.',
        fixes: [removal(`Remove \`${message.name}\``, message.span)],
        tags: ['unnecessary'],
      });
    }
  }
  return findings;
}
