/** `dsys lsp --stdio`: the server takes over this process, and reads `--stdio` from its arguments. */
export async function lsp(): Promise<void> {
  if (!process.argv.includes('--stdio')) process.argv.push('--stdio');
  await import('../../../../language-server/main.ts');
  // The server exits the process itself, when its client asks it to or disconnects.
  await new Promise(() => undefined);
}
