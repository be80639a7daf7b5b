/* Inventories also list links and devices that are planned or switched off. */

type Statuses = ReadonlyMap<string, boolean>;

function listStatuses(working: string, idle: string): Statuses {
  return new Map([...working.split(' ').map((word) => [word, true] as const), ...idle.split(' ').map((word) => [word, false] as const)]);
}

const ofStatus = listStatuses(
  'active up connected enabled online live operational in_service production ok',
  'inactive down admin_down disconnected disabled offline failed out_of_service shutdown planned proposed staged under_construction decommissioning decommissioned retired',
);
const [yes, no] = ['true yes 1', 'false no 0'];

const statusKeys = ['status', 'state'].flatMap((word) => [word, `link${word}`, `link_${word}`, `admin_${word}`, `oper_${word}`]);

/** By the key of a field and then by that of its value, whether a link or node is in service. */
export const statusFields: ReadonlyMap<string, Statuses> = new Map([
  ...statusKeys.map((key) => [key, ofStatus] as const),
  ['enabled', listStatuses(yes, no)],
  ['active', listStatuses(yes, no)],
  ['disabled', listStatuses(no, yes)],
]);
