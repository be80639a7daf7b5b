import { WeakMemo } from '../../base/memo.ts';
import type { Span } from '../../base/source.ts';
import type { Finding } from '../../findings/finding.ts';
import type { Expression, ProtocolCode } from './code.ts';
import { holdsCode, NumberOrigins, type Origin, type Unit, walkUnit } from './number-origins.ts';
import { protocolIndexOf } from './product.ts';
import { findPlainShares, listShareUses } from './shares.ts';
import type { RunCode, SystemCode } from './system-code.ts';
import { someExpression } from './walk.ts';

/*
 * A percentage is a Real, and so is a weight. Which of the two a threshold is depends on how it is written, and for a parameter that is
 * known only once the `run` lines are. Later stages read the decision from `isShare`.
 */

const thresholdUses = new WeakMemo<Unit, readonly Expression[]>();
const comparisons: ReadonlySet<string> = new Set(['<', '<=', '>', '>=', '==', '!=']);

/**
 * Sets `isShare` on each `weighted` whose threshold is a percentage. Reports the percentages that stand for counts or weights, and the
 * plain numbers that stand for shares.
 * @param shares the values of the system's attributes and goals that are shares.
 */
export function resolvePercentages(code: SystemCode, report: (finding: Finding) => void, shares: readonly Expression[] = []): SystemCode {
  return new PercentageResolver(code, report).resolve(shares);
}

class PercentageResolver {
  private readonly ofSystem: NumberOrigins;
  private readonly ofProtocols: ReadonlyMap<ProtocolCode, NumberOrigins>;
  private readonly weights: readonly Expression[];

  constructor(
    private readonly code: SystemCode,
    private readonly report: (finding: Finding) => void,
  ) {
    this.ofSystem = new NumberOrigins(code, () => ['number']);
    this.ofProtocols = new Map(
      code.protocols.map((protocol) => [protocol, new NumberOrigins(protocol, (use) => this.traceName(protocol, use))]),
    );
    this.weights = code.groups
      .flatMap(({ attributes }) => attributes.filter(({ name }) => name === 'weight' || name === 'stake'))
      .flatMap(({ value }) => (value.kind === 'list' ? value.items : [value]));
  }

  resolve(shares: readonly Expression[]): SystemCode {
    const { code } = this;
    this.checkWeights();
    this.checkShares([...shares, ...listShareUses(code)], this.ofSystem, code.nameSpan);
    const protocols = [...this.ofProtocols].map(([protocol, origins]) => {
      this.checkShares(listShareUses(protocol), origins, (this.listRuns(protocol)[0] ?? code).nameSpan);
      const isInFile = protocol.uri === code.uri && !protocol.product;
      return this.resolveUnit(protocol, origins, isInFile ? undefined : (this.listRuns(protocol)[0] ?? code).nameSpan);
    });
    const adversaries = code.adversaries.map((adversary) => {
      const protocols = [...this.ofProtocols].filter(([{ name }]) => name === adversary.protocol);
      const origins = new NumberOrigins(adversary, (use) => protocols.flatMap(([, outer]) => outer.trace(use)));
      return this.resolveUnit(adversary, origins, code.nameSpan);
    });
    return { ...this.resolveUnit(code, this.ofSystem), protocols, adversaries };
  }

  private checkShares(uses: readonly Expression[], origins: NumberOrigins, place: Span): void {
    for (const finding of findPlainShares(uses, origins, this.code.uri, place)) this.report(finding);
  }

  private listRuns(protocol: ProtocolCode): RunCode[] {
    const { runs, protocols } = this.code;
    return runs.filter((run) => protocols[protocolIndexOf(run, protocols)] === protocol);
  }

  /** The origins of a parameter in all deployments of its protocol. `log.share` belongs to a used protocol. */
  private traceName(protocol: ProtocolCode, use: Expression): readonly Origin[] {
    if (use.kind !== 'parameter') return ['number'];
    const [prefix, inner] = use.name.split('.');
    const used = protocol.uses.find(({ name }) => name === prefix);
    if (used && inner) {
      const providers = [...this.ofProtocols].filter(([{ name }]) => name === used.protocol);
      return providers.flatMap(([, origins]) => origins.trace({ ...use, name: inner }));
    }
    const otherwise = protocol.parameters.find(({ name }) => name === use.name)?.value;
    return this.listRuns(protocol).flatMap((run) => {
      const given = run.arguments.find(({ name }) => name === use.name);
      if (given) return this.ofSystem.trace(given.value);
      return (otherwise && this.ofProtocols.get(protocol)?.trace(otherwise)) ?? [];
    });
  }

  /** @param place is where to report, for code that may be in another file. */
  private resolveUnit<Code extends Unit>(unit: Code, origins: NumberOrigins, place?: Span): Code {
    const shares = new Set<object>();
    for (const part of thresholdUses.get(unit, () => listThresholdUses(unit))) {
      if (part.kind === 'binary') {
        this.checkComparison(part.left, part.right, origins, place ?? part.span);
        this.checkComparison(part.right, part.left, origins, place ?? part.span);
      }
      const threshold = part.kind === 'intrinsic' ? part.arguments[1] : undefined;
      if (threshold && this.isShare(origins.trace(threshold), place ?? threshold.span)) shares.add(part);
    }
    return shares.size > 0 ? markShares(unit, shares) : unit;
  }

  private isShare(origins: readonly Origin[], span: Span): boolean {
    const isPercentage = origins.includes('percentage');
    if (isPercentage && origins.some((origin) => origin !== 'percentage')) {
      this.report({
        code: 'DS1003',
        severity: 'error',
        span,
        message: 'this threshold can be a percentage or a weight',
        why: 'In `weighted`, a percentage is a share of the total weight, and any other number is a weight.',
        help: 'Write all of its values with `%`, in every `run` and `vary`, or none of them.',
      });
    } else if (origins.includes('fraction') && this.weights.every(isWhole)) {
      this.report({
        code: 'DS1003',
        severity: 'warning',
        span,
        message: 'this threshold is a weight of less than 1, so one node is enough',
        why: 'Only a percentage is a share of the total weight.',
        help: 'Write a share with `%`, as in `threshold: 80%`. If one node is enough, write `threshold: 1`.',
      });
    }
    return isPercentage;
  }

  private checkComparison(amount: Expression, limit: Expression, origins: NumberOrigins, span: Span): void {
    if (amount.kind === 'literal' || limit.type.kind !== 'Real') return;
    const isCount = (amount.kind === 'convert' ? amount.value : amount).type.kind === 'Int';
    const isWeight = amount.kind === 'intrinsic' && amount.name === 'weight' && this.weights.every(isWhole);
    if (!(isCount || isWeight) || !origins.trace(limit).includes('percentage')) return;
    this.report({
      code: 'DS1003',
      severity: 'error',
      span,
      message: `this compares a ${isCount ? 'count' : 'weight'} with a percentage`,
      why: 'Nothing says what it is a percentage of, so `80%` would be the number 0.8.',
      help: `Multiply the percentage by the total, as in \`80% * ${isCount ? 'n' : 'weight(members)'}\`.`,
    });
  }

  private checkWeights(): void {
    const share = this.weights.find((weight) => this.ofSystem.trace(weight).includes('percentage'));
    if (!share || !this.weights.some((weight) => isWhole(weight) && weight.kind === 'literal' && Number(weight.value) >= 1)) return;
    this.report({
      code: 'DS1003',
      severity: 'warning',
      span: share.span,
      message: 'this weight is a percentage, but others are whole numbers',
      why: 'Weights are added as they are written, so `40%` is a weight of 0.4.',
      help: 'Write all weights with `%`, or none of them.',
    });
  }
}

/** The comparisons and the calls of `weighted`. */
function listThresholdUses(unit: Unit): Expression[] {
  const uses: Expression[] = [];
  walkUnit(unit, (part) => {
    if (part.kind === 'binary' && comparisons.has(part.operator)) uses.push(part);
    if (part.kind === 'intrinsic' && part.name === 'weighted') uses.push(part);
  });
  return uses;
}

/** Whether a weight, or a list of them, is certain to have no fractions. */
function isWhole(weight: Expression): boolean {
  if (weight.kind === 'literal') return Number.isInteger(weight.value) && !weight.hasPercentSign;
  const value = weight.kind === 'convert' ? weight.value : weight;
  return !someExpression(value, ({ type }) => ('of' in type ? type.of : type).kind === 'Real');
}

/** Unchanged parts keep their identity, and with it their cached analyses. */
function markShares<Code extends object>(code: Code, shares: ReadonlySet<object>): Code {
  let copy: Code | undefined = shares.has(code) ? { ...code, isShare: true } : undefined;
  for (const [key, part] of Object.entries(code)) {
    const marked: unknown = holdsCode(key, part) ? markShares(part, shares) : part;
    if (Object.is(marked, part)) continue;
    copy ??= (Array.isArray(code) ? [...code] : { ...code }) as Code;
    Object.assign(copy, { [key]: marked });
  }
  return copy ?? code;
}
