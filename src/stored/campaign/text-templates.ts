/*
 * The texts of different runs differ mostly in their numbers, as in `{"sent":555,"lost":28}` or `p50 = 47.57ms`. A text
 * is therefore stored as a template (its form), which many runs share, and the digits that fill it. The encoding is
 * lossless.
 */

/** The placeholder for digits in a form. It can't occur in JSON, which escapes control characters. */
const gap = '\u0001';
/** The longest run of digits that can always be encoded as an exact number. */
const maxDigits = 15;
/** For each length, the number of shorter digit strings. Adding this offset keeps "7" and "007" distinct. */
const shorter = Array.from({ length: maxDigits + 2 }, (_, length) => (10 ** length - 1) / 9 - 1);

/** Calls `take` with a number for each run of digits, and returns the form. The text must not contain U+0001. */
export function formOf(text: string, take: (value: number) => void): string {
  return text.replace(/\d{1,15}/g, (digits) => {
    take(Number(digits) + (shorter[digits.length] as number));
    return gap;
  });
}

export function filledForm(form: string, next: () => number): string {
  const [first = '', ...others] = form.split(gap);
  return others.reduce((text, part) => text + digitsOf(next()) + part, first);
}

function digitsOf(value: number): string {
  let length = 1;
  while (length < maxDigits && value >= (shorter[length + 1] as number)) length += 1;
  return String(value - (shorter[length] as number)).padStart(length, '0');
}
