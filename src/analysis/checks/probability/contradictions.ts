import { formatDuration, formatRatio } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { SystemUnderCheck } from '../system-check.ts';

/** The relative difference between two downtimes that is put down to rounding. */
const rounding = 0.05;

/**
 * DS3503: a zone's or a group's `availability` contradicts its `mtbf` and `mttr`.
 * DS3504: a zone or a group has only one of `mtbf` and `mttr`, which doesn't determine an availability.
 */
export function uptimeAttributes({ code, system }: SystemUnderCheck): Finding[] {
  const places = [...code.zones, ...code.domains];
  const declarations = [
    ...system.zones.map((zone) => ({ owner: zone.name, declared: zone, among: places, counts: 'it counts' })),
    ...system.groups.map(({ name, attributes }) => ({ owner: name, declared: attributes, among: code.groups, counts: 'its nodes count' })),
  ];
  return declarations.flatMap(({ owner, declared: { availability, mtbf, mttr }, among, counts }): Finding[] => {
    const attribute = (name: string) => among.find((each) => each.name === owner)?.attributes.find((one) => one.name === name);
    if (availability === null) {
      const alone = mtbf !== null && mttr === null ? attribute('mtbf') : mtbf === null && mttr !== null ? attribute('mttr') : undefined;
      // An attribute that is present but invalid is reported elsewhere.
      if (alone === undefined || (attribute('mtbf') && attribute('mttr'))) return [];
      const missing = alone.name === 'mtbf' ? 'mttr' : 'mtbf';
      return [
        {
          code: 'DS3504',
          severity: 'hint',
          span: alone.span,
          message: `\`${owner}\` has \`${alone.name}\` but no \`${missing}\`, so ${counts} as never failing.`,
          why: 'The availability is MTBF / (MTBF + MTTR), which takes both values.',
          help: `Add \`${missing}\`, or use \`availability\` instead of both.`,
        },
      ];
    }
    const said = attribute('availability');
    if (mtbf === null || mttr === null || said === undefined) return [];
    const up = mtbf / (mtbf + mttr);
    const gap = Math.abs(availability - up);
    if (gap <= rounding * Math.max(1 - availability, 1 - up)) return [];
    return [
      {
        code: 'DS3503',
        severity: 'warning',
        span: said.span,
        message: `\`${owner}\` has two availabilities: ${formatRatio(availability)} by \`availability\`, ${formatRatio(up)} by \`mtbf\` and \`mttr\`.`,
        why: `MTBF / (MTBF + MTTR) is ${formatDuration(mtbf)} / (${formatDuration(mtbf)} + ${formatDuration(mttr)}). \`availability\` takes precedence, so \`mttr\` has no effect, and \`mtbf\` only says how often failovers happen.`,
        help: 'Remove one of them, or make them agree.',
        labels: (['mtbf', 'mttr'] as const).flatMap((name) => {
          const span = attribute(name)?.span;
          return span === undefined ? [] : [{ span, message: name === 'mttr' ? 'has no effect' : 'counts only for failovers' }];
        }),
        numbers: { availability, mtbf, mttr, by_mtbf_and_mttr: up },
      },
    ];
  });
}
