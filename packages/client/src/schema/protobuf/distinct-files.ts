/** The fields of a decoded FileDescriptorProto that identify it. */
export interface DescriptorFile {
  readonly name: string;
  readonly package: string;
  readonly dependency: readonly string[];
}

/**
 * Returns each file once and after its imports, which protobufjs needs for extensions. The Go client lists files in
 * random order. The C++ client repeats a file for every import of it, and Java reads the last copy.
 */
export function distinctFiles(files: readonly DescriptorFile[]): DescriptorFile[] {
  // protobufjs writes one file per package, and their names need not differ.
  const keyOf = (file: DescriptorFile, index: number): string | number =>
    file.name === "" ? index : `${file.package}/${file.name}`;
  const distinct = [...new Map(files.map((file, index) => [keyOf(file, index), file])).values()];
  const byName = new Map(distinct.map((file) => [file.name, file]));
  const visited = new Set<DescriptorFile>();
  const ordered: DescriptorFile[] = [];
  const visit = (file: DescriptorFile | undefined): void => {
    if (file === undefined || visited.has(file)) return;
    visited.add(file);
    for (const name of file.dependency) visit(byName.get(name));
    ordered.push(file);
  };
  for (const file of distinct) visit(file);
  return ordered;
}
