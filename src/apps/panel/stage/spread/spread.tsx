import type { VNode } from 'preact';
import type { PictureProps } from '../picture.ts';

export function Spread(_props: PictureProps): VNode {
  return <div />;
}
