import { InputError, type InputFile, type Reader, type Reading } from '../reader.ts';
import { cassandraListing } from './cassandra.ts';
import { etcdListing } from './etcd.ts';
import { kafkaListing } from './kafka.ts';
import { colorCodes, hostAssumption, type Listing, loopbackDoubts } from './listing.ts';
import { mongoListing } from './mongodb.ts';
import { redisListing } from './redis.ts';

const listings: readonly Listing[] = [kafkaListing, redisListing, cassandraListing, mongoListing, etcdListing];

/** A manifest can quote a listing, for example in a ConfigMap. */
const manifest = /\bapiVersion"?:|^[ -]*kind: /m;

export const listingReader: Reader = {
  format: `the output of ${listings.map(({ command }) => `\`${command}\``).join(', ')}`,
  detects: (file) => !manifest.test(file.text) && listings.some((listing) => holds(file, listing)),
  read(files) {
    const readings = listings.flatMap((listing) => {
      const [first, ...others] = files.filter((file) => holds(file, listing));
      if (!first) return [];
      return listing.isShared ? [readingOf(listing, [first, ...others])] : [first, ...others].map((file) => readingOf(listing, [file]));
    });
    const clusters = readings.flatMap((reading) => reading.clusters);
    return {
      clusters: clusters.map((cluster) => ({
        ...cluster,
        doubts: [...(cluster.doubts ?? []), ...loopbackDoubts(cluster)],
        isReadOnly: true,
        details: { members: cluster.members.map(({ name }) => name).sort(), ...cluster.details },
      })),
      statements: [...readings.flatMap(({ statements = [] }) => statements), ...clusters.flatMap(hostAssumption)],
      errors: readings.flatMap(({ errors = [] }) => errors),
    };
  },
};

function holds({ text }: InputFile, listing: Listing): boolean {
  return listing.isIn(text.replace(colorCodes, ''));
}

/** An error in one listing doesn't keep the others from being checked. */
function readingOf(listing: Listing, files: readonly [InputFile, ...InputFile[]]): Reading {
  try {
    return listing.read(files);
  } catch (error) {
    if (error instanceof InputError) return { clusters: [], errors: [error] };
    throw error;
  }
}
