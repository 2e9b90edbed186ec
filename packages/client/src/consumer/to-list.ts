export function isList<M>(messages: M | readonly M[]): messages is readonly M[] {
  return Array.isArray(messages);
}

export function toList<M>(messages: M | readonly M[]): readonly M[] {
  return isList(messages) ? messages : [messages];
}
