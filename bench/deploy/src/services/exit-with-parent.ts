// The pipe is unreferenced, because a graceful shutdown must end the process by itself.
process.stdin
  .on("end", () => process.exit(1))
  .resume()
  .unref();
