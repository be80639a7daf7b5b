// Which pictures suit a film, and which of them explains its headline best.

import { hasCards, type PictureName } from '../../../output/diagram/pictures.ts';
import { rankCopies } from './copies/rank.ts';
import { rankDecisions } from './decisions/rank.ts';
import { type Footage, isAboutLinks, type Rank } from './figure/footage.ts';
import { addLoadPicture } from './load/choice.ts';
import { rankMembers } from './members/rank.ts';
import { isCrowded, isGroupedByZone } from './network/shape.ts';
import { addRobustnessPicture } from './robustness/choice.ts';
import { rankServed } from './served/rank.ts';
import { rankSpread } from './spread/rank.ts';
import { rankWorkers } from './workers/pool.ts';

/** The first that leads wins. */
const rules: readonly (readonly [PictureName, (film: Footage) => Rank])[] = [
  ['Network', rankNetwork],
  ['Members', rankMembers],
  ['Decisions', rankDecisions],
  ['Workers', rankWorkers],
  ['Spread', rankSpread],
  ['Served', rankServed],
  ['Parts', rankCopies],
];

/** With more nodes, nobody can follow single messages. */
const maxWatchedNodes = 48;

/** The best first. */
export function listPictures(film: Footage): PictureName[] {
  // The picture of a harm also shows that an edit has fixed it.
  const fixed = film.account.explanation?.trigger.run?.isHarmless && film.previous;
  const ranked = rules.map(([name, rule]) => {
    const rank = rule(film);
    return { name, rank: rank && fixed && rule(fixed) === 'leads' ? 'leads' : rank };
  });
  const list = (wanted: Rank): PictureName[] => ranked.flatMap(({ name, rank }) => (rank === wanted ? name : []));
  const withLoads = addLoadPicture(listGeneral(film), film.run, film.system);
  const general = addRobustnessPicture(withLoads, film.account, film.system);
  return [...new Set([...list('leads'), ...general, ...list('follows')])];
}

/** The author of a protocol wants to see its messages, unless decisions differ. */
function rankNetwork(film: Footage): Rank {
  const { topology, isPredicted } = film;
  if (topology.nodes.length === 0 || (isPredicted && isCrowded(topology))) return null;
  if (film.account.explanation?.layerHistory) return 'leads';
  const isWatched = !isPredicted && topology.runsOwnProtocol && topology.nodes.length <= maxWatchedNodes;
  return isWatched && rankDecisions(film) !== 'leads' ? 'leads' : 'follows';
}

/** For a headline that chooses no picture. */
function listGeneral(film: Footage): PictureName[] {
  const { topology, run } = film;
  const boxes = run.playback?.diagram.boxes ?? [];
  const ofComponents: PictureName[] = run.playback && hasCards(run.playback.diagram) ? ['Services'] : [];
  if (topology.nodes.length === 0) return run.playback ? ['Services'] : ['Members'];
  const hasShape =
    !isCrowded(topology) && ((topology.links.length > 0 && !isGroupedByZone(topology)) || isAboutLinks(film) || film.pointers !== null);
  const ofNodes: PictureName[] = hasShape ? ['Network', 'Members'] : ['Members'];
  // A service that only stands for one protocol, as the probe of a replay does, adds nothing to its nodes.
  const [first, second, ...others] = boxes.toSorted((a, b) => Number(b.isService) - Number(a.isService));
  const isThin = first?.nodes.length === 0 && second?.isService === false && second.nodes.length > 0 && others.length === 0;
  const isOfServices = boxes.some(({ isService }) => isService) && !isThin && !isAboutLinks(film);
  return isOfServices ? [...ofComponents, ...ofNodes] : [...ofNodes, ...ofComponents];
}
