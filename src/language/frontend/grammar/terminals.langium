hidden terminal WHITE_SPACE: /\s+/;
hidden terminal ML_COMMENT: /\/\*[\s\S]*?\*\//;
hidden terminal SL_COMMENT: /\/\/[^\n\r]*/;

// A number with its unit is one token, so that `50/s` is a rate and `99.9%` a ratio; the look-ahead keeps `4/size` a division.
terminal QUANTITY: /[0-9][0-9_]*(\.[0-9]+)?(ns|us|\u00b5s|ms|s|min|h|d|\/(s|min|h|d)|%|B|KB|MB|GB|TB|KiB|MiB|GiB|TiB|bps|kbps|Kbps|Mbps|Gbps|Tbps)(?![a-zA-Z0-9_\u00a1-\uffff])/;
terminal NUMBER: /[0-9][0-9_]*(\.[0-9]+)?([eE][+-]?[0-9]+)?/;
terminal STRING: /"(\\.|[^"\\\r\n])*"/;
// Any script: everything from U+00A1 up counts as a letter, surrogate pairs included. `full-width.ts` reports punctuation.
terminal ID: /[_a-zA-Z\u00a1-\uffff][_a-zA-Z0-9\u00a1-\uffff]*/;
