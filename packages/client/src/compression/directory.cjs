// Plain CommonJS, because no other way to find a module's directory works in both of the package's formats.
exports.directory = () => __dirname;
