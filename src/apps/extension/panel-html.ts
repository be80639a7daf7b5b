import * as vscode from 'vscode';

/** The panel's HTML page. Its content security policy only allows the panel's own script and style sheet. */
export function panelHtml(webview: vscode.Webview, assets: vscode.Uri, host: 'vscode' | 'trace' = 'vscode'): string {
  const script = webview.asWebviewUri(vscode.Uri.joinPath(assets, 'panel.js')).toString();
  const style = webview.asWebviewUri(vscode.Uri.joinPath(assets, 'panel.css')).toString();
  const nonce = crypto.randomUUID();
  const policy = [
    "default-src 'none'",
    `script-src 'nonce-${nonce}'`,
    `style-src ${webview.cspSource}`,
    `font-src ${webview.cspSource}`,
  ].join('; ');
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="stylesheet" href="${style}">
<title>dsys run</title>
</head>
<body>
<main id="app" data-host="${host}"><p class="waiting loading">Loading… If this message stays, close the panel and open it again.</p></main>
<script nonce="${nonce}" src="${script}"></script>
</body>
</html>`;
}
