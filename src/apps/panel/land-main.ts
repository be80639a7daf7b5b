/*! Made with Natural Earth, whose maps are in the public domain. */
// The entry point of land.js, which only a network with coordinates loads.

import { geoMercator, geoPath } from 'd3-geo';
import { feature } from 'topojson-client';
import atlas from 'world-atlas/land-50m.json';

const land = feature(atlas as unknown as Parameters<typeof feature>[0], 'land');

globalThis.traceLand = (meridian, scale, { x, y }, { width, height }) => {
  const projection = geoMercator().rotate([-meridian, 0]).scale(scale).translate([x, y]);
  return (
    geoPath(
      projection.clipExtent([
        [0, 0],
        [width, height],
      ]),
    ).digits(1)(land) ?? ''
  );
};
