import { TableError } from '../../base/csv.ts';
import { formatCount } from '../../base/units.ts';
import { readBesuGenesis, refuseBesuInput } from './besu-genesis.ts';
import { readCometManifest } from './comet-manifest.ts';
import { readCosmosGenesis } from './cosmos-genesis.ts';
import { explainForeignFormat } from './foreign-formats.ts';
import { Json } from './json.ts';
import { readParticipants } from './kurtosis.ts';
import { ImportError } from './network.ts';
import { isStakingAnswer, readStakingAnswer } from './staking-query.ts';
import { quoted, type Validator, type ValidatorPage } from './validator.ts';
import { readValidatorTable } from './validator-table.ts';

/**
 * Reads a genesis file, an answer of the staking query or of CometBFT's `/validators` (`Validators` in its `rpc/core/consensus.go`),
 * the file that starts a testnet, or a CSV file.
 */
export function readValidators(text: string): ValidatorPage {
  if (/^[ \t]*\[node\.[\w"'-]/m.test(text)) return readCometManifest(Json.parseToml(text));
  if (/^participants(_matrix)?:\s*(#.*\s*)*([-[{]|\w+:)/m.test(text)) return readParticipants(Json.parseYaml(text));
  try {
    return /^\s*[{[]/.test(text) ? readDocument(Json.parse(text, '', { isDiscreet: true })) : readValidatorTable(text);
  } catch (error) {
    const refusal = (error instanceof ImportError || error instanceof TableError) && explainForeignFormat(text);
    throw refusal ? new ImportError(refusal) : error;
  }
}

function readDocument(whole: Json): ValidatorPage {
  refuseBesuInput(whole);
  const document = unwrap(unwrap(whole, 'result'), 'genesis');
  if (!document.field('config').isMissing) return readBesuGenesis(document);
  if (isStakingAnswer(document)) return readStakingAnswer(document);
  const isGenesis = document.field('block_height').isMissing && !document.field('chain_id', 'app_state').isMissing;
  return isGenesis ? readCosmosGenesis(document) : rpcPage(document);
}

function unwrap(json: Json, name: string): Json {
  return json.field(name).isMissing ? json : json.field(name);
}

/** Joins the pages of one set, the largest stake first. A part of a set would give wrong shares, so it is refused. */
export function wholeSet(pages: readonly ValidatorPage[]): Validator[] {
  const isGenesis = pages.some(({ chain }) => chain !== undefined);
  if (isGenesis && pages.length > 1)
    throw new ImportError('a genesis file, a testnet or a staking query has all validators; import it alone');
  if (new Set(pages.map(({ height }) => height === undefined)).size > 1)
    throw new ImportError('give either JSON pages or CSV files, not both');
  const heights = [...new Set(pages.map(({ height }) => height))];
  if (heights.length > 1) throw new ImportError(`the pages are of different blocks; fetch them all with \`height=${heights[0]}\``);
  const all = pages.flatMap(({ validators }) => validators);
  const seen = new Set<string>();
  // In a genesis file, names needn't be unique.
  for (const { name } of isGenesis ? [] : all) {
    if (name !== '' && seen.has(name)) throw new ImportError(`the validator ${quoted(name)} is listed twice`);
    seen.add(name);
  }
  const total = pages[0]?.total ?? all.length;
  if (all.length !== total) {
    const help = `fetch \`/validators?height=${heights[0]}&per_page=100&page=N\` for each N up to ${Math.ceil(total / 100)}, and import the pages together`;
    throw new ImportError(`it has ${formatCount(all.length)} of ${formatCount(total)} validators; ${help}`);
  }
  const voting = all.filter(({ stake }) => stake > 0).sort((a, b) => b.stake - a.stake);
  if (voting.length === 0) throw new ImportError('no validator has any stake');
  return voting;
}

function rpcPage(page: Json): ValidatorPage {
  const validators = page
    .field('validators')
    .list()
    .map(
      (each): Validator => ({ name: each.field('address').string(), stake: each.field('voting_power').wholeNumber(), domains: new Map() }),
    );
  return { validators, total: page.field('total').wholeNumber(), height: page.field('block_height').wholeNumber() };
}
