// The target of `#open-block` in package.json.
export { openBlock } from '../../stored/campaign/open-block-web.ts';
