// Only CommonJS can load a module synchronously on first use, so that files without maps don't wait for it.
exports.xmlParser = () => require('@rgrove/parse-xml');
exports.yamlParser = () => require('yaml');
