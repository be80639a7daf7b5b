/** The anchor of a page's title, as GitHub writes it in links. */
export function anchorOf(page) {
  const [, title] = /^# (.*)/.exec(page);
  return title
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
}
