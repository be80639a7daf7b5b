const totalWords = ['(grand |sub)?totals?', 'sum', 'summe', 'gesamt', '合计', '总计', '合計', 'итого'];
const totalPattern = new RegExp(`^(${totalWords.join('|')}):?$`, 'i');

/** Whether a name is that of a spreadsheet's row or column of sums. */
export const isTotal = (name: string): boolean => totalPattern.test(name);
